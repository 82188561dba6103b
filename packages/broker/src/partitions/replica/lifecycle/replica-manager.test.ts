import { encodeBatch, errorCodes, stampBaseOffset, stampPartitionLeaderEpoch } from "@chronik/kafka-protocol";
import { WalError } from "@chronik/wal";
import { describe, expect, it } from "vitest";
import { TOPIC_ID } from "../../../metadata/testing/cluster.ts";
import { ReplicasRig } from "../testing/replicas-rig.ts";

const FAILED = { kind: "failReplicas", nodeId: 1, nodeEpoch: 1, failed: [{ topicId: TOPIC_ID, partitions: [0] }] };
const drops = ({ logger }: ReplicasRig) => logger.lines.filter((line) => line.includes("rebuilding the failed log"));

it("a leader commits its earlier follower appends once they are durable, without further messages", () => {
  const rig = new ReplicasRig(2, 1);
  const [{ session } = { session: -1 }] = rig.sent.filter((message) => message.kind === "subscribe");
  const payload = encodeBatch({ records: [{ timestamp: 1, key: null, value: new Uint8Array(1) }] });
  stampBaseOffset(payload, 0, 0);
  stampPartitionLeaderEpoch(payload, 0, 0);
  const batches = { kind: "batches", topicId: TOPIC_ID, partition: 0, leaderEpoch: 0, session } as const;
  rig.replicas.onMessage(2, { ...batches, baseOffset: 0, highWatermark: 0, logStartOffset: 0, payload });
  rig.metadata.change((cluster) => cluster.fence(2));
  expect([rig.partition.leadingEpoch, rig.log.durableEndOffset, rig.partition.highWatermark]).toEqual([1, 0, 0]);
  rig.scheduler.drain();
  expect([rig.log.durableEndOffset, rig.partition.highWatermark]).toEqual([1, 1]);
});

describe("a leader whose log fails", () => {
  it("stops serving, reports the failure, and follows the next leader with an empty log", () => {
    const rig = new ReplicasRig(1, 2, 3);
    rig.connect(2);
    expect(rig.append(3)).toEqual([0, 0, 0]);
    const lift = rig.plant();
    rig.append();
    expect(rig.here).toEqual(["offline", 4, undefined]);
    expect(rig.leaderships).toEqual(["leads in 0", "resigned"]);
    expect(rig.append()).toEqual([errorCodes.KAFKA_STORAGE_ERROR]);
    expect(rig.metadata.proposed).toEqual([FAILED]);
    expect(drops(rig)).toEqual([]);
    lift();
    rig.commit();
    expect(rig.metadata.cluster.state).toBe("2@1 [2,3] failed 1");
    expect(rig.here).toEqual(["online", 0, undefined]);
    expect([rig.partition.fault, rig.partition.highWatermark]).toEqual([null, 0]);
    expect(rig.takeSubscriptions()).toEqual([{ leaderEpoch: 1, logEndOffset: 0 }]);
    rig.change((cluster) => cluster.changeIsr(1, 2, 3));
    expect(rig.metadata.cluster.state).toBe("2@1 [1,2,3]");
    expect([rig.metadata.proposed, drops(rig).length]).toEqual([[], 1]);
  });

  it("lets no follower reconcile with it, before or after the failure is recorded", () => {
    const rig = new ReplicasRig(1, 2, 3);
    rig.append(3);
    rig.breakLog();
    const subscribe = { kind: "subscribe", topicId: TOPIC_ID, partition: 0, session: 1, lastEpoch: 0 } as const;
    const ends = { logEndOffset: 3, durableEndOffset: 3 };
    rig.replicas.onMessage(2, { ...subscribe, ...ends, leaderEpoch: 0 });
    rig.scheduler.drain();
    expect(rig.sent).toEqual([expect.objectContaining({ kind: "refused", reason: "logError" })]);
  });

  it("logs a transient read error and continues", () => {
    const rig = new ReplicasRig(1, 2, 3);
    rig.append(3);
    rig.restart();
    const epoch = rig.metadata.cluster.partition().leaderEpoch;
    const subscribe = {
      kind: "subscribe",
      topicId: TOPIC_ID,
      partition: 0,
      lastEpoch: -1,
      leaderEpoch: epoch,
    } as const;
    const lift = rig.disk.plant({ on: "read", path: "/orders-0/", code: "EMFILE" });
    rig.replicas.onMessage(2, { ...subscribe, session: 1, logEndOffset: 0, durableEndOffset: 0 });
    rig.scheduler.drain();
    expect(rig.sent).toEqual([expect.objectContaining({ kind: "refused", reason: "logError" })]);
    expect(rig.logger.lines).toContain("warn cannot read a log for its followers; they will retry");
    lift();
    rig.replicas.onMessage(2, { ...subscribe, session: 2, logEndOffset: 0, durableEndOffset: 0 });
    rig.scheduler.drain();
    expect(rig.sent.at(-1)).toMatchObject({ kind: "batches", session: 2, baseOffset: 0 });
    expect([rig.here, rig.metadata.proposed]).toEqual([["online", 3, epoch], []]);
  });

  it("keeps it if no other replica is in sync, logs advice, and leads again after a successful restart", () => {
    const rig = new ReplicasRig(1, 2);
    rig.change((cluster) => cluster.changeIsr(1));
    rig.append(3);
    rig.breakLog();
    rig.commit();
    expect(rig.metadata.cluster.state).toBe("-1@1 [1] failed 1");
    rig.change((cluster) => cluster.fence(2));
    rig.change((cluster) => cluster.unfence(2));
    rig.scheduler.advance(120_000);
    expect(rig.here).toEqual(["offline", 4, undefined]);
    const logged = rig.logger.lines.filter((line) => line.includes("partition offline"));
    expect(logged).toEqual([expect.stringContaining("restart this node once its disk is healthy")]);
    rig.restart();
    expect(rig.metadata.cluster.state).toBe("1@2 [1]");
    expect(rig.here).toEqual(["online", 4, 2]);
  });

  it("suggests a log repair if the only copy is corrupt", () => {
    const rig = new ReplicasRig(1);
    rig.append(3);
    rig.restart();
    rig.disk.rot("/data/orders-0/00000000000000000000.log", 100);
    rig.restart();
    expect(rig.log.state).toBe("quarantined");
    rig.commit();
    const logged = rig.logger.lines.filter((line) => line.includes("chronik log repair"));
    expect(logged).toHaveLength(1);
    expect(rig.metadata.cluster.state).toMatch(/^-1.*failed 1$/);
  });
});

