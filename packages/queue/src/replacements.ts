import type { RecordPosition } from "@chronik/client";
import type { JobRecord } from "./job-record.ts";

/** The replacing jobs of one deduplication id whose calls overlap. */
interface Burst {
  latest: JobRecord;
  /** Whether one of them has canceled a retry. */
  hasCanceled: Promise<boolean>;
}

type Write = (records: readonly JobRecord[]) => Promise<RecordPosition[]>;

/** Limits the requests of one `addBulk`. */
const LOOKUPS_MAX = 16;

/**
 * Applies `deduplication.replace` to a holder that waits for a retry. The broker ignores such a job, because a retry
 * is stored under an id of its own. The retry is therefore canceled, which frees the id, and the job is added again.
 *
 * Only the latest job of an id is added again. An earlier one could arrive after it, and replace it.
 */
export class Replacements {
  readonly #write: Write;
  readonly #cancelRetries: (jobId: string) => Promise<boolean>;
  readonly #bursts = new Map<string | null, Burst>();

  constructor(write: Write, cancelRetries: (jobId: string) => Promise<boolean>) {
    this.#write = write;
    this.#cancelRetries = cancelRetries;
  }

  /** Writes jobs of any kind. */
  write(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    return records.some(({ isReplacing }) => isReplacing) ? this.#writeReplacing(records) : this.#write(records);
  }

  async #writeReplacing(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    for (const record of records.filter(({ isReplacing }) => isReplacing)) {
      const burst = this.#bursts.get(record.scheduledId) ?? { latest: record, hasCanceled: Promise.resolve(false) };
      burst.latest = record;
      this.#bursts.set(record.scheduledId, burst);
    }
    try {
      const positions = await this.#write(records);
      const ignored = [...records.keys()].filter((at) => positions[at]!.isIgnored && this.#isLatest(records[at]!));
      for (let start = 0; start < ignored.length; start += LOOKUPS_MAX) {
        const repeat = async (at: number) => {
          positions[at] = await this.#replaceRetry(records[at]!, positions[at]!);
        };
        // A failure must not end the call while another job is between its cancellation and its write.
        const results = await Promise.allSettled(ignored.slice(start, start + LOOKUPS_MAX).map(repeat));
        for (const result of results) if (result.status === "rejected") throw result.reason;
      }
      return positions;
    } finally {
      for (const record of records) if (this.#isLatest(record)) this.#bursts.delete(record.scheduledId);
    }
  }

  async #replaceRetry(record: JobRecord, ignored: RecordPosition): Promise<RecordPosition> {
    const { jobId } = ignored;
    if (!jobId || !this.#isLatest(record)) return ignored;
    const burst = this.#bursts.get(record.scheduledId)!;
    // An earlier job may have canceled the retry, and left the write to this one. Its own call reports its failure.
    const cancel = async (hadCanceled: boolean) => (await this.#cancelRetries(jobId)) || hadCanceled;
    burst.hasCanceled = burst.hasCanceled.catch(() => true).then(cancel);
    return (await burst.hasCanceled) && this.#isLatest(record) ? (await this.#write([record]))[0]! : ignored;
  }

  #isLatest(record: JobRecord): boolean {
    return this.#bursts.get(record.scheduledId)?.latest === record;
  }
}
