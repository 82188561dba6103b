/** A body or response of this size can take milliseconds on the registry's thread. */
export const LARGE_BYTES: number = 64 * 1024;
/** Long enough for many event loop iterations, each of which accepts only one connection. */
const PAUSE_MS = 5;

/** Spaces out the steps of large requests, so that a lookup waits for one such step instead of all. */
export class LargeTurns {
  #last: Promise<void> = Promise.resolve();

  /** Resolves when the caller may take its next synchronous step. */
  next(): Promise<void> {
    const turn = this.#last;
    // The first timer fires after the step, so that the pause does not overlap it.
    this.#last = turn.then(() => new Promise((resolve) => setTimeout(() => setTimeout(resolve, PAUSE_MS))));
    return turn;
  }
}

/** Estimates whether the JSON of a value exceeds {@link LARGE_BYTES}, without visiting more of it than that. */
export function isLarge(root: unknown): boolean {
  let bytes = 0;
  const exceeds = (value: unknown): boolean => {
    bytes += typeof value === "string" ? value.length + 8 : 8;
    if (bytes > LARGE_BYTES) return true;
    return typeof value === "object" && value !== null && Object.values(value).some(exceeds);
  };
  return exceeds(root);
}
