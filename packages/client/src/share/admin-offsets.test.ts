import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { readLags } from "../groups/group-lag.ts";
import { LATEST } from "../topics/offsets.ts";
import { keyOf } from "../topics/partitions.ts";
import { readShareOffsets } from "./admin-offsets.ts";

function offsetsFrom(...results: object[]) {
  const partitions = results.map((result, partitionIndex) => ({ partitionIndex, errorCode: 0, ...result }));
  return readShareOffsets(
    {
      request: async () => ({ groups: [{ errorCode: 0, topics: [{ topicName: "jobs", partitions }] }] }) as never,
      check: (_api, { errorCode }) => {
        if (errorCode !== errorCodes.NONE) throw new Error(`error ${errorCode}`);
      },
    },
    "workers",
  );
}

it("takes the lag from the coordinator, and reports none without a start offset or a leader", async () => {
  const committed = await offsetsFrom(
    { startOffset: 2, lag: 3 },
    // Version 0 has no lag.
    { startOffset: 2, lag: -1 },
    { startOffset: -1, lag: -1 },
    { startOffset: 0, lag: -1, errorCode: errorCodes.LEADER_NOT_AVAILABLE },
  );
  const existing = [0, 1, 2, 3, 4].map((partition) => ({ topic: "jobs", partition }));
  const groups = (["share", "consumer"] as const).map((type) => {
    return { type, committed: type === "share" ? committed : [], members: [{ topics: ["jobs"] }] };
  });
  const lags = await readLags(
    groups,
    existing,
    async (wanted, timestamp) => {
      return new Map(wanted.map((each) => [keyOf(each), timestamp === LATEST ? 10 : 0]));
    },
    async () => new Map(),
  );
  expect(lags.map((own) => own.map(({ lag }) => lag))).toEqual([[3, 8, null, null, null], Array(5).fill(10)]);
});

it("does not mistake an unavailable share coordinator for a missing start offset", async () => {
  const errorCode = errorCodes.COORDINATOR_NOT_AVAILABLE;
  await expect(offsetsFrom({ startOffset: -1, errorCode })).rejects.toThrow(`error ${errorCode}`);
});
