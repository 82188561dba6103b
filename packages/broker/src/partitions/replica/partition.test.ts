import { errorCodes } from "@chronik/kafka-protocol";
import { WalError } from "@chronik/wal";
import { describe, expect, it } from "vitest";
import { batch, config, fixture, image, key } from "./testing/partition-fixture.ts";

describe("Partition as leader", () => {
  it("does not raise the required ISR size while replicas are being added", () => {
    const reassignment = { adding: [2, 3], removing: [] };
    const { partition, log, results, append } = fixture(image({ isr: [1], reassignment }));
    append();
    log.sync();
    expect(results).toEqual([0]);
    partition.update(image({ isr: [1], partitionEpoch: 1 }));
    expect(append()).toEqual({ kind: "refused", error: errorCodes.NOT_ENOUGH_REPLICAS });
  });

  it("does not add a node that it does not yet know as a replica", () => {
    const { partition, proposals } = fixture(image({ replicas: [1, 2], isr: [1] }));
    partition.followerDurable(3, 0);
    expect(proposals).toEqual([]);
    partition.update(image({ isr: [1], partitionEpoch: 1 }));
    partition.followerDurable(3, 0);
    expect(proposals.map(({ change }) => change.isr)).toEqual([[1, 3]]);
  });

  it("completes acks=all only when the leader's disk and every ISR follower have the batch", () => {
    const { partition, log, results, append } = fixture();
    expect(append()).toEqual({ kind: "appended", baseOffset: 0, endOffset: 2 });
    partition.followerDurable(2, 2);
    partition.followerDurable(3, 2);
    expect([partition.highWatermark, results]).toEqual([0, []]);
    log.sync();
    expect([partition.highWatermark, results]).toEqual([2, [errorCodes.NONE]]);
  });

  it("does not wait for the disk if the log may acknowledge early, but still waits for followers", () => {
    const { partition, log, results, append } = fixture();
    log.acksEarly = true;
    append("leader");
    append();
    expect([partition.highWatermark, results]).toEqual([0, [errorCodes.NONE]]);
    partition.followerDurable(2, 4);
    partition.followerDurable(3, 4);
    expect([partition.highWatermark, results]).toEqual([4, [errorCodes.NONE, errorCodes.NONE]]);
    log.sync();
    expect(results).toHaveLength(2);
  });

  it("completes a leader-only append when the batch is durable locally", () => {
    const { partition, log, results, append } = fixture();
    append("leader");
    expect(results).toEqual([]);
    log.sync();
    expect([partition.highWatermark, results]).toEqual([0, [errorCodes.NONE]]);
  });

  it("never acknowledges a failed write, and goes offline", () => {
    const { partition, log, results, append, failures } = fixture();
    append();
    log.sync(new Error("EIO"));
    expect(results).toEqual([errorCodes.KAFKA_STORAGE_ERROR]);
    partition.followerDurable(2, 2);
    partition.followerDurable(3, 2);
    expect(partition.highWatermark).toBe(0);
    expect(partition.leadingEpoch).toBeUndefined();
    expect(append()).toEqual({ kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR });
    partition.update(image({ leaderEpoch: 6, partitionEpoch: 1 }));
    expect(partition.leadingEpoch).toBeUndefined();
    expect(failures).toEqual([
      expect.objectContaining({ replica: partition.replica, reported: false, error: new Error("EIO") }),
    ]);
  });

  it("rejects a batch that exceeds a journal file as a client error, and stays online", () => {
    const { log, append } = fixture();
    log.refusal = new WalError("appendTooLarge", "does not fit");
    expect(append()).toEqual({ kind: "refused", error: errorCodes.MESSAGE_TOO_LARGE });
    log.refusal = null;
    expect(append()).toMatchObject({ kind: "appended" });
  });

  it("returns a storage error while the disk is full, and resumes when there is free space", () => {
    const { log, results, append } = fixture();
    log.refusal = new WalError("diskFull", "disk full");
    expect(append()).toEqual({ kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR });
    log.refusal = null;
    expect(append()).toMatchObject({ kind: "appended", baseOffset: 0 });
    expect(results).toEqual([]);
  });

  it("does not add a follower while its disk is full", () => {
    const { partition, proposals, fullDisks } = fixture(image({ isr: [1] }));
    fullDisks.add(3);
    partition.followerDurable(3, 0);
    expect(proposals).toEqual([]);
    fullDisks.clear();
    partition.nodesChanged();
    expect(proposals.map(({ change }) => change.isr)).toEqual([[1, 3]]);
  });

  it("does not add a follower on its progress from before it unsubscribed", () => {
    const { partition, proposals, fullDisks } = fixture(image({ isr: [1] }));
    fullDisks.add(3);
    partition.followerDurable(3, 0);
    partition.followerUnsubscribed(3);
    fullDisks.clear();
    partition.nodesChanged();
    expect(proposals).toEqual([]);
  });

  it("with a full disk, hands over only to a follower that has its whole log", () => {
    const { partition, log, proposals, fullDisks, append } = fixture(image({ isr: [1] }));
    append("leader");
    log.sync();
    fullDisks.add(1);
    expect(append()).toEqual({ kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR });
    partition.followerDurable(2, 1);
    expect(proposals).toEqual([]);
    partition.followerDurable(2, 2);
    expect(proposals.map(({ change }) => change.isr)).toEqual([[1, 2]]);
  });

  it("rejects acks=all, but not a leader-only append, below min.insync.replicas before the append", () => {
    const { append } = fixture(image({ isr: [1] }));
    expect(append()).toEqual({ kind: "refused", error: errorCodes.NOT_ENOUGH_REPLICAS });
    expect(append("leader")).toMatchObject({ kind: "appended" });
  });

  it("fails pending appends and commits nothing when the ISR falls below min.insync.replicas (KIP-966)", () => {
    const { partition, log, results, append } = fixture();
    append();
    log.sync();
    partition.update(image({ isr: [1], partitionEpoch: 1 }));
    expect([partition.highWatermark, results]).toEqual([0, [errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND]]);
    partition.followerDurable(2, 2);
    partition.update(image({ isr: [1, 2], partitionEpoch: 2 }));
    expect(partition.highWatermark).toBe(2);
  });

  it("applies a new min.insync.replicas immediately to waiting and uncommitted appends", () => {
    const { partition, log, results, append } = fixture(image({ isr: [1, 2] }));
    append();
    log.sync();
    partition.configure({ ...config, minInsyncReplicas: 3 });
    expect(results).toEqual([errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND]);
    expect(append()).toEqual({ kind: "refused", error: errorCodes.NOT_ENOUGH_REPLICAS });
    partition.followerDurable(2, 2);
    expect(partition.highWatermark).toBe(0);
    partition.configure(config);
    expect(partition.highWatermark).toBe(2);
  });

  it("caps min.insync.replicas at the replica count", () => {
    const { partition, log, results, append } = fixture(image({ replicas: [1], isr: [1] }));
    append();
    log.sync();
    expect([partition.highWatermark, results]).toEqual([2, [errorCodes.NONE]]);
  });

  it("fails all waiters when it loses leadership, even to itself in a later epoch", () => {
    for (const next of [
      image({ leader: 2, leaderEpoch: 6, partitionEpoch: 1 }),
      image({ leaderEpoch: 6, partitionEpoch: 1 }),
    ]) {
      const { partition, results, append } = fixture();
      append();
      partition.update(next);
      expect(results).toEqual([errorCodes.NOT_LEADER_OR_FOLLOWER]);
    }
  });

  it("forgets follower progress from an earlier epoch", () => {
    const { partition, log, append } = fixture();
    append("leader");
    log.sync();
    partition.followerDurable(2, 2);
    partition.update(image({ leaderEpoch: 6, partitionEpoch: 1 }));
    partition.followerDurable(3, 2);
    expect(partition.highWatermark).toBe(0);
    partition.followerDurable(2, 2);
    expect(partition.highWatermark).toBe(2);
  });

  it("times out if the ISR is too slow, and keeps the batch", () => {
    const { partition, log, clock, results, append } = fixture();
    append();
    log.sync();
    clock.nowMs = 100;
    partition.tick(clock.nowMs);
    expect([results, partition.replica.logEndOffset]).toEqual([[errorCodes.REQUEST_TIMED_OUT], 2]);
  });

  it("responds to a duplicate batch with its original offset, once it is committed", () => {
    const { partition, log, results, append } = fixture();
    const sent = { producerId: 9, producerEpoch: 0, baseSequence: 0 };
    append("all", batch(sent));
    expect(append("all", batch(sent))).toEqual({ kind: "duplicate", baseOffset: 0, endOffset: 2 });
    expect(results).toEqual([]);
    log.sync();
    partition.followerDurable(2, 2);
    partition.followerDurable(3, 2);
    expect([results, partition.replica.logEndOffset]).toEqual([[errorCodes.NONE, errorCodes.NONE], 2]);
    append("all", batch(sent));
    append("leader", batch(sent));
    expect([results.length, partition.replica.logEndOffset]).toEqual([4, 2]);
  });

  it("adds a follower that has all committed records and all earlier epochs", () => {
    const { partition, log, proposals, append } = fixture(image({ isr: [1, 2] }));
    append();
    log.sync();
    partition.followerDurable(2, 2);
    expect(partition.highWatermark).toBe(2);
    partition.followerDurable(3, 1);
    expect(proposals).toEqual([]);
    partition.followerDurable(3, 2);
    expect(proposals.map(({ change }) => change)).toEqual([{ key, leaderEpoch: 5, partitionEpoch: 0, isr: [1, 2, 3] }]);
  });

  it("does not add a follower that still has deleted records", () => {
    const { partition, log, proposals, append } = fixture(image({ isr: [1, 2] }));
    append();
    log.sync();
    partition.followerDurable(2, 2);
    partition.logStart.deleteRecords({ offset: 1, deadlineMs: Number.POSITIVE_INFINITY, done: () => {} });
    partition.followerDurable(3, 2);
    expect(proposals).toEqual([]);
    partition.logStart.followerStart(3, 1);
    expect(proposals.map(({ change }) => change.isr)).toEqual([[1, 2, 3]]);
  });

  it("counts a joining follower from the proposal until a rejection", () => {
    const { partition, log, proposals, append } = fixture(image({ isr: [1, 2] }));
    partition.followerDurable(3, 0);
    append();
    log.sync();
    partition.followerDurable(2, 2);
    expect(partition.highWatermark).toBe(0);
    proposals[0]!.respond({ error: errorCodes.INELIGIBLE_REPLICA, message: "restarted since" });
    expect(partition.highWatermark).toBe(2);
  });

  it("uses the maximal ISR and proposes nothing else until a change is decided", () => {
    const { partition, log, clock, proposals, append } = fixture();
    partition.followerDurable(2, 0);
    append();
    log.sync();
    partition.followerDurable(2, 2);
    for (clock.nowMs = 1500; clock.nowMs < 60_000; clock.nowMs += 1500) partition.tick(clock.nowMs);
    expect(proposals.map(({ change }) => change.isr)).toEqual([[1, 2]]);
    expect(partition.highWatermark).toBe(0);
    partition.update(image({ isr: [1, 2], partitionEpoch: 1 }));
    expect(partition.highWatermark).toBe(2);
  });

  it("reports when the whole log is committed, as long as it leads in that epoch", () => {
    const { partition, log, results, append } = fixture();
    append("leader");
    const committed: number[] = [];
    partition.whenCommitted(4, (error) => committed.push(error));
    partition.whenCommitted(5, (error) => committed.push(error));
    log.sync();
    partition.followerDurable(2, 2);
    expect(committed).toEqual([errorCodes.NOT_LEADER_OR_FOLLOWER]);
    partition.followerDurable(3, 2);
    expect(committed).toEqual([errorCodes.NOT_LEADER_OR_FOLLOWER, errorCodes.NONE]);
    expect(results).toEqual([errorCodes.NONE]);
  });
});

