import type { FailureKind } from "../types.ts";

/** The first failure of a simulation. Its `cause` is what the check or the process threw, if anything. */
export class SimulationError extends Error {
  override readonly name = "SimulationError";
  readonly kind: FailureKind;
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
