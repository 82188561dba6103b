import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, int16, int32, int64, string, uuid } from "../schema/field.ts";

/** Returns the start offset and lag of a share group's partitions. */
export const describeShareGroupOffsets = defineApi({
  key: 90,
  name: "DescribeShareGroupOffsets",
  versions: "0-1",
  flexible: "0+",
  request: {
    groups: array({
      of: {
        groupId: string(),
        topics: array({
          nullable: true,
          of: {
            topicName: string(),
            partitions: array({ of: int32() }),
          },
        }),
      },
    }),
  },
  response: {
    throttleTimeMs: int32(),
    groups: array({
      of: {
        groupId: string(),
        topics: array({
          of: {
            topicName: string(),
            topicId: uuid(),
            partitions: array({
              of: {
                partitionIndex: int32(),
                startOffset: int64(),
                leaderEpoch: int32(),
                lag: int64({ versions: "1+", default: -1, ignorable: true }),
                errorCode: int16(),
                errorMessage: string({ nullable: true, default: null }),
              },
            }),
          },
        }),
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
      },
    }),
  },
});

export type DescribeShareGroupOffsetsRequest = RequestOf<typeof describeShareGroupOffsets>;
export type DescribeShareGroupOffsetsRequestInput = RequestInputOf<typeof describeShareGroupOffsets>;
export type DescribeShareGroupOffsetsResponse = ResponseOf<typeof describeShareGroupOffsets>;
export type DescribeShareGroupOffsetsResponseInput = ResponseInputOf<typeof describeShareGroupOffsets>;
