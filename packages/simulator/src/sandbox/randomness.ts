/**
 * Derives the random numbers of simulated processes from the seed. Most replacements call the original function first,
 * so that invalid arguments throw the usual errors, and then overwrite its result.
 */
import crypto from "node:crypto";
import type { SeededRandom } from "@chronik/wal/testing";
import { callingPackage } from "./call-stack.ts";
import { wallMs } from "./clocks.ts";
import { type Call, intercept, ownersOf, replace } from "./intercept.ts";
import { notePool } from "./random-pools.ts";
import { GLOBALS } from "./realms.ts";
import { deliver } from "./thread-pool.ts";
import { currentProcess, outside, type VirtualProcess } from "./virtual-process.ts";

type Bytes = ArrayBufferLike | (ArrayBufferView & { readonly BYTES_PER_ELEMENT?: number });

/** These draw from OpenSSL's generator, which cannot be seeded. */
const KEY_GENERATORS: readonly (readonly [prefix: string, owner: object, names: readonly string[]])[] = [
  ["crypto", crypto, ["generateKey", "generateKeyPair", "generatePrime"].flatMap((name) => [name, `${name}Sync`])],
  ["crypto.subtle", Object.getPrototypeOf(crypto.webcrypto.subtle), ["generateKey"]],
  ["ecdh", crypto.ECDH.prototype, ["generateKeys"]],
  ["diffieHellman", crypto.DiffieHellman.prototype, ["generateKeys"]],
  ["diffieHellman", crypto.DiffieHellmanGroup.prototype, ["generateKeys"]],
];

export function installRandomness(): void {
  for (const global of GLOBALS) intercept(global.Math, "random", ({ process }) => fraction(process));
  for (const owner of [crypto, ...ownersOf(crypto.webcrypto, "randomUUID")])
    intercept(owner, "randomUUID", ({ process }) => uuid(process, 4));
  intercept(crypto, "randomUUIDv7", ({ process }) => {
    const time = wallMs(process).toString(16).padStart(12, "0");
    return `${time.slice(0, 8)}-${time.slice(8)}${uuid(process, 7).slice(13)}`;
  });
  interceptFill(crypto, "randomFillSync");
  // `crypto.getRandomValues` calls this one.
  for (const owner of ownersOf(crypto.webcrypto, "getRandomValues")) interceptFill(owner, "getRandomValues");
  interceptWithCallback("randomBytes", ({ process, args: [size], original }) =>
    fill(process, outside(() => original(size)) as Buffer),
  );
  interceptWithCallback("randomInt", ({ process, args, original }) => {
    outside(() => original(args[0], args[1]));
    const [min, max] = args[1] === undefined ? [0, args[0]] : args;
    return min + Math.floor(fraction(process) * (max - min));
  });
  intercept(crypto, "randomFill", ({ process, args, original }) => {
    if (typeof args.at(-1) !== "function") return original();
    const callback = args.pop();
    const bytes = crypto.randomFillSync(args[0], args[1], args[2]);
    return deliver(process, () => callback(null, bytes));
  });

  for (const [prefix, owner, names] of KEY_GENERATORS) {
    for (const name of names) {
      intercept(owner, name, ({ process }) => {
        throw process.escape(
          `called ${prefix}.${name}(), whose result cannot be derived from the seed`,
          "Generate keys before calling simulate(), or create them from crypto.randomBytes().",
        );
      });
    }
  }
}

/** Replaces a function that fills its first argument, optionally from an offset and with a number of elements. */
function interceptFill(owner: object, key: string): void {
  replace(owner, key, {
    apply(target, self, args) {
      const process = currentProcess();
      const call = () => {
        notePool(args[0]);
        return Reflect.apply(target, self, args);
      };
      return process === undefined ? call() : fill(process, outside(call), args[1], args[2]);
    },
  });
}

/** Replaces a function that returns its result, or passes it to a callback if the last argument is one. */
function interceptWithCallback(key: string, handler: (call: Call) => unknown): void {
  intercept(crypto, key, (call) => {
    if (typeof call.args.at(-1) !== "function") return handler(call);
    const callback = call.args.pop();
    const result = handler(call);
    return deliver(call.process, () => callback(null, result));
  });
}

/**
 * Each package has its own stream. Some, such as the `uid` of NestJS, buffer random numbers in a module variable, so how
 * many they draw depends on earlier runs. That must not shift the numbers that the Kafka client gets.
 */
function streamOf(process: VirtualProcess): SeededRandom {
  return process.randomStreams.stream(callingPackage());
}

function fill(process: VirtualProcess, target: Bytes, offset = 0, count?: number): Bytes {
  const random = streamOf(process);
  const view = ArrayBuffer.isView(target) ? target : new Uint8Array(target);
  const size = view.BYTES_PER_ELEMENT ?? 1;
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  const end = count === undefined ? bytes.length : (offset + count) * size;
  for (let at = offset * size; at < end; at++) bytes[at] = random.below(256);
  return target;
}

function fraction(process: VirtualProcess): number {
  const random = streamOf(process);
  return (random.below(2 ** 26) * 2 ** 27 + random.below(2 ** 27)) / 2 ** 53;
}

function uuid(process: VirtualProcess, version: number): string {
  const random = streamOf(process);
  const digit = (kind: string) => (kind === "x" ? random.below(16) : 8 + random.below(4)).toString(16);
  return `xxxxxxxx-xxxx-${version}xxx-yxxx-xxxxxxxxxxxx`.replace(/[xy]/g, digit);
}
