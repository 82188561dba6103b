import type { FailureKind } from "../types.ts";

/**
 * The first failure of a simulation. Its `cause` is what the check or the process threw, if anything.
 *
 * Its message reports what the simulator observed around the failing input: deliveries, writes, commits and faults. It
 * does not name a cause in your code, which the simulator cannot see.
 */
export class SimulationError extends Error {
  override readonly name = "SimulationError";
  /** The reason for the failure. */
  readonly kind: FailureKind;
  /** The seed that failed. */
  readonly seed: number;
  /** The shell command that reproduces the failure. */
  readonly replay: string;

  constructor(
    message: string,
    details: { readonly kind: FailureKind; readonly seed: number; readonly replay: string; readonly cause?: unknown },
  ) {
    super(message, details.cause === undefined ? {} : { cause: details.cause });
    this.kind = details.kind;
    this.seed = details.seed;
    this.replay = details.replay;
  }
}
