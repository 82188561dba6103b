import { array, bool, int16, int32, int64, string, struct } from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

const queueState = {
  /** -1 without a group that the client may describe. */
  acquiredRecords: int64({ default: -1 }),
  /** Null unless this is a schedule topic. */
  scheduler: struct({
    nullable: true,
    default: null,
    of: {
      isLoaded: bool(),
      delayedCount: int64(),
      schedules: array({
        of: {
          id: string(),
          cron: string({ nullable: true }),
          timezone: string({ nullable: true }),
          everyMs: int64({ default: -1 }),
          nextAtMs: int64(),
        },
      }),
      hasMoreSchedules: bool(),
      /** How long the earliest job that has not reached the target has been due. */
      lateMs: int64({ tag: 0 }),
    },
  }),
} as const;

/** Returns the state of a job queue that only the leaders of its partitions know. */
export const describeQueue = defineOperation({
  key: 20_001,
  name: "DescribeQueue",
  versions: "0",
  request: {
    topics: array({ of: { name: string(), partitions: array({ of: { partitionIndex: int32() } }) } }),
    /** The group whose acquired records are counted. */
    shareGroupId: string({ nullable: true, default: null }),
    /** Requests the schedules whose ids follow this one, for the first schedule topic of the request. */
    schedulesAfter: string({ nullable: true, default: null }),
  },
  response: {
    throttleTimeMs: int32(),
    topics: array({
      of: {
        name: string(),
        partitions: array({
          of: {
            partitionIndex: int32(),
            errorCode: int16(),
            logStartOffset: int64({ default: -1 }),
            /** Null after an error. */
            state: struct({ nullable: true, default: null, of: queueState }),
            /** Whether retention stops at unfinished jobs. */
            isQueue: bool({ tag: 0 }),
            /** Whether the group could skip or discard jobs, because it is not one of the queue's groups. */
            isUndeclaredGroup: bool({ tag: 1 }),
          },
        }),
      },
    }),
  },
});
