/**
 * Guards a simulation against nondeterminism: while it runs, clocks, randomness, timers and file access throw.
 *
 * Promise microtasks cannot be blocked, but need not be. A simulation is one synchronous call, so none of them runs
 * before it ends.
 */
import crypto from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { performance } from "node:perf_hooks";

/** Thrown when simulated code calls a nondeterministic function. */
export class DeterminismError extends Error {
  override readonly name = "DeterminismError";

  constructor(what: string) {
    super(`${what} was called inside the simulation`);
  }
}

/**
 * Runs `body` with all nondeterministic functions blocked, and restores them when it returns or throws. Calls must not
 * be nested.
 */
export function deterministically<Result>(body: () => Result): Result {
  const patches = allPatches();
  try {
    for (const { owner, key, blocked } of patches) owner[key] = blocked;
    syncBuiltinESMExports();
    return body();
  } finally {
    for (const { owner, key, original } of patches) owner[key] = original;
    syncBuiltinESMExports();
  }
}

/** A patched property, with its original value and its replacement. */
interface Patch {
  readonly owner: Record<string, unknown>;
  readonly key: string;
  readonly original: unknown;
  readonly blocked: unknown;
}

const GLOBALS = ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"];
const CRYPTO = ["randomUUID", "randomBytes", "randomInt", "randomFill", "randomFillSync"];

function allPatches(): Patch[] {
  return [
    ...patches("Date", Date, ["now"]),
    ...patches("Math", Math, ["random"]),
    ...patches("", globalThis, GLOBALS),
    ...patches("performance", performance, ["now"]),
    ...patches("process", process, ["hrtime", "nextTick", "uptime", "cpuUsage"]),
    ...patches("crypto", crypto, CRYPTO),
    ...patches("crypto", globalThis.crypto, ["randomUUID", "getRandomValues"]),
    ...patches(
      "fs",
      fs,
      Object.keys(fs).filter((key) => /^[a-z]/.test(key) && typeof (fs as Record<string, unknown>)[key] === "function"),
    ),
    datePatch(),
  ];
}

function patches(name: string, object: object, keys: readonly string[]): Patch[] {
  const owner = object as Record<string, unknown>;
  return keys.map((key) => {
    const what = name === "" ? key : `${name}.${key}`;
    const blocked = () => {
      throw new DeterminismError(what);
    };
    return { owner, key, original: owner[key], blocked };
  });
}

/** `new Date()` reads the clock; `new Date(timeMs)` does not. */
function datePatch(): Patch {
  const blocked = new Proxy(Date, {
    construct(target, args: unknown[], newTarget) {
      if (args.length === 0) throw new DeterminismError("new Date()");
      return Reflect.construct(target, args, newTarget);
    },
    apply() {
      throw new DeterminismError("Date()");
    },
  });
  return { owner: globalThis as Record<string, unknown>, key: "Date", original: Date, blocked };
}
