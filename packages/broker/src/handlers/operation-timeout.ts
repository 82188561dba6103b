const DEFAULT_MS = 30_000;

/**
 * How long the change that an admin request asks for may take.
 *
 * A timeout of 0 or less asks to begin the change, and not to wait for it. librdkafka then reports REQUEST_TIMED_OUT as success, so a
 * change that is given up would be lost without a word. The node makes the change, and answers when it is made.
 */
export function operationTimeoutMs({ timeoutMs }: { readonly timeoutMs: number }): number {
  return timeoutMs > 0 ? timeoutMs : DEFAULT_MS;
}
