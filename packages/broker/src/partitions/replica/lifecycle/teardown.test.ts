import { errorCodes } from "@chronik/kafka-protocol";
import { Wal } from "@chronik/wal";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { FIRST_PARTITION, type TestCluster, TOPIC_ID } from "../../../metadata/testing/cluster.ts";
import { ReplicasRig } from "../testing/replicas-rig.ts";
import type { TeardownReason } from "./teardown.ts";

const { KAFKA_STORAGE_ERROR, NOT_LEADER_OR_FOLLOWER } = errorCodes;
const KEY = { topicId: TOPIC_ID, partition: 0 };

function deleteTopic(cluster: TestCluster): void {
  cluster.do({ kind: "deleteTopic", topicId: TOPIC_ID });
}

/** Elects node 3, whose log is empty. */
function electUncleanly(cluster: TestCluster): void {
  cluster.changeIsr(1, 2);
  cluster.fence(1);
  cluster.fence(2);
  cluster.do({ kind: "electLeaders", partitions: FIRST_PARTITION, unclean: true });
  const replicas = [{ ...KEY, leaderEpoch: cluster.partition().leaderEpoch, lastEpoch: -1, endOffset: 0 }];
  cluster.do({ kind: "offerReplicas", nodeId: 3, nodeEpoch: cluster.node(3).nodeEpoch, replicas });
}

function failLog(rig: ReplicasRig): void {
  rig.partition.fail(new Error("EIO"));
  rig.scheduler.drain();
}

function refill(rig: ReplicasRig): void {
  rig.connect(2);
  failLog(rig);
  rig.commit();
}

interface Case {
  readonly reason: TeardownReason;
  readonly cause: (rig: ReplicasRig) => void;
  /** The `Partition` that the manager has afterward. */
  readonly registered: "none" | "same" | "new";
  /** The end offset of a log that had three records; undefined if the log no longer exists. */
  readonly logEndOffset: number | undefined;
  readonly waiterError: number;
}

const CASES: readonly Case[] = [
  {
    reason: "topicDeleted",
    cause: (rig) => rig.change(deleteTopic),
    registered: "none",
    logEndOffset: undefined,
    waiterError: NOT_LEADER_OR_FOLLOWER,
  },
  {
    reason: "movedAway",
    cause: (rig) => rig.change((cluster) => cluster.reassign(2, 3)),
    registered: "none",
    logEndOffset: undefined,
    waiterError: NOT_LEADER_OR_FOLLOWER,
  },
  { reason: "logFailed", cause: failLog, registered: "same", logEndOffset: 3, waiterError: KAFKA_STORAGE_ERROR },
  { reason: "refill", cause: refill, registered: "new", logEndOffset: 0, waiterError: KAFKA_STORAGE_ERROR },
  {
    reason: "uncleanElection",
    cause: (rig) => rig.change(electUncleanly),
    registered: "new",
    logEndOffset: 3,
    waiterError: NOT_LEADER_OR_FOLLOWER,
  },
  {
    reason: "shutdown",
    cause: (rig) => rig.replicas.stop(),
    registered: "same",
    logEndOffset: 3,
    waiterError: NOT_LEADER_OR_FOLLOWER,
  },
];

describe.each(CASES)("a teardown for $reason", ({ reason, cause, registered, logEndOffset, waiterError }) => {
  it("ends a leadership for waiters, followers and listeners", () => {
    const rig = new ReplicasRig(1, 2, 3);
    const { partition } = rig;
    rig.append(3);
    const emptyLog = { lastEpoch: -1, logEndOffset: 0, durableEndOffset: 0 };
    rig.replicas.onMessage(2, { kind: "subscribe", ...KEY, session: 1, leaderEpoch: 0, ...emptyLog });
    rig.scheduler.drain();
    const waiter = vi.fn();
    partition.whenCommitted(0, waiter);
    cause(rig);
    rig.scheduler.drain();
    expect(partition.leadingEpoch).toBeUndefined();
    expect(waiter.mock.calls).toEqual([[waiterError]]);
    expect(rig.sent).toContainEqual(expect.objectContaining({ kind: "refused", reason: "notLeader" }));
    expect(rig.leaderships).toEqual(reason === "shutdown" ? ["leads in 0"] : ["leads in 0", "resigned"]);
  });

  it("unsubscribes a follower and wakes its fetches, without notifying listeners", () => {
    const rig = new ReplicasRig(2, 1, 3);
    const wake = vi.fn();
    rig.partition.addFetchWaiter({ isOver: false, wake });
    cause(rig);
    rig.scheduler.drain();
    expect(rig.sent.filter(({ kind }) => kind === "unsubscribe")).toHaveLength(1);
    expect(wake).toHaveBeenCalled();
    expect(rig.leaderships).toEqual([]);
  });

  it("keeps, replaces or removes the partition and its log", () => {
    const rig = new ReplicasRig(1, 2, 3);
    const before = rig.partition;
    rig.append(3);
    cause(rig);
    const left = rig.replicas.all().map((partition) => (partition === before ? "same" : "new"));
    expect(left[0] ?? "none").toBe(registered);
    expect(rig.wal.partition(KEY)?.logEndOffset).toBe(logEndOffset);
  });
});

it.each([
  { reason: "unknownTopic", isNewDirectory: true, calls: [1, 0] },
  { reason: "topicDeleted", isNewDirectory: false, calls: [0, 1] },
])("a teardown for $reason at startup disposes of a log without a partition", ({ isNewDirectory, calls }) => {
  const rig = new ReplicasRig(1);
  rig.append(3);
  deleteTopic(rig.metadata.cluster);
  const spies = [vi.spyOn(Wal.prototype, "setAside"), vi.spyOn(Wal.prototype, "deletePartition")];
  onTestFinished(() => void vi.restoreAllMocks());
  rig.restart({ isNewDirectory });
  expect(spies.map(({ mock }) => mock.calls.length)).toEqual(calls);
  expect(rig.wal.partition(KEY)).toBeUndefined();
});

it("a refill retains the old log", () => {
  const rig = new ReplicasRig(1, 2, 3);
  rig.append(3);
  refill(rig);
  expect(rig.log.retained?.copies.map(({ manifest }) => manifest.logEndOffset)).toEqual([3]);
});

it("the failure of a removed leader does not end the leadership of its successor", () => {
  const rig = new ReplicasRig(1, 2);
  // All in one event loop turn, so the manager handles the failure last.
  rig.partition.fail(new Error("EIO"));
  rig.metadata.change((cluster) => cluster.reassign(2));
  rig.metadata.change((cluster) => {
    cluster.reassign(1);
    cluster.changeIsr(2, 1);
  });
  rig.scheduler.drain();
  expect(rig.leaderships).toEqual(["leads in 0", "resigned", `leads in ${rig.partition.leadingEpoch}`]);
});

it.each([
  { role: "lead", nodes: [2, 1, 3] },
  { role: "follow", nodes: [2, 3, 1] },
])("an image that arrives after the shutdown does not make a replica $role again", ({ nodes }) => {
  const rig = new ReplicasRig(...nodes);
  rig.replicas.stop();
  rig.takeSubscriptions();
  rig.change((cluster) => cluster.fence(2));
  expect([rig.partition.leadingEpoch, rig.leaderships, rig.takeSubscriptions()]).toEqual([undefined, [], []]);
});
