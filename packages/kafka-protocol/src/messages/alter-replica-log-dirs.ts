import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, int16, int32, string } from "../schema/field.ts";

/** Moves replicas between the log directories of a broker (KIP-113). */
export const alterReplicaLogDirs = defineApi({
  key: 34,
  name: "AlterReplicaLogDirs",
  versions: "1-2",
  flexible: "2+",
  request: {
    dirs: array({
      of: {
        path: string(),
        topics: array({
          of: {
            name: string(),
            partitions: array({ of: int32() }),
          },
        }),
      },
    }),
  },
  response: {
    throttleTimeMs: int32(),
    results: array({
      of: {
        topicName: string(),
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

export type AlterReplicaLogDirsRequest = RequestOf<typeof alterReplicaLogDirs>;
export type AlterReplicaLogDirsRequestInput = RequestInputOf<typeof alterReplicaLogDirs>;
export type AlterReplicaLogDirsResponse = ResponseOf<typeof alterReplicaLogDirs>;
export type AlterReplicaLogDirsResponseInput = ResponseInputOf<typeof alterReplicaLogDirs>;
