/** Codes of {@link CoordinatorError}. Existing codes never change. */
export type CoordinatorErrorCode =
  /** The coordinator's state is inconsistent, which is a bug. */
  | "INVARIANT_VIOLATED"
  /** A record in the internal topic is malformed. */
  | "INVALID_RECORD";

/** An internal coordinator failure. Client input never causes one; it gets a Kafka error code instead. */
export class CoordinatorError extends Error {
  override readonly name = "CoordinatorError";
  readonly code: CoordinatorErrorCode;
  readonly retriable = false;

  constructor(code: CoordinatorErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/**
 * Checks a classic group's membership. Unlike `assert`, it fails only the request or the load, not the node: groups are
 * also built from stored records that another program may have written.
 */
export function invariant(condition: boolean, message: string): asserts condition {
  if (!condition) throw new CoordinatorError("INVARIANT_VIOLATED", message);
}
