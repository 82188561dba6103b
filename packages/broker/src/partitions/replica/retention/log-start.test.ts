import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { ReplicasRig } from "../testing/replicas-rig.ts";

const TOPIC = { topicId: "00000000000000000000000000000001", partition: 0 };

/** Node 1 leads with three records, which the connected nodes 2 and 3 also have. */
function leading(options: { committed?: number } = {}) {
  const rig = new ReplicasRig(1, 2, 3);
  rig.append(3);
  const { leaderEpoch } = rig.metadata.cluster.partition();
  const committed = options.committed ?? 3;
  const follower = (node: number) => {
    rig.connect(node);
    const ends = { logEndOffset: 3, durableEndOffset: committed, lastEpoch: leaderEpoch };
    rig.replicas.onMessage(node, { kind: "subscribe", ...TOPIC, leaderEpoch, session: 1, ...ends });
  };
  const starts = (node: number, logStartOffset: number) => {
    const report = { durableEndOffset: committed, logStartOffset };
    rig.replicas.onMessage(node, { kind: "acknowledge", ...TOPIC, leaderEpoch, session: 1, ...report });
    rig.scheduler.drain();
  };
  for (const node of [2, 3]) follower(node);
  rig.scheduler.drain();
  const results: [error: number, lowWatermark: number][] = [];
  const deleteRecords = (offset: number, deadlineMs = Number.POSITIVE_INFINITY) => {
    const done = (error: number, lowWatermark: number) => results.push([error, lowWatermark]);
    rig.partition.logStart.deleteRecords({ offset, deadlineMs, done });
    rig.scheduler.drain();
  };
  return { rig, starts, results, deleteRecords };
}

describe("a leader that is asked to delete records", () => {
  it("deletes immediately, and responds once no live replica has the records", () => {
    const { rig, starts, results, deleteRecords } = leading();
    deleteRecords(2);
    expect([rig.log.logStartOffset, results]).toEqual([2, []]);
    expect(rig.sent.at(-1)).toMatchObject({ kind: "batches", logStartOffset: 2 });
    starts(2, 2);
    expect(results).toEqual([]);
    starts(3, 3);
    expect(results).toEqual([[errorCodes.NONE, 2]]);
  });

  it("does not wait for a node that is down", () => {
    const { rig, starts, results, deleteRecords } = leading();
    deleteRecords(1);
    starts(2, 1);
    rig.change((cluster) => cluster.fence(3));
    expect(results).toEqual([[errorCodes.NONE, 1]]);
  });

  it("waits for an offline ELR member, which would bring the records back as leader", () => {
    const { rig, starts, results, deleteRecords } = leading();
    deleteRecords(1);
    starts(2, 1);
    rig.change((cluster) => {
      cluster.fence(3);
      const topic = cluster.topic();
      const partitions = topic.partitions.map((partition) => ({ ...partition, elr: [3] }));
      cluster.image = { ...cluster.image, topics: cluster.image.topics.with(topic.topicId, { ...topic, partitions }) };
    });
    expect(results).toEqual([]);
  });

  it("responds immediately if the records are already deleted", () => {
    const { starts, results, deleteRecords } = leading();
    deleteRecords(2);
    for (const node of [2, 3]) starts(node, 2);
    deleteRecords(1);
    expect(results).toEqual([
      [errorCodes.NONE, 2],
      [errorCodes.NONE, 2],
    ]);
  });

  it("deletes nothing above the high watermark", () => {
    const { rig, results, deleteRecords } = leading({ committed: 1 });
    deleteRecords(2);
    expect([rig.log.logStartOffset, results]).toEqual([0, [[errorCodes.OFFSET_OUT_OF_RANGE, -1]]]);
  });

  it("responds on timeout or when its leadership ends", () => {
    const { rig, results, deleteRecords } = leading();
    deleteRecords(1, rig.scheduler.nowMs() + 100);
    rig.scheduler.advance(1000);
    expect(results).toEqual([[errorCodes.REQUEST_TIMED_OUT, -1]]);
    deleteRecords(2);
    rig.change((cluster) => cluster.fence(1));
    expect(results.at(-1)).toEqual([errorCodes.NOT_LEADER_OR_FOLLOWER, -1]);
    deleteRecords(3);
    expect(results.at(-1)).toEqual([errorCodes.NOT_LEADER_OR_FOLLOWER, -1]);
  });
});