describe("a follower whose log fails", () => {
  it("rebuilds it once the failure is recorded and a leader is connected", () => {
    const rig = new ReplicasRig(2, 1);
    rig.breakLog();
    rig.takeSubscriptions();
    rig.change((cluster) => cluster.changeIsr(2));
    expect([rig.log.state, rig.metadata.proposed]).toEqual(["offline", [FAILED]]);
    rig.change((cluster) => cluster.fence(2));
    rig.commit();
    expect(rig.metadata.cluster.state).toBe("-1@1 [2] failed 1");
    expect(rig.log.state).toBe("offline");
    rig.change((cluster) => cluster.unfence(2));
    expect([rig.metadata.cluster.state, rig.log.state]).toEqual(["2@2 [2] failed 1", "offline"]);
    rig.connect(2);
    rig.scheduler.drain();
    expect(rig.here).toEqual(["online", 0, undefined]);
    expect(rig.takeSubscriptions()).toEqual([{ leaderEpoch: 2, logEndOffset: 0 }]);
  });

  it("reports each failure before rebuilding again, and backs off from the second on", () => {
    const rig = new ReplicasRig(2, 1);
    rig.connect(2);
    for (const [times, delayMs] of [0, 1000, 2000, 4000].entries()) {
      rig.breakLog();
      expect([rig.log.state, rig.metadata.proposed]).toEqual(["offline", [FAILED]]);
      // From the second time on it is already marked, but for the previous log.
      rig.change((cluster) => cluster.fence(3));
      rig.scheduler.advance(60_000);
      expect(rig.log.state).toBe("offline");
      rig.commit();
      expect(rig.metadata.cluster.partition().leaderEpoch).toBe(times + 1);
      rig.scheduler.advance(delayMs - 1);
      expect(rig.log.state).toBe(delayMs === 0 ? "online" : "offline");
      rig.scheduler.advance(1);
      expect([rig.log.state, drops(rig).length]).toEqual(["online", times + 1]);
    }
    // The backoff resets once it has been in sync.
    rig.change((cluster) => cluster.changeIsr(2, 1));
    rig.breakLog();
    rig.commit();
    expect(rig.log.state).toBe("online");
  });

  it("retries a failed report unless another process has taken over", () => {
    const rig = new ReplicasRig(2, 1);
    rig.breakLog();
    rig.reject(errorCodes.THROTTLING_QUOTA_EXCEEDED);
    expect(rig.metadata.proposed).toEqual([]);
    rig.scheduler.advance(1000);
    expect(rig.metadata.proposed).toEqual([FAILED]);
    rig.reject(errorCodes.STALE_BROKER_EPOCH);
    rig.scheduler.advance(60_000);
    expect([rig.metadata.proposed, rig.log.state]).toEqual([[], "offline"]);
  });

  it("ignores transient errors, and does not report errors that stop the node", () => {
    const rig = new ReplicasRig(2, 1);
    for (const code of ["diskFull", "overloaded", "offsetOutOfRange"] as const) {
      rig.partition.fail(new WalError(code, "for the moment"));
      expect(rig.partition.fault).toBeNull();
    }
    rig.partition.fail(new WalError("journalFailed", "EIO"));
    rig.scheduler.drain();
    expect(rig.partition.fault).toMatchObject({ code: "journalFailed" });
    expect(rig.metadata.proposed).toEqual([]);
  });

  it("reports nothing for a deleted topic", () => {
    const rig = new ReplicasRig(2, 1);
    rig.breakLog();
    rig.change((cluster) => cluster.do({ kind: "deleteTopic", topicId: TOPIC_ID }));
    rig.commit();
    expect(drops(rig)).toEqual([]);
    expect(rig.replicas.partition(TOPIC_ID, 0)).toBeUndefined();
  });
});

