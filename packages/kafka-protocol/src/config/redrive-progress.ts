/**
 * Records which dead letters of a queue were sent back. The state of each partition of the dead-letter topic is a
 * committed offset of a consumer group: the offset is the first dead letter that remains, and its metadata lists the
 * later ones that were sent back. The metadata also names the log's history, because new records reuse the offsets of
 * lost ones (ADR 51). Clients write it, and brokers read it for a metric.
 */

import { countOffsets, type OffsetGap } from "../operations/describe-offset-gaps.ts";

/** The end is exclusive. */
export type OffsetRange = readonly [start: number, end: number];
/** The offsets that hold no remaining dead letter of the queue. Ranges are sorted and do not touch. */
export type RedriveProgress = readonly OffsetRange[];

/** Identifies the state of a partition's log in which offsets were taken. */
export interface LogHistory {
  readonly topicId: string;
  readonly leaderEpoch: number;
  /** The first offset of that epoch. */
  readonly epochStart: number;
}

export interface RecordedProgress {
  readonly progress: RedriveProgress;
  /** Null if another tool committed the offset. */
  readonly history: LogHistory | null;
}

export interface StoredProgress {
  readonly offset: number;
  readonly metadata: string;
}

/** The group setting that names the dead-letter topic. */
export const DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

/** The topic setting that allows groups to write dead letters to the topic. */
export const ACCEPTS_DEAD_LETTERS = "errors.deadletterqueue.group.enable";

/** A century. By default an offset expires after a week, and the dead letters that it hides would return. */
export const REDRIVE_RETENTION_MS: number = 100 * 365 * 86_400_000;

/** Starts with the queue's group, so that a prefixed ACL covers both. A topic name cannot contain a colon. */
export function redriveGroupId(topic: string, group: string): string {
  return `${group}:redrive:${topic}`;
}

/** Returns null for any other group. */
export function parseRedriveGroupId(groupId: string): { readonly topic: string; readonly group: string } | null {
  const match = /^(.+):redrive:([^:]+)$/s.exec(groupId);
  return match && { group: match[1]!, topic: match[2]! };
}

export function mergeRanges(ranges: readonly OffsetRange[]): RedriveProgress {
  const merged: [number, number][] = [];
  for (const [start, end] of ranges.filter((range) => range[0] < range[1]).sort((a, b) => a[0] - b[0])) {
    const last = merged.at(-1);
    if (last !== undefined && start <= last[1]) last[1] = Math.max(last[1], end);
    else merged.push([start, end]);
  }
  return merged;
}

/** Returns the number of offsets in a range that the progress does not cover. */
export function countRemaining(
  progress: RedriveProgress,
  [start, end]: OffsetRange,
  gaps?: readonly OffsetGap[],
): number {
  let count = countOffsets(gaps, start, end);
  for (const range of progress) count -= countOffsets(gaps, Math.max(start, range[0]), Math.min(end, range[1]));
  return count;
}

/** Removes the offsets from `end` on. */
export function truncateProgress(progress: RedriveProgress, end: number): RedriveProgress {
  return mergeRanges(progress.map((range) => [range[0], Math.min(range[1], end)]));
}

/** The metadata is `topicId/leaderEpoch/epochStart`, the offset, and `gap+length` for each later range. */
export function encodeProgress(progress: RedriveProgress, history: LogHistory): StoredProgress {
  const offset = progress[0]?.[0] === 0 ? progress[0][1] : 0;
  const later = offset === 0 ? progress : progress.slice(1);
  const words = later.map(([start, end], index) => `${start - (later[index - 1]?.[1] ?? offset)}+${end - start}`);
  const { topicId, leaderEpoch, epochStart } = history;
  return { offset, metadata: [`${topicId}/${leaderEpoch}/${epochStart}`, offset, ...words].join(" ") };
}

/** Ignores the later ranges if they were written for another offset, as after a reset or a rewind. */
export function decodeProgress({ offset, metadata }: StoredProgress): RecordedProgress {
  const ranges: OffsetRange[] = [[0, offset]];
  const [first, base, ...words] = metadata.split(" ");
  const match = /^(\w+)\/(-1|\d{1,10})\/(\d{1,15})$/.exec(first!);
  if (match !== null && base === String(offset) && words.every((word) => /^\d{1,15}\+\d{1,15}$/.test(word))) {
    for (const word of words) {
      const [gap, length] = word.split("+").map(Number) as [number, number];
      const start = ranges.at(-1)![1] + gap;
      ranges.push([start, start + length]);
    }
  }
  const history = match && { topicId: match[1]!, leaderEpoch: Number(match[2]), epochStart: Number(match[3]) };
  return { progress: mergeRanges(ranges), history };
}
