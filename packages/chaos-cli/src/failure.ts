/** A mistake in the cluster file or in one of its commands, which says nothing about the cluster. */
export class SetupError extends Error {}

/** Whether the error, or one that caused it, is of this type. */
export function isCausedBy(error: unknown, type: new (message: string) => Error): boolean {
  return error instanceof Error && (isCausedBy(error.cause, type) || error instanceof type);
}
