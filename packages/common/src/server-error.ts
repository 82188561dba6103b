export type ServerErrorCode =
  | "INVALID_CONFIGURATION"
  | "FOLDER_NOT_USABLE"
  | "FOLDER_IN_USE"
  | "FOLDER_OF_ANOTHER_NODE"
  | "FOLDER_OF_ANOTHER_CLUSTER"
  | "FOLDER_DAMAGED"
  | "ADDRESS_NOT_USABLE"
  | "NODE_FAILED";

/**
 * An error that prevents a node from starting. The operator sees only the message, so it must state the problem and the
 * remedy. Configuration errors have one line per problem.
 */
export class ServerError extends Error {
  override readonly name = "ServerError";
  readonly code: ServerErrorCode;
  readonly retriable = false;

  constructor(code: ServerErrorCode, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.code = code;
  }
}

/** Returns the `code` of a system error, such as `EADDRINUSE`, or undefined. */
export function systemErrorCode(error: unknown): string | undefined {
  if (typeof error !== "object" || error === null || !("code" in error)) return undefined;
  return typeof error.code === "string" ? error.code : undefined;
}
