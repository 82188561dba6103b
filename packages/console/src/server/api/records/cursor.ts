import { numberIn, RequestError } from "../api-request.ts";
import type { History } from "./history.ts";
import type { PendingSeek } from "./time-seek.ts";

/** A position in each partition. `newer` reads from these offsets on, and `older` reads below them. */
export interface Cursor {
  readonly direction: "newer" | "older";
  readonly offsets: ReadonlyMap<number, number>;
  /** What the pages before this position have read. */
  readonly history: History;
  /** The oldest timestamp on the pages before this position, if they were read backward and had one. */
  readonly oldestMs?: number | undefined;
  /** Present if a page ended before it reached the requested time. */
  readonly seek?: PendingSeek | undefined;
}

const CURSOR =
  /^([no])((?:\.\d{1,10}\.\d{1,16})+)((?:-\d{1,10}\.\d{1,16}\.\d{1,10})*)(?:_(\d{1,16}))?(?:t(\d{1,16}(?:\.\d{1,10})+))?$/;

/** Encodes a cursor for use in a URL. */
export function cursorText(
  direction: Cursor["direction"],
  offsets: Cursor["offsets"],
  history: History,
  { oldestMs, seek }: Pick<Cursor, "oldestMs" | "seek">,
): string {
  const positions = [...offsets].map(([partition, offset]) => `.${partition}.${offset}`);
  const ends = [...history]
    .filter(([partition]) => offsets.has(partition))
    .map(([partition, { offset, epoch }]) => `-${partition}.${offset}.${epoch}`);
  const pending = seek === undefined ? "" : `t${seek.timestamp}.${seek.partitions.join(".")}`;
  return [direction[0], ...positions, ...ends, oldestMs === undefined ? "" : `_${oldestMs}`, pending].join("");
}

/**
 * Parses the `cursor` parameter.
 *
 * @throws RequestError if it is invalid.
 */
export function cursorIn(query: URLSearchParams): Cursor | null {
  const text = query.get("cursor");
  if (!text) return null;
  const [, direction, numbers, ends = "", oldest, pending] = CURSOR.exec(text) ?? [];
  if (numbers === undefined) {
    throw new RequestError(400, "invalid cursor; pass the value of older or newer from a previous response unchanged");
  }
  const parts = numbers.slice(1).split(".").map(Number);
  const offsets = new Map<number, number>();
  for (let at = 0; at < parts.length; at += 2) offsets.set(parts[at]!, parts[at + 1]!);
  const entries = ends
    .split("-")
    .slice(1)
    .map((entry) => entry.split(".").map(Number));
  const history = new Map(
    entries.map(([partition, offset, epoch]) => [partition!, { offset: offset!, epoch: epoch! }]),
  );
  const oldestMs = oldest === undefined ? undefined : Number(oldest);
  const [timestamp, ...partitions] = pending?.split(".").map(Number) ?? [];
  const seek = timestamp === undefined ? undefined : { timestamp, partitions };
  return { direction: direction === "n" ? "newer" : "older", offsets, history, oldestMs, seek };
}

/** Returns the partitions that the cursor or the `partition` parameter selects, or null for all partitions. */
export function partitionsIn(query: URLSearchParams, cursor: Cursor | null): number[] | null {
  const partition = numberIn(query, "partition");
  if (cursor !== null) return [...cursor.offsets.keys()];
  return partition === null ? null : [partition];
}
