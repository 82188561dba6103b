import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, int16, int32, int64, string, uuid } from "../schema/field.ts";

/**
 * Stores a group's offsets as part of a transaction. Version 5 adds the group to the transaction implicitly (KIP-890).
 * Version 6 has topic ids (KIP-1319).
 */
export const txnOffsetCommit = defineApi({
  key: 28,
  name: "TxnOffsetCommit",
  versions: "0-6",
  flexible: "3+",
  request: {
    transactionalId: string(),
    groupId: string(),
    producerId: int64(),
    producerEpoch: int16(),
    generationId: int32({ versions: "3+", default: -1 }),
    memberId: string({ versions: "3+" }),
    groupInstanceId: string({ versions: "3+", nullable: true, default: null }),
    topics: array({
      of: {
        name: string({ versions: "0-5", ignorable: true }),
        topicId: uuid({ versions: "6+", ignorable: true }),
        partitions: array({
          of: {
            partitionIndex: int32(),
            committedOffset: int64(),
            committedLeaderEpoch: int32({ versions: "2+", ignorable: true, default: -1 }),
            committedMetadata: string({ nullable: true }),
          },
        }),
      },
    }),
  },
  response: {
    throttleTimeMs: int32(),
    topics: array({
      of: {
        name: string({ versions: "0-5", ignorable: true }),
        topicId: uuid({ versions: "6+", ignorable: true }),
        partitions: array({
          of: {
            partitionIndex: int32(),
            errorCode: int16(),
          },
        }),
      },
    }),
  },
});

export type TxnOffsetCommitRequest = RequestOf<typeof txnOffsetCommit>;
export type TxnOffsetCommitRequestInput = RequestInputOf<typeof txnOffsetCommit>;
export type TxnOffsetCommitResponse = ResponseOf<typeof txnOffsetCommit>;
export type TxnOffsetCommitResponseInput = ResponseInputOf<typeof txnOffsetCommit>;
