import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { InSyncReplicas } from "./isr/in-sync-replicas.ts";
import type { Partition } from "./partition.ts";
import { assertTransition, type PartitionState } from "./partition-state.ts";
import { batch, fixture, image } from "./testing/partition-fixture.ts";

const fault = new Error("EIO");

describe("assertTransition", () => {
  const inSync = new InSyncReplicas({ self: 1, isr: [1], nowMs: 0 });
  const states: readonly PartitionState[] = [
    { kind: "follower" },
    { kind: "leader", leadership: { epoch: 5, startOffset: 0, inSync }, sinceEpoch: 5 },
    { kind: "reelected", sinceEpoch: 5 },
    { kind: "failed", fault },
    { kind: "closed", fault },
  ];
  const forbidden = {
    follower: ["follower", "reelected"],
    leader: ["leader"],
    reelected: ["follower", "reelected"],
    failed: ["follower", "leader", "reelected", "failed"],
    closed: ["follower", "leader", "reelected", "failed"],
  };

  it.each(states)("rejects exactly the forbidden successors of $kind", (from) => {
    for (const to of states) {
      const transition = expect(() => assertTransition(from, to), to.kind);
      if (forbidden[from.kind].includes(to.kind)) transition.toThrow("may follow its current one");
      else transition.not.toThrow();
    }
  });

  it("rejects a transition that forgets a failure", () => {
    expect(() => assertTransition({ kind: "failed", fault }, { kind: "closed", fault: null })).toThrow("first failure");
  });
});

describe("a partition", () => {
  const roleOf = ({ state, leadingEpoch, leadingSinceEpoch }: Partition) => [state, leadingEpoch, leadingSinceEpoch];
  const ledBy = (leader: number, leaderEpoch: number) => image({ leader, leaderEpoch, partitionEpoch: leaderEpoch });
  const wait = { acks: "all", deadlineMs: Number.POSITIVE_INFINITY } as const;

  it("leads and follows as its image says", () => {
    const { partition } = fixture(ledBy(2, 5));
    expect(roleOf(partition)).toEqual(["follower", undefined, undefined]);
    partition.update(ledBy(1, 6));
    expect(roleOf(partition)).toEqual(["leader", 6, 6]);
    partition.update(ledBy(2, 7));
    expect(roleOf(partition)).toEqual(["follower", undefined, undefined]);
  });

  it.each([
    { name: "continues its leadership in the next epoch", epoch: 6, between: ["reelected", undefined, 5], since: 5 },
    { name: "starts a new leadership after a gap", epoch: 7, between: ["follower", undefined, undefined], since: 7 },
  ])("$name", ({ epoch, between, since }) => {
    const { partition } = fixture();
    const seen: unknown[] = [];
    partition.append(batch(), wait, () => seen.push(roleOf(partition)));
    partition.update(ledBy(1, epoch));
    expect(seen).toEqual([between]);
    expect(roleOf(partition)).toEqual(["leader", epoch, since]);
  });

  it.each([1, 2])("that node %i leads stays failed until it is closed, and keeps its first failure", (leader) => {
    const { partition, failures } = fixture(ledBy(leader, 5));
    partition.fail(fault);
    partition.fail(new Error("a later error"));
    partition.update(ledBy(1, 6));
    expect(roleOf(partition)).toEqual(["failed", undefined, undefined]);
    partition.close();
    expect([partition.state, partition.fault, failures.length]).toEqual(["closed", fault, 1]);
  });

  it.each([1, 2])("that node %i leads stays closed", (leader) => {
    const { partition, append } = fixture(ledBy(leader, 5));
    partition.close();
    partition.close();
    partition.update(ledBy(1, 6));
    expect(roleOf(partition)).toEqual(["closed", undefined, undefined]);
    expect(append()).toEqual({ kind: "refused", error: errorCodes.NOT_LEADER_OR_FOLLOWER });
  });

  it("reports a write that fails after it was closed", () => {
    const { partition, log, append, failures } = fixture();
    append();
    partition.close();
    log.sync(fault);
    expect([partition.state, partition.fault, failures.length]).toEqual(["closed", fault, 1]);
  });

  it("does not lead the next epoch if a waiter of the previous one finds that the log has failed", () => {
    const { partition } = fixture();
    partition.append(batch(), wait, () => partition.fail(fault));
    partition.update(ledBy(1, 6));
    expect(roleOf(partition)).toEqual(["failed", undefined, undefined]);
  });

  it("does not lead if a fetch that its election wakes finds that the log has failed", () => {
    const { partition, log } = fixture(ledBy(2, 5));
    partition.replica.resetTo(10, () => {});
    log.sync();
    partition.addFetchWaiter({ isOver: false, wake: () => partition.fail(fault) });
    partition.update(ledBy(1, 6));
    expect([partition.state, partition.highWatermark]).toEqual(["failed", 10]);
  });
});
