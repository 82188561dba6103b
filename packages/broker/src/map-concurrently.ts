/**
 * Runs an asynchronous operation for all items concurrently. Calls `done` with the results in item order once all have
 * arrived, or immediately if there are no items.
 *
 * @param run Must call its callback exactly once, possibly before returning.
 */
export function mapConcurrently<Item, Result>(
  items: readonly Item[],
  run: (item: Item, done: (result: Result) => void) => void,
  done: (results: readonly Result[]) => void,
): void {
  const results: Result[] = [];
  // The extra count keeps `done` from being called before all items have been started.
  let pending = items.length + 1;
  const finish = () => {
    if (--pending === 0) done(results);
  };
  items.forEach((item, index) => {
    run(item, (result) => {
      results[index] = result;
      finish();
    });
  });
  finish();
}
