import { array, bool, int16, int32, string } from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

/** Predicts the result of AlterPartitionReassignments without changing anything, for `--dry-run`. */
export const checkReassignments = defineOperation({
  key: 20_002,
  name: "CheckReassignments",
  versions: "0",
  request: {
    timeoutMs: int32({ default: 60_000 }),
    allowReplicationFactorChange: bool({ default: true }),
    topics: array({
      of: {
        name: string(),
        partitions: array({
          of: {
            partitionIndex: int32(),
            /** Null checks the cancellation of the partition's move. */
            replicas: array({ nullable: true, default: null, of: int32() }),
          },
        }),
      },
    }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    /** Empty if the cluster cannot predict the result. */
    responses: array({
      of: {
        name: string(),
        partitions: array({
          of: {
            partitionIndex: int32(),
            errorCode: int16(),
            errorMessage: string({ nullable: true, default: null }),
          },
        }),
      },
    }),
  },
});
