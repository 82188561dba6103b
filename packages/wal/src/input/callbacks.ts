/* Calls into the caller's code. Its exceptions become uncaught exceptions, and leave the WAL's state intact. */
import { rethrowViolation } from "../errors.ts";
import type { Done } from "../log/types.ts";
import type { Defer } from "../ports.ts";

/** Calls the callbacks in order. If one throws, its exception propagates, and the rest are called on a later turn. */
export function completeAll(callbacks: readonly Done[], outcome: Error | null, defer: Defer): void {
  for (const [at, done] of callbacks.entries()) {
    try {
      done(outcome);
    } catch (error) {
      rethrowViolation(error);
      defer(() => completeAll(callbacks.slice(at + 1), outcome, defer));
      throw error;
    }
  }
}

/**
 * Wraps a callback that runs in the middle of an operation. If it throws, the wrapper returns undefined, and the
 * exception is thrown again on a later turn. Otherwise the operation would never end, or would take the exception for
 * an error of the disk.
 */
export function isolated<Arguments extends unknown[], Result>(
  callback: (...parameters: Arguments) => Result,
  defer: Defer,
): (...parameters: Arguments) => Result | undefined {
  return (...parameters) => {
    try {
      return callback(...parameters);
    } catch (error) {
      rethrowViolation(error);
      defer(() => {
        throw error;
      });
      return undefined;
    }
  };
}

/** Calls the owner's `onFailure`. If a JavaScript caller has omitted it, the error becomes an uncaught exception. */
export function reportFailure<Failure>(
  owner: { readonly onFailure?: (error: Failure) => void; readonly defer: Defer },
  error: Failure,
): void {
  if (owner.onFailure) return owner.onFailure(error);
  owner.defer(() => {
    throw error;
  });
}
