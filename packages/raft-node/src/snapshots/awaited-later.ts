/** Returns the promise of background work. If it rejects before it is awaited, that is not an unhandled rejection. */
export function awaitedLater<Result>(work: Promise<Result>): Promise<Result> {
  work.catch(() => {});
  return work;
}
