import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, bool, int16, int32, string, struct, uuid } from "../schema/field.ts";

/** Describes the members and assignments of share groups. */
export const shareGroupDescribe = defineApi({
  key: 77,
  name: "ShareGroupDescribe",
  versions: "1",
  flexible: "0+",
  request: {
    groupIds: array({ of: string() }),
    includeAuthorizedOperations: bool(),
  },
  response: {
    throttleTimeMs: int32(),
    groups: array({
      of: {
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
        groupId: string(),
        groupState: string(),
        groupEpoch: int32(),
        assignmentEpoch: int32(),
        assignorName: string(),
        members: array({
          of: {
            memberId: string(),
            rackId: string({ nullable: true, default: null }),
            memberEpoch: int32(),
            clientId: string(),
            clientHost: string(),
            subscribedTopicNames: array({ of: string() }),
            assignment: struct({
              of: {
                topicPartitions: array({
                  of: {
                    topicId: uuid(),
                    topicName: string(),
                    partitions: array({ of: int32() }),
                  },
                }),
              },
            }),
          },
        }),
        authorizedOperations: int32({ default: -2147483648 }),
      },
    }),
  },
});

export type ShareGroupDescribeRequest = RequestOf<typeof shareGroupDescribe>;
export type ShareGroupDescribeRequestInput = RequestInputOf<typeof shareGroupDescribe>;
export type ShareGroupDescribeResponse = ResponseOf<typeof shareGroupDescribe>;
export type ShareGroupDescribeResponseInput = ResponseInputOf<typeof shareGroupDescribe>;
