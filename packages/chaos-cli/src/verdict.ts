import { IdSet } from "./id-set.ts";
import { formatIds, formatLocations, Locations, locationsMember, type ProblemLocation } from "./locations.ts";

/** A record that the cluster acknowledged. */
export interface AckedRecord {
  /** Position of the record in send order, from 0. It is encoded in the value. */
  readonly id: number;
  readonly topic?: string | undefined;
  readonly partition: number;
  /** The offset that the acknowledgment named. Without it, a missing record has only its partition. */
  readonly offset?: number | undefined;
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
  /** Corrupt records, whose key or headers differ from what was sent, and −1 if any value was never sent. */
  readonly damaged: readonly number[];
  /** Read from a different partition than the acknowledgment named. */
  readonly misplaced: readonly number[];
  /**
   * Where the records of the lists above were read, or if they are missing, where they were acknowledged. Each
   * `problem` is the name of a list. Absent if the verdict passed.
   */
  readonly locations?: readonly ProblemLocation[];
}

/** Ends a run early. The runner adds the verdict to the details of the result. */
export class VerdictError extends Error {
  readonly verdict: object;

  constructor(message: string, verdict: object) {
    super(message);
    this.verdict = verdict;
  }
}

/** The verdict on a topic that no longer exists, and its text. */
export interface Loss {
  readonly verdict: object;
  readonly text: string;
}

/** Returns the loss that a verdict on no consumed records describes. */
export function lossOf(verdict: Verdict): Loss {
  return { verdict, text: formatVerdict(verdict) };
}

/** The offset of each id. A typed array, because runs track millions of records. */
class OffsetsById {
  #offsets = new Float64Array(0);

  get(id: number): number {
    return this.#offsets[id] ?? -1;
  }

  set(id: number, offset: number): void {
    if (id >= this.#offsets.length) {
      const grown = new Float64Array(2 * (id + 1)).fill(-1);
      grown.set(this.#offsets);
      this.#offsets = grown;
    }
    this.#offsets[id] = offset;
  }
}

/** The acknowledged records of one topic. */
export class Acks {
  readonly #partitions = new Map<number, IdSet>();
  #offsets = new OffsetsById();
  #topic: string | undefined;

  add({ id, topic, partition, offset = -1 }: AckedRecord): void {
    setOf(this.#partitions, partition).add(id);
    this.#offsets.set(id, offset);
    this.#topic = topic;
  }

  get topic(): string | undefined {
    return this.#topic;
  }

  /** Returns −1 if the acknowledgment named no offset. */
  offsetOf(id: number): number {
    return this.#offsets.get(id);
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
    // An id is acknowledged only once, so its offset never changes.
    copy.#offsets = this.#offsets;
    copy.#topic = this.#topic;
    return copy;
  }
}

type ReadProblem = "duplicated" | "outOfOrder" | "damaged";

export interface AuditOptions {
  /** With 1, producers are not idempotent, so their retries may duplicate and reorder records. Default "all". */
  readonly acks?: "all" | 1;
}

/**
 * Checks that each acknowledged record is read exactly once, in send order within its partition. An unacknowledged
 * record may be absent, but if present it must also be unique and in order.
 */
export class Audit {
  readonly #seen = new IdSet();
  readonly #partitions = new Map<number, IdSet>();
  readonly #largest = new Map<number, number>();
  readonly #ids: Record<ReadProblem, number[]> = { duplicated: [], outOfOrder: [], damaged: [] };
  readonly #locations = new Locations();
  /** Where each id was first read. */
  readonly #offsets = new OffsetsById();
  readonly #isIdempotent: boolean;

  constructor({ acks }: AuditOptions = {}) {
    this.#isIdempotent = acks !== 1;
  }

