const DEFAULT_MS = 30_000;

/**
 * Returns the timeout for the change that an admin request makes.
 *
 * A timeout of 0 or less means "start the change, but do not wait". librdkafka then treats REQUEST_TIMED_OUT as
 * success, so an abandoned change would be lost silently. The node therefore completes the change before it responds.
 */
export function operationTimeoutMs({ timeoutMs }: { readonly timeoutMs: number }): number {
  return timeoutMs > 0 ? timeoutMs : DEFAULT_MS;
}
