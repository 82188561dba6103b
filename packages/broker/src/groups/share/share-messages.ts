import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import type { Partitions, TopicPartitions } from "../consumer/owned-partitions.ts";
import type { ShareMemberMetadata } from "./stored-share-group.ts";

export interface ShareHeartbeatRequest extends Omit<ShareMemberMetadata, "topicNames"> {
  readonly groupId: string;
  readonly memberId: string;
  /** 0 joins the group, and -1 leaves it. */
  readonly memberEpoch: number;
  /** Null if unchanged, like `rackId`. */
  readonly topicNames: readonly string[] | null;
}

export type ShareGroupState = "Empty" | "Stable";

export interface ShareGroupDescription {
  readonly state: ShareGroupState;
  readonly epoch: number;
  readonly members: readonly DescribedShareMember[];
}

export interface DescribedShareMember extends ShareMemberMetadata {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly assignment: readonly TopicPartitions[];
}

/** A share group, for listings and metrics. */
export interface ShareGroupSummary {
  readonly groupId: string;
  readonly state: ShareGroupState;
  readonly memberCount: number;
  /** The partitions whose state is initialized. */
  readonly partitions: Partitions;
}

/** An error that applies to a whole group. */
export class GroupFailure {
  readonly errorCode: number;
  readonly errorMessage: string | null;

  constructor(errorCode: number, errorMessage: string | null = errorInfo(errorCode)?.message ?? null) {
    this.errorCode = errorCode;
    this.errorMessage = errorMessage;
  }
}

/** An id may be as long as a protocol string, so only a part of it fits in a message. */
const QUOTED_ID_LENGTH_MAX = 255;

/** Returns Kafka's message for a request that names a group of another type. */
export function wrongTypeMessage(groupId: string, expected: "share" | "consumer" | "classic"): string {
  return `Group ${groupId.slice(0, QUOTED_ID_LENGTH_MAX)} is not a ${expected} group.`;
}

export function groupNotFound(groupId: string): GroupFailure {
  return new GroupFailure(errorCodes.GROUP_ID_NOT_FOUND, `Group ${groupId.slice(0, QUOTED_ID_LENGTH_MAX)} not found.`);
}
