/**
 * Adapts the number of concurrent downloads to the link.
 *
 * Another download starts only while each would still get about 175 kB/s of the rate that was recently achieved. If the
 * link has capacity to spare, each download gets more than that, so their number grows with every round trip until the
 * link is full, however distant the store is. On a slow link, few run at a time, and leave room for other requests.
 */
import type { Abort, OnProgress } from "../ports.ts";

/** What a large download counts for. A smaller one counts for its size, and does not wait behind large ones. */
const SLOT_BYTES = 256 * 1024;
/** The budget without a recent rate: four large downloads. */
const BUDGET_BYTES_MIN = 4 * SLOT_BYTES;
/** The bytes in flight are limited to about the number that were downloaded within this time. */
const DECAY_MS = 1500;

/** Starts a download, which calls `done` asynchronously. */
type Start<Result> = (done: (result: Result) => void, onProgress: OnProgress) => Abort;

interface Lane {
  /** What the running downloads count for. */
  loadBytes: number;
  readonly waiting: Set<{ readonly start: () => void; readonly onProgress: OnProgress }>;
}

export class DownloadQueue {
  readonly #nowMs: () => number;
  readonly #small: Lane = { loadBytes: 0, waiting: new Set() };
  readonly #large: Lane = { loadBytes: 0, waiting: new Set() };
  /** The received bytes, which decay exponentially, and the time of that value. */
  #recent = { bytes: 0, atMs: 0 };

  constructor(nowMs: () => number = () => performance.now()) {
    this.#nowMs = nowMs;
  }

  /** While a download waits, `onProgress` reports the progress of those before it. It times out only if they do. */
  add<Result>(sizeBytes: number, start: Start<Result>, done: (result: Result) => void, onProgress: OnProgress): Abort {
    const lane = sizeBytes < SLOT_BYTES ? this.#small : this.#large;
    const loadBytes = Math.min(sizeBytes, SLOT_BYTES);
    let abort: Abort | null = null;
    let reportedBytes = 0;
    const onReceived = (bytes: number) => {
      reportedBytes += bytes;
      onProgress(bytes);
      this.#advance(lane, bytes);
    };
    const end = (unreportedBytes: number) => {
      abort = null;
      lane.loadBytes -= loadBytes;
      this.#advance(lane, unreportedBytes);
    };
    const onDone = (result: Result) => {
      end(result instanceof Uint8Array ? Math.max(0, result.length - reportedBytes) : 0);
      done(result);
    };
    const download = {
      onProgress,
      start: () => {
        abort = start(onDone, onReceived);
        lane.loadBytes += loadBytes;
      },
    };
    lane.waiting.add(download);
    this.#advance(lane, 0);
    return () => {
      lane.waiting.delete(download);
      if (abort === null) return;
      abort();
      end(0);
    };
  }

  /** Drops the downloads that have not started. They never complete. */
  clear(): void {
    for (const { waiting } of [this.#small, this.#large]) waiting.clear();
  }

  /** Counts the bytes that a lane has received, and starts the downloads that fit. */
  #advance(receiver: Lane, receivedBytes: number): void {
    const atMs = this.#nowMs();
    const bytes = this.#recent.bytes * Math.exp((this.#recent.atMs - atMs) / DECAY_MS) + receivedBytes;
    this.#recent = { bytes, atMs };
    if (receivedBytes > 0) for (const { onProgress } of receiver.waiting) onProgress(receivedBytes);
    for (const lane of [this.#small, this.#large]) {
      for (const download of lane.waiting) {
        if (lane.loadBytes >= Math.max(BUDGET_BYTES_MIN, bytes)) break;
        lane.waiting.delete(download);
        download.start();
      }
    }
  }
}
