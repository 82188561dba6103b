/** Polls until the condition holds. Fails after 30 s. */
export async function eventually(condition: () => boolean, what = String(condition)): Promise<void> {
  const deadline = performance.now() + 30_000;
  while (!condition()) {
    if (performance.now() > deadline) throw new Error(`not within 30 s: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
}

/** Runs several event loop turns, so that pending socket events are delivered. */
export async function turns(count = 20): Promise<void> {
  for (let i = 0; i < count; i++) await new Promise((resolve) => setImmediate(resolve));
}
