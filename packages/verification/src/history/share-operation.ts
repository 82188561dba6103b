/** The operations of share groups (KIP-932). */
import type { PolledRecord } from "./polled-record.ts";

/** A re-created topic has the same name and a new id. */
export interface SharePartition {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
}

/** Offsets, both ends included, that a fetch locked. */
export interface AcquiredRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryCount: number;
}

/** What one ShareFetch acquired in one partition. */
export interface Acquisition extends SharePartition {
  readonly ranges: readonly AcquiredRange[];
  /** The records in the ranges. Markers and compacted offsets have none. */
  readonly records: readonly PolledRecord[];
  /**
   * The first epoch of the leadership that lasted throughout the request; null if there was none. It stays the same
   * when the epoch is bumped under the same leader.
   */
  readonly leaderEpoch: number | null;
}

interface SessionRequest {
  readonly group: string;
  /** Unique in the run. */
  readonly session: string;
  readonly node: number;
}

/** One ShareFetch. With an unknown outcome, it may have used up a delivery of any record of its partitions. */
export interface ShareFetchValue extends SessionRequest {
  readonly f: "share-fetch";
  readonly partitions: readonly SharePartition[];
  /** Set on success. */
  acquired?: readonly Acquisition[];
}

export type AcknowledgeType = "gap" | "accept" | "release" | "reject" | "renew";

/** The acknowledgements of one partition, in a ShareAcknowledge or a ShareFetch. It is `ok` if they are confirmed. */
export interface ShareAcknowledgeValue extends SessionRequest, SharePartition {
  readonly f: "share-acknowledge";
  /** Ascending by offset. */
  readonly acknowledgements: readonly { readonly offset: number; readonly type: AcknowledgeType }[];
  /** Set on success: records before this offset may have been deleted by then. Default 0. */
  deletedOffset?: number;
}

/** A confirmed reset of an empty group. No member runs between its first attempt and this operation. */
export interface ShareResetValue {
  readonly f: "share-reset";
  readonly group: string;
  /** By partition; null if the state was deleted, so that `share.auto.offset.reset` applies again. */
  readonly startOffsets: readonly number[] | null;
}

export type ShareValue = ShareFetchValue | ShareAcknowledgeValue | ShareResetValue;

/** Formats the value of a share operation. */
export function describeShare(value: ShareValue): string {
  if (value.f === "share-reset") return `reset ${value.group} to ${value.startOffsets?.join() ?? "no state"}`;
  const where = `in session ${value.session} at node ${value.node}`;
  if (value.f === "share-acknowledge") {
    const list = value.acknowledgements.map(({ offset, type }) => `${type} ${offset}`);
    return `acknowledge ${value.topic}-${value.partition} ${where}: ${list.join(", ")}`;
  }
  const acquired = (value.acquired ?? []).map(({ topic, partition, ranges, leaderEpoch }) => {
    const list = ranges.map((range) => `${range.firstOffset}–${range.lastOffset} #${range.deliveryCount}`);
    return `${topic}-${partition} in epoch ${leaderEpoch ?? "?"} ${list.join(", ")}`;
  });
  return `share fetch ${where}: ${acquired.join("; ") || "nothing"}`;
}
