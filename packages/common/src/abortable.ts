/** Settles as the result does, or rejects with the signal's reason if it aborts first. */
export function abortable<Result>(result: Result | Promise<Result>, signal: AbortSignal | undefined): Promise<Result> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal?.reason);
    if (signal?.aborted) abort();
    signal?.addEventListener("abort", abort);
    Promise.resolve(result)
      .then(resolve, reject)
      .finally(() => signal?.removeEventListener("abort", abort));
  });
}
