import { IdSet } from "./id-set.ts";

/** A record that the cluster acknowledged. */
export interface AckedRecord {
  /** Position of the record in send order, from 0. It is encoded in the value. */
  readonly id: number;
  readonly partition: number;
}

/** A record as a consumer received it. */
export interface ConsumedRecord extends AckedRecord {
  readonly offset: number;
  /** Whether the key, headers and value match what was sent. */
  readonly intact: boolean;
}

/** The result of comparing consumed records with acknowledged ones. */
export interface Verdict {
  readonly passed: boolean;
  readonly acked: number;
  /** Number of acknowledged records that were read at least once. */
  readonly distinct: number;
  /** Acknowledged but not read. */
  readonly missing: readonly number[];
  /** Read more than once. */
  readonly duplicated: readonly number[];
  /** Read after a record of the same partition that was sent later. */
  readonly outOfOrder: readonly number[];
  /** Corrupt records, whose key, headers or value differ from what was sent. */
  readonly damaged: readonly number[];
  /** Read from a different partition than the acknowledgment named. */
  readonly misplaced: readonly number[];
}

/** The ids of acknowledged records, by partition. */
export class Acks {
  readonly #partitions = new Map<number, IdSet>();

  add({ id, partition }: AckedRecord): void {
    setOf(this.#partitions, partition).add(id);
  }

  get count(): number {
    return [...this.#partitions.values()].reduce((sum, ids) => sum + ids.size, 0);
  }

  partitions(): Iterable<readonly [partition: number, ids: IdSet]> {
    return this.#partitions;
  }

  /** Returns a snapshot. */
  copy(): Acks {
    const copy = new Acks();
    for (const [partition, ids] of this.#partitions) copy.#partitions.set(partition, ids.copy());
    return copy;
  }
}

/**
 * Checks that each acknowledged record is read exactly once, in send order within its partition. An unacknowledged
 * record may be absent, but if present it must also be unique and in order.
 */
export class Audit {
  readonly #seen = new IdSet();
  readonly #partitions = new Map<number, IdSet>();
  readonly #largest = new Map<number, number>();
  readonly #duplicated: number[] = [];
  readonly #outOfOrder: number[] = [];
  readonly #damaged: number[] = [];

  /** Call once per offset, in order within each partition. A record that no producer sent has the id −1. */
  read({ id, partition, intact }: ConsumedRecord): void {
    if (!intact) this.#damaged.push(id);
    if (id < 0) return;
    const largest = this.#largest.get(partition) ?? -1;
    // Count a repeated record only as a duplicate, not also as out of order.
    if (this.#seen.has(id)) this.#duplicated.push(id);
    else if (id < largest) this.#outOfOrder.push(id);
    this.#largest.set(partition, Math.max(largest, id));
    this.#seen.add(id);
    setOf(this.#partitions, partition).add(id);
  }

  verdict(acks: Acks): Verdict {
    const missing: number[] = [];
    const misplaced: number[] = [];
    for (const [partition, ids] of acks.partitions()) {
      const here = setOf(this.#partitions, partition);
      for (const id of ids) if (!here.has(id)) (this.#seen.has(id) ? misplaced : missing).push(id);
    }
    const findings = {
      missing: ascending(missing),
      duplicated: ascending(this.#duplicated),
      outOfOrder: ascending(this.#outOfOrder),
      damaged: ascending(this.#damaged),
      misplaced: ascending(misplaced),
    };
    const passed = Object.values(findings).every((ids) => ids.length === 0);
    return { passed, acked: acks.count, distinct: acks.count - missing.length, ...findings };
  }
}

/** Verifies a complete list of consumed records, in any delivery order, against the acknowledged ones. */
export function judge(acked: readonly AckedRecord[], consumed: readonly ConsumedRecord[]): Verdict {
  const acks = new Acks();
  for (const record of acked) acks.add(record);
  const audit = new Audit();
  for (const record of [...consumed].sort((a, b) => a.offset - b.offset)) audit.read(record);
  return audit.verdict(acks);
}

/** Formats a verdict as `100 distinct of 100`, followed by the ids of any problem records. */
export function formatVerdict(verdict: Verdict): string {
  const categories = (["missing", "duplicated", "outOfOrder", "damaged", "misplaced"] as const)
    .filter((category) => verdict[category].length > 0)
    .map((category) => `; ${WORDS[category]}: ${formatIds(verdict[category])}`);
  return `${verdict.distinct} distinct of ${verdict.acked}${categories.join("")}`;
}

const WORDS = {
  missing: "missing",
  duplicated: "duplicated",
  outOfOrder: "out of order",
  damaged: "corrupt",
  misplaced: "in the wrong partition",
} as const;
const RANGES_MAX = 10;

/** Formats ids as ranges, such as `3, 7-9`. */
export function formatIds(ids: readonly number[]): string {
  const ranges: [number, number][] = [];
  for (const id of ascending(ids)) {
    const last = ranges.at(-1);
    if (last !== undefined && id <= last[1] + 1) last[1] = id;
    else ranges.push([id, id]);
  }
  const words = ranges.slice(0, RANGES_MAX).map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`));
  return ranges.length > RANGES_MAX ? `${words.join(", ")}, … (${ids.length} in all)` : words.join(", ");
}

function setOf(partitions: Map<number, IdSet>, partition: number): IdSet {
  const known = partitions.get(partition);
  if (known !== undefined) return known;
  const ids = new IdSet();
  partitions.set(partition, ids);
  return ids;
}

function ascending(ids: readonly number[]): number[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}
