/** What a thread may read ahead while the request pool has space. */
export const WINDOW_BYTES_MAX: number = 4 * 1024 * 1024;

interface Mark {
  readonly sizeBytes: number;
  readonly resume: (() => void) | null;
}

/**
 * Bounds the bytes that a network thread has read before the event loop has charged them to the request pool.
 *
 * The thread posts a mark after it has reported its reads. The event loop responds after it has paused the connections
 * that must wait, and grants a window that is no larger than the pool's free space. Beyond the window, a connection
 * stops after each read until the mark that follows that read returns. The pool is thus exceeded by at most a window
 * per thread and one read per connection.
 */
export class ReadWindow {
  readonly #postMark: () => void;
  /** The marks in flight, oldest first. */
  readonly #marks: Mark[] = [];
  #sizeBytes = 0;
  #unconfirmedBytes = 0;
  #unmarkedBytes = 0;

  /** @param postMark Reports all reads so far, and then posts a mark. */
  constructor(postMark: () => void) {
    this.#postMark = postMark;
  }

  /** Counts a read. Returns true if the connection must stop reading until `resume` is called. */
  count(sizeBytes: number, resume: () => void): boolean {
    this.#unconfirmedBytes += sizeBytes;
    this.#unmarkedBytes += sizeBytes;
    const isExhausted = this.#unconfirmedBytes >= this.#sizeBytes;
    if (!isExhausted && this.#unmarkedBytes < this.#sizeBytes / 2) return false;
    this.#marks.push({ sizeBytes: this.#unmarkedBytes, resume: isExhausted ? resume : null });
    this.#unmarkedBytes = 0;
    this.#postMark();
    return isExhausted;
  }

  /** Handles the response to the oldest mark. */
  confirm(windowBytes: number): void {
    const { sizeBytes, resume } = this.#marks.shift()!;
    this.#unconfirmedBytes -= sizeBytes;
    this.#sizeBytes = windowBytes;
    resume?.();
  }
}
