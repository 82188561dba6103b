import { array, bool, int16, int32, int64, string, struct } from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

const healthReport = {
  metadataIndex: int64(),
  voters: array({ of: int32() }),
  toleratedFailures: int32(),
  findings: array({
    of: {
      kind: string(),
      isProblem: bool(),
      isLocal: bool(),
      topic: string({ nullable: true }),
      message: string(),
      advice: string(),
      commands: array({ of: { args: array({ of: string() }) } }),
    },
  }),
  backup: struct({
    tag: 0,
    nullable: true,
    default: null,
    of: { location: string(), ageMs: int64(), ageMsMax: int64() },
  }),
} as const;

/** Returns one node's health report, for `chronik status` and the console. */
export const describeHealth = defineOperation({
  key: 20_000,
  name: "DescribeHealth",
  versions: "0",
  request: {},
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    /** Null after an error. */
    health: struct({ nullable: true, default: null, of: healthReport }),
  },
});