describe("Partition as follower", () => {
  it("rejects appends and adopts the leader's high watermark, capped at its log end", () => {
    const { partition, log, append } = fixture(image({ leader: 2 }));
    expect(append()).toEqual({ kind: "refused", error: errorCodes.NOT_LEADER_OR_FOLLOWER });
    const sent = batch().bytes;
    partition.replica.appendAsFollower(sent, () => {});
    log.sync();
    partition.leaderProgress({ highWatermark: 50, logStartOffset: 0 });
    expect(partition.highWatermark).toBe(2);
  });

  it("deletes what its leader has deleted, never beyond what it knows to be committed", () => {
    const { partition, log } = fixture(image({ leader: 2 }));
    partition.replica.appendAsFollower(batch().bytes, () => {});
    log.sync();
    partition.leaderProgress({ highWatermark: 1, logStartOffset: 2 });
    expect(log.logStartOffset).toBe(1);
    partition.leaderProgress({ highWatermark: 2, logStartOffset: 0 });
    expect([partition.highWatermark, log.logStartOffset]).toEqual([2, 1]);
  });

  it("keeps its high watermark when it becomes leader, and does not let it fall", () => {
    const { partition, log } = fixture(image({ leader: 2 }));
    partition.replica.appendAsFollower(batch().bytes, () => {});
    log.sync();
    partition.leaderProgress({ highWatermark: 2, logStartOffset: 0 });
    partition.update(image({ leader: 1, leaderEpoch: 6, partitionEpoch: 1 }));
    partition.followerDurable(2, 0);
    partition.followerDurable(3, 0);
    expect([partition.highWatermark, partition.epochStartOffset]).toEqual([2, 2]);
  });

  it("tracks the producers of replicated batches, and forgets truncated ones", () => {
    const { partition, log } = fixture(image({ leader: 2 }));
    const sent = batch({ producerId: 9, producerEpoch: 0, baseSequence: 0 });
    partition.replica.appendAsFollower(sent.bytes, () => {});
    log.sync();
    expect(partition.replica.checkSequence(sent)).toEqual({ kind: "duplicate", baseOffset: 0 });
    partition.replica.truncateTo(0, () => {});
    expect(partition.replica.checkSequence(sent)).toEqual({ kind: "unknownProducer" });
  });
});
