import { keyOf } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import type { RecordList } from "../../../api.ts";
import { type ApiRequest, numberIn, RequestError } from "../api-request.ts";
import { describeTopic } from "../described-topic.ts";
import { lookUpOffsets } from "../offsets.ts";
import { type Cursor, cursorText, parseCursor } from "./cursor.ts";
import { type LogRange, logRanges } from "./log-range.ts";
import { readBackward } from "./read-backward.ts";
import { type ReadOptions, readForward } from "./read-forward.ts";
import { searchFor } from "./search.ts";

const LIMIT_DEFAULT = 50;
const LIMIT_MAX = 200;
const READING_MS_MAX = 1000;

/** The position and direction that the viewer requested. */
interface ReadPosition {
  readonly direction: Cursor["direction"];
  /** Undefined means the end or the start of the log. */
  readonly offsetOf: (range: LogRange) => number | undefined;
}

/** `GET topics/<name>/records` */
export async function readRecords(request: ApiRequest, [name]: readonly string[]): Promise<RecordList> {
  const { cluster, query } = request;
  const limit = Math.min(Math.max(numberIn(query, "limit") ?? LIMIT_DEFAULT, 1), LIMIT_MAX);
  const cursor = query.get("cursor") ? parseCursor(query.get("cursor")!) : null;
  const partition = numberIn(query, "partition");
  const ranges = await logRanges(cluster, await describeTopic(cluster, name!), partitionsIn({ cursor, partition }));
  const position = await positionIn(request, cursor, ranges);
  const matches = searchFor(query.get("search"));
  return request.limits.lists.during(() => {
    const untilMs = nodeClock.monotonicMs() + READING_MS_MAX;
    const options = { cluster: request.ownCluster(), topic: name!, limit, matches, untilMs };
    return position.direction === "older"
      ? listBackward(ranges, position, options)
      : listForward(ranges, position, options);
  });
}

/** Returns null for all partitions. */
export function partitionsIn(of: {
  readonly cursor: Cursor | null;
  readonly partition: number | null;
}): number[] | null {
  if (of.cursor !== null) return [...of.cursor.offsets.keys()];
  return of.partition === null ? null : [of.partition];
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
    return { direction: cursor.direction, offsetOf: ({ partition }) => cursor.offsets.get(partition) };
  }
  if (offset !== null) return { direction: "newer", offsetOf: () => offset };
  if (timestamp === null) return { direction: "older", offsetOf: () => undefined };
  const found = await lookUpOffsets(cluster, ranges, { timestamp, isolation: "read_committed" });
  return {
    direction: "newer",
    offsetOf(range) {
      const first = found.get(keyOf(range))?.offset ?? -1;
      return first < 0 ? range.end : first;
    },
  };
}

async function listForward(
  ranges: readonly LogRange[],
  { offsetOf }: ReadPosition,
  options: ReadOptions,
): Promise<RecordList> {
  const bounds = ranges.map(({ partition, start, end }, at) => {
    return { partition, start, offset: within(start, offsetOf(ranges[at]!) ?? start, end), end };
  });
  const { records, scanned, offsets } = await readForward(bounds, options);
  const before = bounds.filter(({ offset, start }) => offset > start);
  return {
    records,
    next: byNumber(offsets),
    scanned,
    isAtEnd: bounds.every(({ partition, end }) => offsets.get(partition)! >= end),
    older:
      before.length === 0
        ? null
        : cursorText(
            "older",
            before.map(({ partition, offset }) => [partition, offset]),
          ),
    newer: cursorText("newer", offsets),
    partitionsRead: ranges.length,
  };
}

async function listBackward(
  ranges: readonly LogRange[],
  { offsetOf }: ReadPosition,
  options: ReadOptions,
): Promise<RecordList> {
  const bounds = ranges.map(({ partition, start, end }, at) => {
    return { partition, start, end: within(start, offsetOf(ranges[at]!) ?? end, end) };
  });
  const { records, scanned, offsets } = await readBackward(bounds, options);
  const left = bounds
    .map(({ partition, start }) => [partition, offsets.get(partition)!, start] as const)
    .filter(([, low, start]) => low > start);
  const ends = new Map(bounds.map(({ partition, end }) => [partition, end]));
  return {
    records,
    next: byNumber(ends),
    scanned,
    isAtEnd: left.length === 0,
    older:
      left.length === 0
        ? null
        : cursorText(
            "older",
            left.map(([partition, low]) => [partition, low]),
          ),
    newer: cursorText("newer", ends),
    partitionsRead: ranges.length,
  };
}

function within(min: number, offset: number, max: number): number {
  return Math.min(Math.max(offset, min), max);
}

function byNumber(offsets: ReadonlyMap<number, number>): Record<string, string> {
  return Object.fromEntries([...offsets].map(([partition, offset]) => [partition, String(offset)]));
}
