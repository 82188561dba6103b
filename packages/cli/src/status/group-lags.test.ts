import { type Cluster, OFFSETS_TOPIC, type ReplicatedPartition } from "@chronik/client";
import { expect, test } from "vitest";
import { readGroupLags } from "./group-lags.ts";

test("names the topic whose offline partition hides the lag", async () => {
  const offline = { topic: OFFSETS_TOPIC, partition: 0, leader: null } as ReplicatedPartition;
  expect(await readGroupLags({} as Cluster, [1], [offline])).toEqual({
    groups: null,
    groupsError: "a partition of __consumer_offsets has no leader",
  });
});