describe("the ISR change counters", () => {
  const counts = ({ stats }: ReplicasRig) => [stats.isrShrinks, stats.isrExpansions];

  it("increase on the leader, also when the controller fences a dead node", () => {
    const rig = new ReplicasRig(1, 2, 3);
    rig.change((cluster) => cluster.fence(3));
    expect([rig.metadata.cluster.state, counts(rig)]).toEqual(["1@0 [1,2]", [1, 0]]);
    rig.change((cluster) => cluster.changeIsr(1));
    expect(counts(rig)).toEqual([2, 0]);
    rig.change((cluster) => cluster.changeIsr(1, 2));
    expect(counts(rig)).toEqual([2, 1]);
    rig.restart();
    expect(counts(rig)).toEqual([2, 1]);
  });

  it("increase only on the next leader when the previous one dies", () => {
    const next = new ReplicasRig(2, 1, 3);
    next.change((cluster) => cluster.fence(2));
    expect([next.metadata.cluster.state, counts(next)]).toEqual(["1@1 [1,3]", [1, 0]]);
    const other = new ReplicasRig(2, 3, 1);
    other.change((cluster) => cluster.fence(2));
    expect([other.metadata.cluster.state, counts(other)]).toEqual(["3@1 [3,1]", [0, 0]]);
  });

  it("do not count a reassigned replica as a shrink", () => {
    const rig = new ReplicasRig(1, 2);
    rig.change((cluster) => cluster.reassign(1, 3));
    rig.change((cluster) => cluster.changeIsr(1, 2, 3));
    expect([rig.metadata.cluster.state, counts(rig)]).toEqual(["1@1 [1,3]", [0, 1]]);
  });
});

describe("a replica that is being removed", () => {
  it("serves until the reassignment completes, and then deletes its log", () => {
    const rig = new ReplicasRig(1, 2);
    rig.append(3);
    rig.change((cluster) => cluster.reassign(2, 3));
    expect(rig.here).toEqual(["online", 3, 0]);
    rig.change((cluster) => cluster.changeIsr(1, 2, 3));
    expect(rig.metadata.cluster.state).toBe("2@1 [2,3]");
    expect([rig.replicas.partition(TOPIC_ID, 0), [...rig.wal.partitions()]]).toEqual([undefined, []]);
    expect(rig.leaderships).toEqual(["leads in 0", "resigned"]);
  });

  it("deletes its log on restart if it was removed while the node was down", () => {
    const rig = new ReplicasRig(2, 1);
    rig.metadata.cluster.fence(1);
    rig.metadata.cluster.reassign(2);
    rig.restart();
    expect([rig.replicas.partition(TOPIC_ID, 0), [...rig.wal.partitions()]]).toEqual([undefined, []]);
    expect(rig.logger.lines).toContain("info removing the log of a partition that has moved to other nodes");
  });

  it("starts with an empty log if it is added again", () => {
    const rig = new ReplicasRig(1, 2);
    rig.append(3);
    rig.change((cluster) => cluster.reassign(2));
    rig.takeSubscriptions();
    rig.change((cluster) => cluster.reassign(1, 2));
    expect(rig.here).toEqual(["online", 0, undefined]);
    expect(rig.takeSubscriptions()).toEqual([{ leaderEpoch: 1, logEndOffset: 0 }]);
  });
});

describe("a log that cannot be recovered", () => {
  it("is never led, is listed in the registration, and is replaced once it can be retained", () => {
    const rig = new ReplicasRig(1, 2);
    rig.append(3);
    const lift = rig.plant();
    rig.restart();
    expect(rig.metadata.cluster.state).toBe("2@1 [2] failed 1");
    expect(rig.leaderships).toEqual(["leads in 0"]);
    rig.connect(2);
    rig.scheduler.drain();
    expect(drops(rig)).toHaveLength(1);
    // The same disk error keeps the log from being retained, so it stays in place.
    expect([rig.log.state, rig.metadata.proposed.length]).toEqual(["offline", 0]);
    lift();
    rig.scheduler.advance(1000);
    expect(rig.here).toEqual(["online", 0, undefined]);
  });

  it("is kept if the next restart recovers it", () => {
    const rig = new ReplicasRig(1, 2);
    rig.change((cluster) => cluster.changeIsr(1));
    rig.append(3);
    const lift = rig.plant();
    rig.restart();
    expect(rig.metadata.cluster.state).toBe("-1@1 [1] failed 1");
    expect([rig.log.state, rig.leaderships]).toEqual(["offline", ["leads in 0"]]);
    lift();
    rig.restart();
    expect(rig.metadata.cluster.state).toBe("1@2 [1]");
    expect(rig.here).toEqual(["online", 3, 2]);
  });
});
