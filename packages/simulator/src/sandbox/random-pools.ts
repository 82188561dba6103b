/**
 * Empties the pools of random bytes that `nanoid` and `uuid` keep in module variables. Otherwise a run would start with
 * the bytes that other code left over, and would not repeat.
 *
 * The read position in a pool is out of reach, but both packages refill a pool when the position exceeds its `length`.
 * An emptied pool therefore reports a length of 0 until it is filled again. The pool of `nanoid` 6 is a string, which
 * cannot be emptied.
 */
import { callers } from "./call-stack.ts";
import { sharedState } from "./realms.ts";

const POOL_BYTES_MIN = 128;
const POOLING_PACKAGE = /node_modules[\\/](nanoid|uuid)[\\/]/;

/** The latest pool of each module, by the function that fills it. */
const pools = sharedState("pools", () => new Map<string, object>());

/** Must be called before a buffer is filled with random bytes, inside and outside of simulated processes. */
export function notePool(buffer: unknown): void {
  if (!ArrayBuffer.isView(buffer) || buffer.byteLength < POOL_BYTES_MIN) return;
  const caller = callers()
    ?.split("\n")
    .find((frame) => POOLING_PACKAGE.test(frame));
  if (caller === undefined) return;
  Reflect.deleteProperty(buffer, "length");
  pools.set(caller, buffer);
}

export function emptyPools(): void {
  for (const pool of pools.values()) Object.defineProperty(pool, "length", { value: 0, configurable: true });
  pools.clear();
}
