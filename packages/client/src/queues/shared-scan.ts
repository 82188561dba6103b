/** Lets concurrent searches share one pass over the records, instead of each reading and decoding all of them. */
import type { Cluster } from "../cluster.ts";
import { FreshRead } from "../fresh-read.ts";

/** The searches of one client for one subject. */
interface Line<Query, Result> {
  /** The searches that wait for the next pass. */
  readonly queries: Query[];
  readonly pass: FreshRead<Result>;
  /** The number of searches that have no result yet. */
  pendingCount: number;
}

export class SharedScan<Query, Result> {
  readonly #lines = new WeakMap<Cluster, Map<string, Line<Query, Result>>>();

  /**
   * Returns the result of a pass that starts after the call. A client runs one pass at a time for each subject.
   *
   * @param subject Identifies what `scan` reads, because overlapping searches all use the function of the first.
   */
  join(
    cluster: Cluster,
    subject: unknown,
    query: Query,
    scan: (queries: readonly Query[]) => Promise<Result>,
  ): Promise<Result> {
    const key = JSON.stringify(subject);
    const lines = this.#lines.getOrInsertComputed(cluster, () => new Map());
    const line = lines.getOrInsertComputed(key, () => {
      const queries: Query[] = [];
      return { queries, pass: new FreshRead(() => scan(queries.splice(0))), pendingCount: 0 };
    });
    line.queries.push(query);
    line.pendingCount++;
    return line.pass.get().finally(() => {
      if (--line.pendingCount === 0) lines.delete(key);
    });
  }
}
