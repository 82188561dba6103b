import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, bool, int8, int16, int32, int64, records, string, struct, uuid } from "../schema/field.ts";
import { CHRONIK_TAG } from "./chronik-tag.ts";

/**
 * Acquires records for a share group member, and acknowledges earlier ones. `wereReleased` is Chronik's extension for
 * the `recordLimit` mode: some of the records are redelivered, and none of them may have crashed a consumer.
 */
export const shareFetch = defineApi({
  key: 78,
  name: "ShareFetch",
  versions: "1-2",
  flexible: "0+",
  request: {
    groupId: string({ nullable: true, default: null }),
    memberId: string({ nullable: true }),
    shareSessionEpoch: int32(),
    maxWaitMs: int32(),
    minBytes: int32(),
    maxBytes: int32({ default: 0x7fffffff }),
    maxRecords: int32(),
    batchSize: int32(),
    shareAcquireMode: int8({ versions: "2+", ignorable: true }),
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
    forgottenTopicsData: array({
      of: {
        topicId: uuid(),
        partitions: array({ of: int32() }),
      },
    }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    acquisitionLockTimeoutMs: int32(),
    responses: array({
      of: {
        topicId: uuid(),
        partitions: array({
          of: {
            partitionIndex: int32(),
            errorCode: int16(),
            errorMessage: string({ nullable: true, default: null }),
            acknowledgeErrorCode: int16(),
            acknowledgeErrorMessage: string({ nullable: true, default: null }),
            currentLeader: struct({
              of: {
                leaderId: int32(),
                leaderEpoch: int32(),
              },
            }),
            records: records(),
            acquiredRecords: array({
              of: {
                firstOffset: int64(),
                lastOffset: int64(),
                deliveryCount: int16(),
              },
            }),
            wereReleased: bool({ versions: "2+", tag: CHRONIK_TAG, ignorable: true }),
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

export type ShareFetchRequest = RequestOf<typeof shareFetch>;
export type ShareFetchRequestInput = RequestInputOf<typeof shareFetch>;
export type ShareFetchResponse = ResponseOf<typeof shareFetch>;
export type ShareFetchResponseInput = ResponseInputOf<typeof shareFetch>;

/** The values of `shareAcquireMode`. With `batchOptimized`, `maxRecords` may be exceeded to complete a record batch. */
export const shareAcquireModes = { batchOptimized: 0, recordLimit: 1 } as const;

/** The values of `shareSessionEpoch` that open and close a share session. */
export const shareSessionEpochs = { open: 0, close: -1 } as const;
