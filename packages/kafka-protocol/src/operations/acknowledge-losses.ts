import { array, bool, int16, int32, int64, string, uuid } from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

/** Identifies the unacknowledged losses of a partition by the leader epoch that began with the last of them. */
const lossId = { topicId: uuid(), partition: int32(), leaderEpoch: int32() } as const;
const loss = { ...lossId, topic: string(), firstOffset: int64() } as const;

/** Acknowledges possible losses of records, and lists those that remain. An empty request therefore lists them all. */
export const acknowledgeLosses = defineOperation({
  key: 20_007,
  name: "AcknowledgeLosses",
  versions: "0",
  request: {
    timeoutMs: int32({ default: 60_000 }),
    losses: array({ of: lossId }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    /** What this request has acknowledged. It omits a partition that has had another loss, or has none left. */
    acknowledged: array({ of: loss }),
    remaining: array({ of: loss }),
    /** Always false. It remains for the encoding. */
    finalizesUpgrade: bool(),
  },
});
