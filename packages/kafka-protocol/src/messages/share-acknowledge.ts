import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, bool, int8, int16, int32, int64, string, struct, uuid } from "../schema/field.ts";
import { CHRONIK_TAG } from "./chronik-tag.ts";

/**
 * Acknowledges records that a share group member has acquired. `includeStartOffset` is Chronik's extension: the
 * response then has each partition's `startOffset` before the request. Acknowledgements of earlier offsets are ignored.
 */
export const shareAcknowledge = defineApi({
  key: 79,
  name: "ShareAcknowledge",
  versions: "1-2",
  flexible: "0+",
  request: {
    groupId: string({ nullable: true, default: null }),
    memberId: string({ nullable: true }),
    shareSessionEpoch: int32(),
    isRenewAck: bool({ versions: "2+" }),
    topics: array({
      of: {
        topicId: uuid(),
        partitions: array({
          of: {
            partitionIndex: int32(),
            acknowledgementBatches: array({
              of: {
                firstOffset: int64(),
                lastOffset: int64(),
                acknowledgeTypes: array({ of: int8() }),
              },
            }),
          },
        }),
      },
    }),
    includeStartOffset: bool({ versions: "2+", tag: CHRONIK_TAG, ignorable: true }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    acquisitionLockTimeoutMs: int32({ versions: "2+", ignorable: true }),
    responses: array({
      of: {
        topicId: uuid(),
        partitions: array({
          of: {
            partitionIndex: int32(),
            errorCode: int16(),
            errorMessage: string({ nullable: true, default: null }),
            currentLeader: struct({
              of: {
                leaderId: int32(),
                leaderEpoch: int32(),
              },
            }),
            startOffset: int64({ versions: "2+", tag: CHRONIK_TAG, ignorable: true, default: -1 }),
          },
        }),
      },
    }),
    nodeEndpoints: array({
      of: {
        nodeId: int32(),
        host: string(),
        port: int32(),
        rack: string({ nullable: true, default: null }),
      },
    }),
  },
});

export type ShareAcknowledgeRequest = RequestOf<typeof shareAcknowledge>;
export type ShareAcknowledgeRequestInput = RequestInputOf<typeof shareAcknowledge>;
export type ShareAcknowledgeResponse = ResponseOf<typeof shareAcknowledge>;
export type ShareAcknowledgeResponseInput = ResponseInputOf<typeof shareAcknowledge>;

/** The values of `acknowledgeTypes`. `gap` marks an acquired offset that has no record. */
export const acknowledgeTypes = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 } as const;
