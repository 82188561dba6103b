/** Derives the random numbers of simulated processes from the seed. */
import crypto from "node:crypto";
import { intercept } from "./intercept.ts";
import { GLOBALS } from "./realms.ts";
import type { VirtualProcess } from "./virtual-process.ts";

export function installRandomness(): void {
  for (const global of GLOBALS) intercept(global.Math, "random", ({ process }) => fraction(process));
  for (const owner of [crypto, crypto.webcrypto]) intercept(owner, "randomUUID", ({ process }) => uuid(process));
}

function fraction({ environment: { random } }: VirtualProcess): number {
  return (random.below(2 ** 26) * 2 ** 27 + random.below(2 ** 27)) / 2 ** 53;
}

function uuid({ environment: { random } }: VirtualProcess): string {
  const digit = (kind: string) => (kind === "x" ? random.below(16) : 8 + random.below(4)).toString(16);
  return "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx".replace(/[xy]/g, digit);
}
