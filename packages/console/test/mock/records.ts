import type { RecordList, RecordView } from "../../src/api.ts";
import { detailsOf, type MockTopic, recordAt } from "./topics.ts";

/** Returns a page of records by timestamp, as a node would. */
export function listRecords(topic: MockTopic, written: readonly RecordView[], query: URLSearchParams): RecordList {
  const limit = Number(query.get("limit") ?? 50);
  const all = recordsOf(topic, query.get("partition")).concat(written);
  const timestampMs = Number(query.get("timestamp") ?? 0);
  const from = Number(query.get("offset") ?? 0);
  const [direction, position] = query.get("cursor")?.split("-") ?? [];
  const isForward = query.has("offset") || query.has("timestamp") || direction === "newer";
  const sorted = all
    .filter((record) => Number(record.offset) >= from && record.timestampMs! >= timestampMs)
    .filter((record) => record.transaction !== "aborted" || query.has("aborted"))
    .sort((one, other) => one.timestampMs! - other.timestampMs!);
  const begin = isForward ? Number(position ?? 0) : Math.max(0, Number(position ?? sorted.length) - limit);
  const end = isForward ? Math.min(sorted.length, begin + limit) : Number(position ?? sorted.length);
  const part = sorted.slice(begin, end);
  const search = query.get("search");
  const { topicId, partitions } = detailsOf(topic, Number(query.get("partition")), query.has("partition") ? 1 : 100);
  const ranges = partitions.map(({ partition }) => ({
    partition,
    startOffset: "0",
    endOffset: `${topic.recordCount}`,
  }));
  return {
    topicId,
    ranges,
    records: search === null ? part : part.filter((record) => JSON.stringify(record).includes(search)),
    next: {},
    scanned: part.length,
    isAtEnd: isForward ? end === sorted.length : begin === 0,
    older: begin === 0 ? null : `older-${begin}`,
    newer: `newer-${end}`,
    partitionsRead: Math.min(topic.partitionCount, 100),
    unreadable: [],
  };
}

/** As on a node, at most 100 partitions are read together. */
function recordsOf(topic: MockTopic, partition: string | null): RecordView[] {
  const partitions =
    partition === null
      ? Array.from({ length: Math.min(topic.partitionCount, 100) }, (_, index) => index)
      : [Number(partition)];
  return partitions.flatMap((one) =>
    Array.from({ length: topic.recordCount }, (_, offset) => recordAt(topic, one, offset)),
  );
}
