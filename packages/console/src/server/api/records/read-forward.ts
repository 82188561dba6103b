import type { Cluster } from "@chronik/client";
import type { RecordView } from "../../../api.ts";
import type { Decode, ReadableRecord } from "./decoder.ts";
import type { OffsetRange } from "./fetching.ts";
import type { ReadEnd } from "./history.ts";
import { byPartition, pick } from "./merge.ts";
import { viewOf } from "./record-view.ts";
import { Scan, type ScanOptions } from "./scan.ts";
import type { Gap } from "./unreadable.ts";

export interface ReadOptions {
  readonly cluster: Cluster;
  readonly topic: string;
  readonly limit: number;
  readonly decode: Decode;
  readonly matches: (record: ReadableRecord, partition: number) => boolean;
  /** By partition. The read advances the entries. */
  readonly history: Map<number, ReadEnd>;
  /** The deadline, on the monotonic clock. */
  readonly untilMs: number;
}

export interface ReadRecords {
  readonly records: readonly RecordView[];
  readonly scanned: number;
  /** By partition: the offset at which the next page in the same direction continues. */
  readonly offsets: ReadonlyMap<number, number>;
  readonly gaps: readonly Gap[];
  readonly leaderless: readonly number[];
}

/** Returns the oldest records from the given offsets on. */
export async function readForward(
  ranges: readonly OffsetRange[],
  { cluster, topic, limit, decode, matches, history, untilMs }: ReadOptions,
  skips?: ScanOptions["skips"],
): Promise<ReadRecords> {
  const found = new Map<number, RecordView[]>(ranges.map(({ partition }) => [partition, []]));
  const scanRanges = ranges.map((range) => ({ ...range }));
  const scan = new Scan(scanRanges, {
    cluster,
    topic,
    untilMs,
    decode,
    history,
    skips,
    visit({ partition }, record) {
      const own = found.get(partition)!;
      if (matches(record, partition)) own.push(viewOf(partition, record));
      return own.length < limit;
    },
  });
  await scan.run();
  const records = pick(found, limit, "oldest");
  const shown = byPartition(records);
  const offsets = new Map(
    scanRanges.map(({ partition, offset }) => {
      const leftOut = found.get(partition)![shown.get(partition)?.length ?? 0];
      return [partition, leftOut === undefined ? offset : Number(leftOut.offset)];
    }),
  );
  return { records, scanned: scan.count, offsets, gaps: scan.gaps, leaderless: scan.leaderless };
}
