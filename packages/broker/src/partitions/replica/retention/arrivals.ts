import type { PartitionKey } from "@chronik/wal";
import type { ExpiryTime, StoredAges } from "../../../controller/index.ts";
import type { Partition } from "../partition.ts";
import { type ArrivalMark, coveredEnd, neededMarks } from "./arrival-marks.ts";
import type { IsExpired } from "./retention.ts";

/** JSON has null for −Infinity. */
type StoredMark = readonly [offset: number, epoch: number, atMs: number | null];

/** A partition's last mark changes most often, so it is stored apart from the earlier ones. */
const STORED_KEY = /^(?:last|earlier) (.+)$/;

export interface ArrivalsInit {
  readonly stored: StoredAges;
  /** Returns the running time, including the time that a test has skipped. */
  readonly nowMs: () => number;
  /** The expiry time for the timestamps of records. */
  readonly timestamps: ExpiryTime;
}

/**
 * Knows when the records of this node's replicas arrived, so that their retention does not depend on their timestamps
 * (ADR 14). Records without a mark, such as restored or imported ones, count as new.
 */
export class Arrivals {
  /** See {@link ArrivalsInit.nowMs}. */
  readonly nowMs: () => number;
  readonly #init: ArrivalsInit;
  /** Oldest first, with ascending offsets. */
  readonly #marks = new Map<string, readonly ArrivalMark[]>();

  constructor(init: ArrivalsInit) {
    this.#init = init;
    this.nowMs = init.nowMs;
    const { entries } = init.stored;
    // An earlier process may have skipped time.
    const nowMs = init.nowMs();
    for (const key of entries.keys()) {
      const id = STORED_KEY.exec(key)?.[1];
      if (id === undefined || this.#marks.has(id)) continue;
      const stored = ["earlier", "last"].flatMap((part) => (entries.get(`${part} ${id}`) ?? []) as StoredMark[]);
      const marks = stored.map(([offset, epoch, atMs]) => ({
        offset,
        epoch,
        atMs: Math.min(atMs ?? -Infinity, nowMs),
      }));
      this.#marks.set(id, marks);
    }
  }

  /** Marks the records that were appended since the last call, and returns all marks. */
  update(partition: Partition): readonly ArrivalMark[] {
    const { logEndOffset: offset, lastEpoch: epoch, lastAppendMs: atMs } = partition.replica;
    const marks = this.#marks.get(idOf(partition.key)) ?? [];
    const last = marks.at(-1);
    const isCovered = offset === 0 || (last !== undefined && last.offset >= offset && last.epoch >= epoch);
    return isCovered || partition.fault !== null ? marks : this.add(partition, [{ offset, epoch, atMs }]);
  }

  /** Adds marks, and returns all that are still needed. */
  add({ key, replica: { log }, startOffset }: Partition, added: readonly ArrivalMark[]): readonly ArrivalMark[] {
    const id = idOf(key);
    const segmentEnds = log.segments().map(({ endOffset }) => endOffset);
    const marked = { startOffset, logStartOffset: log.logStartOffset, segmentEnds, epochs: log.epochs() };
    const marks = neededMarks([...(this.#marks.get(id) ?? []), ...added], marked, this.nowMs());
    this.#replace(id, marks);
    return marks;
  }

  /**
   * Lets the timestamps alone determine the age of the sealed segments, as the earlier release did. If they counted as
   * new instead, a full log would double in size after the upgrade.
   */
  addUnmarkedSegments(partition: Partition): void {
    const { log } = partition.replica;
    const offset = log.segments().at(-1)?.baseOffset ?? 0;
    this.add(partition, [{ offset, epoch: log.lastEpoch, atMs: Number.NEGATIVE_INFINITY }]);
  }

  /** Returns the end of the records that arrived at least `ageMs` ago. */
  endBefore(partition: Partition, ageMs: number): number {
    return coveredBy(partition, this.#lastBefore(partition, ageMs));
  }

  /**
   * Returns the rule for records that are retained for `ageMs`, counted from their arrival. A later timestamp extends
   * that, by at most the lead that the topic allows its producers: one that was written under a wrong clock must not
   * hold up the whole log.
   */
  expiry(partition: Partition, ageMs: number): IsExpired {
    if (ageMs === Number.POSITIVE_INFINITY) return () => false;
    const arrivedEnd = this.endBefore(partition, ageMs);
    const overdue = this.#lastBefore(partition, ageMs + (partition.config.timestampAfterMaxMs ?? Infinity));
    const overdueEnd = overdue?.atMs === Number.NEGATIVE_INFINITY ? 0 : coveredBy(partition, overdue);
    const nowMs = this.#init.timestamps.nowMs(ageMs);
    return ({ endOffset, maxTimestamp }) =>
      endOffset <= overdueEnd || (endOffset <= arrivedEnd && nowMs - maxTimestamp > ageMs);
  }

  /** Drops the marks of the partitions that this node no longer has, and stores all changes. */
  save(isAssigned: (key: PartitionKey) => boolean): void {
    for (const id of this.#marks.keys()) {
      const [topicId, partition] = id.split(" ");
      if (!isAssigned({ topicId: topicId!, partition: Number(partition) })) this.#replace(id, []);
    }
    this.#init.stored.save();
  }

  #lastBefore(partition: Partition, ageMs: number): ArrivalMark | undefined {
    const untilMs = this.nowMs() - ageMs;
    return this.update(partition).findLast(({ atMs }) => atMs <= untilMs);
  }

  #replace(id: string, marks: readonly ArrivalMark[]): void {
    const before = this.#marks.get(id) ?? [];
    const store = (part: string, from: number, to?: number) => {
      const [old, current] = [before.slice(from, to), marks.slice(from, to)];
      if (old.length === current.length && old.every((mark, at) => mark === current[at])) return;
      const stored = current.map(({ offset, epoch, atMs }) => [offset, epoch, Math.ceil(atMs)]);
      this.#init.stored.set(`${part} ${id}`, stored.length === 0 ? null : stored);
    };
    store("earlier", 0, -1);
    store("last", -1);
    if (marks.length === 0) this.#marks.delete(id);
    else this.#marks.set(id, marks);
  }
}

function coveredBy({ replica }: Partition, mark: ArrivalMark | undefined): number {
  return mark === undefined ? 0 : coveredEnd(mark, replica.log.epochs());
}

function idOf({ topicId, partition }: PartitionKey): string {
  return `${topicId} ${partition}`;
}
