import { keyOf, readOffsetGaps } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { uuidToBase64 } from "@chronik/kafka-protocol";
import type { NearMisses, RecordList, RecordView } from "../../../api.ts";
import { type ApiRequest, booleanIn, numberIn, RequestError } from "../api-request.ts";
import { lookUpOffsets } from "../offsets.ts";
import { type Cursor, cursorIn, cursorText, partitionsIn } from "./cursor.ts";
import { decoderOf, type ReadableRecord } from "./decoder.ts";
import { checkHistory } from "./history.ts";
import { type LogRange, logRanges } from "./log-range.ts";
import { findNewerLeft } from "./newer-left.ts";
import { readBackward } from "./read-backward.ts";
import { readForward } from "./read-forward.ts";
import { comparerIn } from "./search.ts";
import { describeSeenTopic } from "./seen-topic.ts";
import { type PendingSeek, TimeSeek } from "./time-seek.ts";
import { listUnreadable } from "./unreadable.ts";

const LIMIT_DEFAULT = 50;
const LIMIT_MAX = 200;

/** The position and direction that the viewer requested. */
interface ReadPosition {
  readonly direction: Cursor["direction"];
  /** Undefined means the end or the start of the log. */
  readonly offsetOf: (range: LogRange) => number | undefined;
  /** The partitions in which the position could not be looked up. */
  readonly failed?: readonly number[];
  readonly seek?: PendingSeek | undefined;
}

/** `GET topics/<name>/records` */
export async function readRecords(request: ApiRequest, [name]: readonly string[]): Promise<RecordList> {
  const { cluster, query } = request;
  const limit = Math.min(Math.max(numberIn(query, "limit") ?? LIMIT_DEFAULT, 1), LIMIT_MAX);
  const cursor = cursorIn(query);
  const { matches, nearMisses } = searchIn(query);
  const partitions = partitionsIn(query, cursor);
  const topic = await describeSeenTopic(request, name!);
  const { ranges, unavailable } = await logRanges(cluster, topic, partitions);
  const { direction, offsetOf, failed = [], seek } = await positionIn(request, cursor, ranges);
  const timeSeek = seek && new TimeSeek(seek);
  const isBackward = direction === "older";
  const offsetGaps = await readOffsetGaps(cluster, isBackward ? ranges : []);
  const bounds = ranges.map((range) => {
    const { partition, start, end } = range;
    const offset = offsetOf(range) ?? (isBackward ? end : start);
    return {
      partition,
      start,
      end,
      offset: Math.min(Math.max(offset, start), end),
      skipped: offsetGaps.get(keyOf(range)),
    };
  });
  const decode = await decoderOf(request, name!);
  const own = request.ownCluster();
  const history = new Map(cursor?.history);
  const { records, scanned, offsets, gaps, leaderless } = await request.limits.lists.during(() => {
    const untilMs = nodeClock.monotonicMs() + request.limits.pageMs;
    const options = { cluster: own, topic: name!, limit, decode, matches, history, untilMs };
    return isBackward ? readBackward(bounds, options) : readForward(bounds, options, timeSeek?.skips);
  });
  // Checked after the read, which an election can precede at any moment.
  const read = ranges.filter(({ partition }) => !leaderless.includes(partition));
  if (cursor !== null) await checkHistory(cluster, read, cursor.history);
  // The page covers the offsets between where the read began and where it stopped.
  const began = new Map(
    bounds.map(({ partition, offset }) => [partition, timeSeek?.skippedTo.get(partition) ?? offset]),
  );
  const [low, high] = isBackward ? [offsets, began] : [began, offsets];
  const older = new Map(low);
  for (const { partition, start } of bounds) if (low.get(partition)! <= start) older.delete(partition);
  const oldestMs = isBackward ? oldestOf(records, cursor?.oldestMs) : undefined;
  const newerLeft =
    oldestMs === undefined || older.size === 0
      ? { found: [], unchecked: [] }
      : await request.limits.lists.during(() => {
          const untilMs = nodeClock.monotonicMs() + request.limits.pageMs;
          const withAborted = booleanIn(query, "aborted") ?? false;
          return findNewerLeft(read, { cluster: own, topic: name!, untilMs, offsets: older, oldestMs, withAborted });
        });
  const unfinished = bounds
    .filter(({ partition, end }) => high.get(partition)! < end)
    .map(({ partition }) => partition);
  return {
    topicId: uuidToBase64(topic.topicId),
    ranges: ranges.map(({ partition, start, end }) => ({ partition, startOffset: `${start}`, endOffset: `${end}` })),
    records,
    next: Object.fromEntries([...high].map(([partition, offset]) => [partition, String(offset)])),
    scanned,
    isAtEnd: isBackward ? older.size === 0 : unfinished.length === 0,
    older: older.size === 0 ? null : cursorText("older", older, history, { oldestMs }),
    newer: cursorText("newer", high, history, { seek: timeSeek?.pendingIn(unfinished) }),
    partitionsRead: ranges.length,
    unreadable: listUnreadable([...unavailable, ...failed, ...leaderless], gaps),
    ...(newerLeft.found.length > 0 && { partitionsWithNewer: newerLeft.found }),
    ...(newerLeft.unchecked.length > 0 && { partitionsUnchecked: newerLeft.unchecked }),
    ...(records.length === 0 && Object.keys(nearMisses).length > 0 && { nearMisses }),
  };
}

/** Returns the query's matcher, and the near misses, which grow as it is called. */
function searchIn(query: URLSearchParams) {
  const compare = comparerIn(query);
  const nearMisses: { -readonly [Reason in keyof NearMisses]: NearMisses[Reason] } = {};
  const matches = (record: ReadableRecord, partition: number): boolean => {
    const result = compare(record);
    if (result !== "match" && result !== "different")
      nearMisses[result] ??= { partition, offset: String(record.offset) };
    return result === "match";
  };
  return { matches, nearMisses };
}

function oldestOf(records: readonly RecordView[], earlierMs: number | undefined): number | undefined {
  const times = [earlierMs, ...records.map(({ timestampMs }) => timestampMs)];
  const valid = times.filter((ms): ms is number => Number.isSafeInteger(ms) && ms! >= 0);
  return valid.length === 0 ? undefined : Math.min(...valid);
}

async function positionIn(
  { cluster, query }: ApiRequest,
  cursor: Cursor | null,
  ranges: readonly LogRange[],
): Promise<ReadPosition> {
  const offset = numberIn(query, "offset");
  const timestamp = numberIn(query, "timestamp");
  if ([cursor, offset, timestamp].filter((each) => each !== null).length > 1) {
    throw new RequestError(400, "specify only one of cursor, offset and timestamp");
  }
  if (cursor !== null) {
    return {
      direction: cursor.direction,
      offsetOf: ({ partition }) => cursor.offsets.get(partition),
      seek: cursor.seek,
    };
  }
  if (offset !== null) return { direction: "newer", offsetOf: () => offset };
  if (timestamp === null) return { direction: "older", offsetOf: () => undefined };
  const found = await lookUpOffsets(cluster, ranges, { timestamp });
  return {
    direction: "newer",
    seek: { timestamp, partitions: ranges.map(({ partition }) => partition) },
    failed: ranges.filter((range) => !found.has(keyOf(range))).map(({ partition }) => partition),
    offsetOf(range) {
      const first = found.get(keyOf(range))?.offset ?? -1;
      return first < 0 ? range.end : first;
    },
  };
}
