import type { RecordPosition } from "@chronik/client";
import type { JobRecord } from "./job-record.ts";

/** The replacing jobs of one deduplication id whose calls overlap. */
interface Burst {
  latest: JobRecord;
  count: number;
  /** The replacement of a holder that is in flight or has succeeded. It resolves with null if there was no retry. */
  attempt: { readonly holderId: string; readonly result: Promise<RecordPosition | null> } | null;
}

type Write = (records: readonly JobRecord[]) => Promise<RecordPosition[]>;

/** Limits the requests of one `addBulk`. */
const LOOKUPS_MAX = 16;

/**
 * Applies `deduplication.replace` to a holder that waits for a retry. The broker ignores such a job, because a retry
 * is stored under an id of its own. The retry is therefore canceled, which frees the id, and the job is added again.
 *
 * It is the latest job of an id that is added again. An earlier one would arrive after it, and replace it.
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
    const replacing = records.filter(({ isReplacing }) => isReplacing);
    for (const record of replacing) {
      const burst = this.#bursts.get(record.scheduledId) ?? { latest: record, count: 0, attempt: null };
      this.#bursts.set(record.scheduledId, Object.assign(burst, { latest: record, count: burst.count + 1 }));
    }
    try {
      const positions = await this.#write(records);
      const ignored = [...records.keys()].filter((at) => positions[at]!.isIgnored && records[at]!.isReplacing);
      for (let start = 0; start < ignored.length; start += LOOKUPS_MAX) {
        const repeat = async (at: number) => {
          positions[at] = (await this.#replaceRetry(records[at]!, positions[at]!.jobId!)) ?? positions[at]!;
        };
        // A failure must not end the call while another job is between its cancellation and its write.
        const results = await Promise.allSettled(ignored.slice(start, start + LOOKUPS_MAX).map(repeat));
        for (const result of results) if (result.status === "rejected") throw result.reason;
      }
      return positions;
    } finally {
      for (const { scheduledId } of replacing) {
        if (--this.#bursts.get(scheduledId)!.count === 0) this.#bursts.delete(scheduledId);
      }
    }
  }

  #replaceRetry(record: JobRecord, holderId: string): Promise<RecordPosition | null> {
    const burst = this.#bursts.get(record.scheduledId)!;
    const run = async (): Promise<RecordPosition | null> => {
      let position: RecordPosition | null = null;
      try {
        if (!(await this.#cancelRetries(holderId))) return null;
        // The latest job may be invalid, which its own call reports.
        position = (await this.#write([burst.latest]).catch(() => this.#write([record])))[0]!;
        return position;
      } finally {
        if (position === null && burst.attempt?.holderId === holderId) burst.attempt = null;
      }
    };
    if (burst.attempt?.holderId !== holderId) burst.attempt = { holderId, result: run() };
    return burst.attempt.result;
  }
}
