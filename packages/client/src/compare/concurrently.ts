const WORKERS = 8;

/** Processes the items with a fixed number of workers, numbered from 0. After a failure, starts no further item. */
export async function forEachConcurrently<Item>(
  items: Iterable<Item>,
  process: (item: Item, worker: number) => Promise<unknown>,
): Promise<void> {
  // A loop that throws closes the generator, which ends the other loops.
  const shared = (function* () {
    yield* items;
  })();
  const work = async (worker: number): Promise<void> => {
    for (const item of shared) await process(item, worker);
  };
  const outcomes = await Promise.allSettled(Array.from({ length: WORKERS }, (_, worker) => work(worker)));
  for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
}
