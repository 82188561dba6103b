import type { JobRecord } from "./job-record.ts";
import { warn } from "./warnings.ts";

/** The id of a job that is written straight to the topic. It has no leading zeros. */
const GENERATED_ID = /^(?:0|[1-9]\d*):(?:0|[1-9]\d*)$/;

/**
 * Detects a `jobId` that the queue can also generate. If one job had the `jobId` `0:17` and another were at offset 17
 * of partition 0, `remove("0:17")` could remove the wrong one, and the two would share an outcome.
 *
 * Such ids are safe if all jobs have a `jobId`, so they cause only one warning. A job with `keepOutcome` is rejected.
 */
export class GeneratedIds {
  readonly #topic: string;
  readonly #countPartitions: () => Promise<number>;
  /** Zero until it is known. It is not read again, because no check could cover the partitions that are added later. */
  #partitionCount = 0;
  #counting: Promise<number> | null = null;
  #hasWarned = false;

  /** @param countPartitions Resolves with 0 if the topic is not visible. */
  constructor(topic: string, countPartitions: () => Promise<number>) {
    this.#topic = topic;
    this.#countPartitions = countPartitions;
  }

  /**
   * Returns null if the records have passed the check, or a promise if it needs a request.
   *
   * @throws TypeError
   */
  check(records: readonly JobRecord[]): Promise<void> | null {
    const suspects = records.filter(({ jobId }) => jobId !== undefined && GENERATED_ID.test(jobId));
    if (suspects.length === 0) return null;
    if (this.#partitionCount > 0) {
      this.#reportCollisions(suspects);
      return null;
    }
    this.#counting ??= this.#countPartitions().finally(() => (this.#counting = null));
    return this.#counting.then((count) => {
      this.#partitionCount = count;
      this.#reportCollisions(suspects);
    });
  }

  #reportCollisions(suspects: readonly JobRecord[]): void {
    for (const { jobId: id, runId } of suspects) {
      if (Number.parseInt(id!, 10) >= Math.max(1, this.#partitionCount)) continue;
      const problem = `jobId "${id}" can collide with the ids <partition>:<offset> that queue ${this.#topic} generates`;
      const message = `${problem}; add a prefix, as in "job-${id}"`;
      if (runId !== undefined) throw new TypeError(message);
      if (!this.#hasWarned) warn(message);
      this.#hasWarned = true;
    }
  }
}
