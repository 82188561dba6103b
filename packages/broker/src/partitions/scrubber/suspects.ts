import type { LogVerdict, ScanPosition, WalScrubber } from "@chronik/wal/internal";
import type { Partition } from "../replica/partition.ts";
import { SCAN_RETRY_MS, type ScanRunner } from "./scan-runner.ts";

/** A place in a log that may be corrupt. */
export interface Suspect extends ScanPosition {
  readonly partition: Partition;
  /** Whether a read has failed there. Otherwise an earlier process or an earlier scan has found it. */
  readonly isRead: boolean;
  /** Called after its own check. Without it, a check of the same place that is already queued is enough. */
  readonly done?: (outcome: LogVerdict | Error) => void;
  /** Whether an error, such as a lack of file descriptors, has prevented an earlier check. */
  readonly isRetry?: true;
}

/** Verifies suspect places one at a time, and determines how far their corruption extends. Repeats failed checks. */
export class Suspects {
  readonly #wal: Pick<WalScrubber, "scrubSuspect">;
  readonly #runner: ScanRunner;
  readonly #stepBytes: number;
  readonly #onOutcome: (suspect: Suspect, outcome: LogVerdict | Error) => void;
  /** The first is being verified. */
  #queue: Suspect[] = [];

  constructor(init: {
    readonly wal: Pick<WalScrubber, "scrubSuspect">;
    readonly runner: ScanRunner;
    readonly stepBytes: number;
    /** Called with the result of each check, or the error that has prevented it. */
    readonly onOutcome: (suspect: Suspect, outcome: LogVerdict | Error) => void;
  }) {
    this.#wal = init.wal;
    this.#runner = init.runner;
    this.#stepBytes = init.stepBytes;
    this.#onOutcome = init.onOutcome;
  }

  get pending(): readonly Suspect[] {
    return this.#queue;
  }

  add(suspect: Suspect): void {
    const isQueued = ({ partition, position }: Suspect) =>
      partition === suspect.partition && position === suspect.position;
    if (suspect.done === undefined && this.#queue.some(isQueued)) return;
    if (this.#queue.push(suspect) === 1) this.#verifyFirst();
  }

  stop(): void {
    this.#runner.stop();
    this.#queue = [];
  }

  #verifyFirst(): void {
    const [suspect] = this.#queue;
    if (suspect === undefined) return;
    const options = { stepBytes: this.#stepBytes, isCached: suspect.isRead };
    const scan = this.#wal.scrubSuspect(suspect.partition.key, suspect, options);
    this.#runner.run(scan, suspect.isRetry ? SCAN_RETRY_MS : 0, (outcome) => {
      this.#queue.shift();
      this.#verifyFirst();
      const { done, ...place } = suspect;
      // A move relies on the suspects of its target, so only a verdict clears one.
      if (outcome instanceof Error) this.add({ ...place, isRetry: true });
      this.#onOutcome(suspect, outcome);
      done?.(outcome);
    });
  }
}
