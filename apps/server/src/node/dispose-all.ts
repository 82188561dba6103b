/**
 * Disposes of all resources in reverse order, even if some fail.
 *
 * @throws The first error, and not a `SuppressedError`, which has neither its message nor its code.
 */
export async function disposeAll(resources: AsyncDisposableStack): Promise<void> {
  try {
    await resources.disposeAsync();
  } catch (error) {
    let first = error;
    while (first instanceof SuppressedError) first = first.suppressed;
    throw first;
  }
}