  /** Call once per offset, in order within each partition. A record that no producer sent has the id −1. */
  read(record: ConsumedRecord): void {
    const { id, partition, offset, intact } = record;
    if (!intact) this.#note("damaged", record);
    if (id < 0) return;
    const largest = this.#largest.get(partition) ?? -1;
    // Count a repeated record only as a duplicate, not also as out of order.
    if (this.#seen.has(id)) this.#note("duplicated", record);
    else if (id < largest) this.#note("outOfOrder", record);
    this.#largest.set(partition, Math.max(largest, id));
    if (!this.#seen.has(id)) this.#offsets.set(id, offset);
    this.#seen.add(id);
    setOf(this.#partitions, partition).add(id);
  }

  verdict(acks: Acks): Verdict {
    const missing: number[] = [];
    const misplaced: number[] = [];
    const { topic } = acks;
    const absent = new Locations();
    for (const [partition, ids] of acks.partitions()) {
      const here = setOf(this.#partitions, partition);
      for (const id of ids) {
        if (here.has(id)) continue;
        const [other] = [...this.#partitions].find(([, read]) => read.has(id)) ?? [];
        (other === undefined ? missing : misplaced).push(id);
        if (other === undefined) absent.add("missing", { topic, partition, offset: acks.offsetOf(id) });
        else absent.add("misplaced", { topic, partition: other, offset: this.#offsets.get(id) });
      }
    }
    const findings = {
      missing: ascending(missing),
      duplicated: ascending(this.#ids.duplicated),
      outOfOrder: ascending(this.#ids.outOfOrder),
      damaged: ascending(this.#ids.damaged),
      misplaced: ascending(misplaced),
    };
    const passed = Object.values(findings).every((ids) => ids.length === 0);
    const counts = { acked: acks.count, distinct: acks.count - missing.length };
    return { passed, ...counts, ...findings, ...locationsMember(absent, this.#locations) };
  }

  #note(problem: ReadProblem, record: ConsumedRecord): void {
    if (problem !== "damaged" && !this.#isIdempotent) return;
    this.#ids[problem].push(record.id);
    this.#locations.add(problem, record);
  }
}

/**
 * Verifies a complete list of consumed records, in any delivery order, against the acknowledged ones.
 *
 * @param options With `{ acks: 1 }`, duplicated and reordered records are not counted.
 * @throws RangeError unless the ids number the records from 0.
 */
export function judge(
  acked: readonly AckedRecord[],
  consumed: readonly ConsumedRecord[],
  options?: AuditOptions,
): Verdict {
  // A consumed record that no producer sent has the id −1.
  const invalid = acked.find(({ id }) => !isId(id)) ?? consumed.find(({ id }) => id !== -1 && !isId(id));
  if (invalid) throw new RangeError(`ids must number the records from 0, but one is ${JSON.stringify(invalid.id)}`);
  const acks = new Acks();
  for (const record of acked) acks.add(record);
  const audit = new Audit(options);
  for (const record of [...consumed].sort((a, b) => a.offset - b.offset)) audit.read(record);
  return audit.verdict(acks);
}

function isId(id: number): boolean {
  return Number.isInteger(id) && id >= 0 && id < 2 ** 31;
}

/** Formats a verdict as `100 distinct of 100`, followed by the ids, partitions and offsets of any problem records. */
export function formatVerdict(verdict: Verdict): string {
  const categories = (["missing", "duplicated", "outOfOrder", "damaged", "misplaced"] as const)
    .filter((category) => verdict[category].length > 0)
    .map((category) => {
      const where = formatLocations(verdict.locations ?? [], category);
      return `; ${formatProblem(verdict, category)}${where === "" ? "" : ` at ${where}`}`;
    });
  return `${verdict.distinct} distinct of ${verdict.acked}${categories.join("")}`;
}

function formatProblem(verdict: Verdict, category: keyof typeof LABELS): string {
  const ids = verdict[category].filter((id) => id >= 0);
  const known = `${LABELS[category]}: ${formatIds(ids)}`;
  if (ids.length === verdict[category].length) return known;
  // All foreign records share the id −1, so only their locations count them.
  const locations = (verdict.locations ?? []).filter(({ problem }) => problem === category);
  const count = locations.reduce((sum, location) => sum + location.count, 0) - ids.length;
  const foreign = `${count > 1 ? `${count} records` : "a record"} that this run did not send`;
  return ids.length === 0 ? foreign : `${known}, and ${foreign},`;
}

const LABELS = {
  missing: "missing",
  duplicated: "duplicated",
  outOfOrder: "out of order",
  damaged: "corrupt",
  misplaced: "in the wrong partition",
} as const;

function setOf(partitions: Map<number, IdSet>, partition: number): IdSet {
  return partitions.getOrInsertComputed(partition, () => new IdSet());
}

function ascending(ids: readonly number[]): number[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}
