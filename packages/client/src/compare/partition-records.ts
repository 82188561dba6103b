/** Compares the records of one partition, and decides whether retention or compaction explains a missing one. */
import type { DecodedRecord } from "@chronik/kafka-protocol";
import { configItems } from "../configs/configs.ts";
import { keyOf } from "../topics/partitions.ts";
import type { LogRange } from "./committed-log.ts";
import { type Both, mapBoth, opposite, type PartReport, SIDES, type Side } from "./comparison.ts";
import type { CompactedLogs, findDifferingKey } from "./latest-records.ts";
import { type LogCursor, type MergeVisitor, mergeLogs, openCursors } from "./merge-logs.ts";
import type { RecordConfigs } from "./topic-configs.ts";

export interface PartitionLogs extends Pick<CompactedLogs, "ranges" | "findAppended"> {
  /** Undefined if they cannot be read. No missing record is then excused. */
  readonly configs: Both<RecordConfigs> | undefined;
  readonly findDifferingKey: typeof findDifferingKey;
}

/** What a cluster may have removed from its log. A limit is Infinity if there is none. */
interface Cleanup {
  readonly compacts: boolean;
  readonly retentionMs: number;
  readonly retentionBytes: number;
}

/** The records of one log that precede the start of the opposite log. */
interface Prefix {
  count: number;
  /** The first of them that is not older than the opposite log's `retention.ms`. */
  retainedOffset: number | null;
}

export class PartitionComparison implements MergeVisitor {
  readonly #logs: PartitionLogs;
  readonly #report: PartReport;
  readonly #subject: string;
  readonly #ranges: Both<LogRange>;
  readonly #cursors: Both<LogCursor>;
  readonly #cleanups: Both<Cleanup>;
  readonly #prefixes: Both<Prefix>;
  /** Whether a log lacks a record that its compaction may have removed. */
  #mayBeCompacted = false;

  constructor(logs: PartitionLogs, report: PartReport) {
    this.#logs = logs;
    this.#report = report;
    this.#ranges = logs.ranges;
    this.#subject = keyOf(logs.ranges.first);
    this.#cursors = openCursors(logs.ranges);
    this.#cleanups = mapBoth(logs.ranges, (_, side) => cleanupOf(logs.configs?.[side]));
    this.#prefixes = mapBoth(logs.ranges, () => ({ count: 0, retainedOffset: null }));
  }

  async run(): Promise<void> {
    const isComplete = await mergeLogs(this.#cursors, this);
    for (const side of SIDES) this.#reportPrefix(side, isComplete);
    if (!isComplete) return;
    if (this.#mayBeCompacted) await this.#compareLatestRecords();
    const { first, other } = this.#ranges;
    if (first.end !== other.end) {
      const ends = `ends at offset ${first.end} in the first cluster and at ${other.end} in the other`;
      this.#report.addNote(this.#subject, `${ends}, with no committed record in between`);
    }
  }

  onEqual(count: number): void {
    this.#report.compared += count;
  }

  onUnequal(offset: number, field: string): boolean {
    return this.#stopAt(offset, `the records at offset ${offset} have different ${field}`);
  }

  onUnmatched(side: Side, record: DecodedRecord): boolean {
    const lacking = opposite(side);
    const { offset } = record;
    const { end } = this.#ranges[lacking];
    const onlyHere = `offset ${offset} is only in the ${side} cluster`;
    if (offset >= end) {
      return this.#stopAt(offset, `${onlyHere}, whose log ends at ${this.#ranges[side].end} instead of ${end}`);
    }
    const isInPrefix = offset < this.#cursors[lacking].logStart;
    const isExpired = isInPrefix && this.#isTooOld(lacking, record);
    if (!isExpired && this.#cleanups[lacking].compacts && record.key !== null) {
      this.#mayBeCompacted = true;
      return true;
    }
    if (!isInPrefix) return this.#stopAt(offset, onlyHere);
    this.#prefixes[side].count++;
    if (!isExpired) this.#prefixes[side].retainedOffset ??= offset;
    return true;
  }

  #stopAt(offset: number, message: string): false {
    this.#report.addDifference(this.#subject, message, offset);
    return false;
  }

  #isTooOld(side: Side, { timestamp }: DecodedRecord): boolean {
    return timestamp >= 0 && Date.now() - timestamp > this.#cleanups[side].retentionMs;
  }

  /** A broker deletes by size only as long as the rest of the log still reaches the limit. */
  #isFull(side: Side): boolean {
    return this.#cursors[side].bytesRead >= this.#cleanups[side].retentionBytes;
  }

  #reportPrefix(side: Side, isComplete: boolean): void {
    const { count, retainedOffset } = this.#prefixes[side];
    if (count === 0) return;
    const lacking = opposite(side);
    const start = `the ${lacking} cluster's log starts at offset ${this.#cursors[lacking].logStart}`;
    if (retainedOffset === null || this.#isFull(lacking)) {
      const records = count === 1 ? "1 earlier record, which is" : `${count} earlier records, which are`;
      this.#report.addNote(this.#subject, `${start}; the ${side} cluster still has ${records} past retention`);
    } else if (isComplete || this.#cleanups[lacking].retentionBytes === Number.POSITIVE_INFINITY) {
      const message = `offset ${retainedOffset} is only in the ${side} cluster: ${start}, which retention does not explain`;
      this.#report.addDifference(this.#subject, message, retainedOffset);
    }
  }

  async #compareLatestRecords(): Promise<void> {
    const isExpired = (side: Side, record: DecodedRecord): boolean => {
      const lacking = opposite(side);
      if (record.offset >= this.#cursors[lacking].logStart) return false;
      return this.#isTooOld(lacking, record) || this.#isFull(lacking);
    };
    const found = await this.#logs.findDifferingKey({ ...this.#logs, isExpired });
    if (found === null) {
      this.#report.addNote(this.#subject, "compacted at different times; the latest value of each key agrees");
    } else {
      const { side, offset } = found;
      this.#stopAt(offset, `the record at offset ${offset} is the latest value of its key only in the ${side} cluster`);
    }
  }
}

function cleanupOf(configs: RecordConfigs | undefined): Cleanup {
  const policies = configItems(configs?.get("cleanup.policy"));
  const limitOf = (name: string): number => {
    const limit = Number(configs?.get(name));
    return policies.includes("delete") && limit >= 0 ? limit : Number.POSITIVE_INFINITY;
  };
  return {
    compacts: policies.includes("compact"),
    retentionMs: limitOf("retention.ms"),
    retentionBytes: limitOf("retention.bytes"),
  };
}
