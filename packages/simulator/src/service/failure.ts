import type { FailureKind } from "./types.ts";

const BRAND = Symbol.for("chronik.simulator.RunFailure");

/** Ends a run. */
export class RunFailure extends Error {
  readonly kind: FailureKind;

  constructor(kind: FailureKind, message: string, cause?: unknown) {
    super(message, { cause });
    this.kind = kind;
    Object.defineProperty(this, BRAND, { value: true });
  }

  /** Under Jest, each test file has its own copy of this class, and a database engine outlives its file. */
  static override [Symbol.hasInstance](value: unknown): value is RunFailure {
    return BRAND in Object(value);
  }
}

/** Returns the name and message of a thrown value. Under Jest, errors from Node.js fail `instanceof Error`. */
export function errorText(error: unknown): string {
  const { name, message } = Object(error) as Partial<Error>;
  return typeof message === "string" ? `${name}: ${message}` : String(error);
}
