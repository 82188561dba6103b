import { nodeClock } from "@chronik/common";
import type { MetadataResponse } from "@chronik/kafka-protocol";
import { expect, it, onTestFinished, vi } from "vitest";
import { LeaderEpochs } from "./leader-epochs.ts";

/** Returns a function that merges a response at a time, and returns the resulting leader. */
function start() {
  const epochs = new LeaderEpochs();
  const clock = vi.spyOn(nodeClock, "monotonicMs");
  onTestFinished(() => clock.mockRestore());
  return (atMs: number, leaderId: number, leaderEpoch: number, topicId = "first") => {
    clock.mockReturnValue(atMs);
    const topics = [{ name: "t", topicId, partitions: [{ partitionIndex: 0, leaderId, leaderEpoch }] }];
    return epochs.merge({ topics } as unknown as MetadataResponse).merged.topics[0]!.partitions[0]!.leaderId;
  };
}

it("keeps the leader with the highest epoch for as long as some node confirms it", () => {
  const leader = start();
  expect([leader(0, 2, 5), leader(1000, 1, 4), leader(4000, 2, 5), leader(8000, 1, 4)]).toEqual([2, 2, 2, 2]);
});

it("accepts a lower epoch that persists, as after a restore of all nodes", () => {
  const leader = start();
  expect([leader(0, 2, 5), leader(1000, 1, 4), leader(6000, 1, 4)]).toEqual([2, 2, 1]);
});

it("starts again for a topic that was created again", () => {
  const leader = start();
  expect([leader(0, 2, 5), leader(1, 1, 0, "second")]).toEqual([2, 1]);
});
