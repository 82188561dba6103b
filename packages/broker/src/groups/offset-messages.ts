import type { TopicId } from "../metadata/index.ts";
import type { GenerationMember } from "./group-messages.ts";
import type { CommittedOffset } from "./group-metadata.ts";

/** Version-independent requests and results of OffsetCommit, TxnOffsetCommit, OffsetFetch and OffsetDelete. */

export interface CommitRequest extends GenerationMember {
  readonly groupId: string;
  /** Retention time requested by the client (OffsetCommit up to v4); -1 to use the broker's. */
  readonly retentionMs: number;
  /** The client supports GROUP_ID_NOT_FOUND. Otherwise an unknown group is reported as ILLEGAL_GENERATION. */
  readonly knowsGroupIdNotFound: boolean;
  readonly offsets: readonly OffsetToCommit[];
}

export interface TransactionalCommitRequest extends GenerationMember {
  readonly groupId: string;
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The `transaction.version` that the client uses. */
  readonly transactionVersion: number;
  /** As in {@link CommitRequest}. Default false. */
  readonly knowsGroupIdNotFound?: boolean;
  readonly offsets: readonly OffsetToCommit[];
}

export interface OffsetToCommit {
  readonly topic: string;
  /** The zero UUID if unknown. */
  readonly topicId: TopicId;
  readonly partition: number;
  readonly offset: number;
  /** -1 if the client did not send it. */
  readonly leaderEpoch: number;
  readonly metadata: string;
}

export interface FetchOffsetsRequest {
  readonly groupId: string;
  /** Null for all topics of the group. */
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[] | null;
  /** Wait for in-flight commits, and flag partitions with offsets in open transactions (KIP-447). */
  readonly requireStable: boolean;
  /** The requesting consumer protocol member, if the request names one. */
  readonly member?: { readonly memberId: string; readonly memberEpoch: number } | undefined;
}

export interface FetchOffsetsResult {
  readonly errorCode: number;
  readonly topics: readonly FetchedTopic[];
}

export interface FetchedTopic {
  readonly topic: string;
  /** In request order. */
  readonly partitions: readonly FetchedPartition[];
}

export interface FetchedPartition {
  readonly partition: number;
  /** Undefined if no offset is committed. */
  readonly committed: CommittedOffset | undefined;
  /** An open transaction holds an offset, and the request required stable ones. */
  readonly isUnstable: boolean;
}

export interface DeleteOffsetsRequest {
  readonly groupId: string;
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

export interface DeleteOffsetsResult {
  readonly errorCode: number;
  /** Error codes by topic and partition, in request order. Empty if the whole request failed. */
  readonly topics: readonly {
    readonly topic: string;
    readonly errors: readonly { partition: number; errorCode: number }[];
  }[];
}
