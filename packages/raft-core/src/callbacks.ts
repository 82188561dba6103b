/** Calls `call` for every item, even if it throws for some, and then throws what it threw. */
export function callEach<Item>(items: readonly Item[], call: (item: Item) => void): void {
  const errors: unknown[] = [];
  for (const item of items) {
    try {
      call(item);
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors.length === 1 ? errors[0] : new AggregateError(errors, "several callbacks threw");
}
