import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, test, vi } from "vitest";
import { box } from "../../coordinator/testing/box.ts";
import { failedHeartbeat, type HeartbeatResult } from "../consumer/heartbeat-messages.ts";
import { CoordinatorBench, deleteGroup } from "../testing/coordinator-bench.ts";
import type { AdminResult, ShareGroup } from "./share-group.ts";
import { GroupFailure } from "./share-messages.ts";

const { COORDINATOR_NOT_AVAILABLE, NONE, UNKNOWN_MEMBER_ID } = errorCodes;
const ALL = [0, 1, 2, 3];

/** Topic `orders` has four partitions. */
function setUp() {
  const bench = new CoordinatorBench();
  const { turns } = bench;
  const topicId = bench.topicIds.get("orders")!;
  let node = 0;
  let at = bench.lead(node);
  const group = () => at.shareGroups.find("group", { create: true }) as ShareGroup;
  const epochs = new Map<string, number>();
  const assigned = new Map<string, readonly number[]>();
  const send = (memberId: string, memberEpoch: number) => {
    const client = { groupId: "group", memberId, rackId: null, clientId: "client", clientHost: "/127.0.0.1" };
    const request = { ...client, memberEpoch, topicNames: memberEpoch === 0 ? ["orders"] : null };
    const found = at.shareGroups.find("group", { create: memberEpoch === 0 });
    const sent = box<HeartbeatResult>((respond) =>
      found instanceof GroupFailure ? respond(failedHeartbeat(found.errorCode)) : found.heartbeat(request, respond),
    );
    turns.endTurn();
    return sent.response!;
  };
  /** Sends a heartbeat as a client would, and keeps the epoch and assignment of the response. */
  const beat = (memberId: string) => {
    const response = send(memberId, epochs.get(memberId) ?? 0);
    if (response.errorCode === NONE) epochs.set(memberId, response.memberEpoch);
    if (response.assignment)
      assigned.set(
        memberId,
        response.assignment.flatMap(({ partitions }) => partitions),
      );
    return response;
  };
  const settle = (...memberIds: string[]) => {
    for (const memberId of [...memberIds, ...memberIds]) beat(memberId);
    return memberIds.map((memberId) => assigned.get(memberId));
  };
  const administer = (run: (respond: (result: AdminResult) => void) => void) => {
    const sent = box(run);
    turns.endTurn();
    return sent;
  };
  const alter = (startOffset: number) =>
    administer((respond) => group().alterOffsets([{ groupId: "group", topicId, partition: 0, startOffset }], respond));
  const remove = () => {
    const sent = deleteGroup(at);
    turns.endTurn();
    return sent;
  };
  const failOver = () => {
    node = 1 - node;
    at = bench.lead(node);
  };
  const { states } = bench.shares;
  const first = () => states.stored.get(`group ${topicId} 0`);
  /** Holds back the changes to state that `run` causes. Returns a function that lets them take effect. */
  const delayed = (run: () => void) => {
    const held: (() => void)[] = [];
    states.held = held;
    run();
    states.held = null;
    return () => {
      for (const change of held) change();
      turns.endTurn();
    };
  };
  const members = { send, beat, settle, epochs };
  const admin = { administer, alter, remove };
  return { bench, turns, topicId, states, first, delayed, failOver, group, at: () => at, ...members, ...admin };
}

describe("membership", () => {
  test("partitions are assigned once their state is initialized, and the member polls until then", () => {
    const { beat, delayed, turns, states, topicId } = setUp();
    const finish = delayed(() => expect(beat("a")).toMatchObject({ assignment: [], heartbeatIntervalMs: 25 }));
    turns.advance(10_000);
    expect(beat("a")).toMatchObject({ assignment: null, heartbeatIntervalMs: 500 });
    finish();
    expect(beat("a")).toMatchObject({ assignment: [{ topicId, partitions: ALL }], heartbeatIntervalMs: 5000 });
    expect(beat("a").assignment).toBeNull();
    expect([...states.stored.values()].map(({ startOffset }) => startOffset)).toEqual([-1, -1, -1, -1]);
  });

  test("a partition that cannot be initialized is retried and does not hold back the others", () => {
    const { settle, states, turns } = setUp();
    states.fails = ({ partition }) => partition === 2;
    expect(settle("a")).toEqual([[0, 1, 3]]);
    states.fails = () => false;
    turns.advance(500);
    expect(settle("a")).toEqual([ALL]);
  });

  test("members share partitions, up to the maximum group size", () => {
    const { settle, beat } = setUp();
    expect(
      settle(..."abcdefgh")
        .flat()
        .sort(),
    ).toEqual([0, 0, 1, 1, 2, 2, 3, 3]);
    expect(beat("i").errorCode).toBe(errorCodes.GROUP_MAX_SIZE_REACHED);
  });

  test("a member that leaves or times out loses its partitions to the others", () => {
    const { settle, send, beat, turns } = setUp();
    settle("a", "b", "c");
    expect(send("c", -1)).toMatchObject({ errorCode: NONE, memberEpoch: -1 });
    turns.advance(44_000);
    expect(settle("a")[0]).toHaveLength(2);
    turns.advance(1000);
    expect(settle("a")).toEqual([ALL]);
    expect([beat("b").errorCode, send("c", -1).errorCode]).toEqual([UNKNOWN_MEMBER_ID, UNKNOWN_MEMBER_ID]);
  });

  test("a member that misses responses gets its assignment again, and other epochs are fenced", () => {
    const { settle, send, epochs } = setUp();
    settle("a");
    const known = epochs.get("a")!;
    for (const other of ["b", "c"]) {
      settle(other);
      expect(send("a", known).assignment).not.toBeNull();
      expect(send("a", known).assignment).not.toBeNull();
    }
    for (const epoch of [known - 1, known + 99])
      expect(send("a", epoch).errorCode).toBe(errorCodes.FENCED_MEMBER_EPOCH);
  });

  test("a failed write is reported and repeated", () => {
    const { bench, beat, settle, failOver, turns } = setUp();
    bench.log.failures.push(errorCodes.NOT_ENOUGH_REPLICAS);
    expect(beat("a").errorCode).toBe(COORDINATOR_NOT_AVAILABLE);
    turns.advance(500);
    expect(settle("a")).toEqual([ALL]);
    failOver();
    expect(beat("a")).toMatchObject({ errorCode: NONE, assignment: null });
  });

  test("a new coordinator loads the group from a compacted log, and restarts the sessions", () => {
    const { bench, settle, group, failOver, turns } = setUp();
    settle("a", "b");
    const before = group().describe();
    turns.advance(44_000);
    bench.log.compact(0);
    failOver();
    turns.advance(44_000);
    expect(group().describe()).toEqual(before);
    turns.advance(1000);
    expect(group().summary).toMatchObject({ state: "Empty", memberCount: 0 });
  });

  test("members get their partitions again whichever batch of the group's log was dropped", () => {
    for (let index = 0, count = 1; index < count; index++) {
      const { bench, settle, send, beat, epochs, failOver, group } = setUp();
      settle("a", "b");
      count = bench.log.committedCount(0);
      bench.log.drop(0, index);
      failOver();
      // A client joins again after an error.
      for (const memberId of ["a", "b"]) if (beat(memberId).errorCode !== NONE) epochs.delete(memberId);
      expect(settle("a", "b").flat().sort(), `batch ${index}`).toEqual(ALL);
      for (const memberId of ["a", "b"]) send(memberId, -1);
      expect(group().summary.state).toBe("Empty");
    }
  });

  test("the assignment follows a topic that is deleted and created again", () => {
    const { bench, settle, beat, at, group, turns } = setUp();
    settle("a");
    bench.topicIds.delete("orders");
    at().topicsDeleted(new Set(["orders"]));
    turns.endTurn();
    expect(beat("a")).toMatchObject({ assignment: [], heartbeatIntervalMs: 500 });
    const topicId = "2".repeat(32);
    bench.topicIds.set("orders", topicId);
    expect(settle("a")).toEqual([ALL]);
    expect([...group().summary.partitions.keys()]).toEqual([topicId]);
  });
});

describe("state", () => {
  test("a new coordinator completes an initialization, and fences its predecessor", () => {
    const { beat, settle, delayed, failOver, first } = setUp();
    const late = delayed(() => beat("a"));
    failOver();
    expect(settle("a")).toEqual([ALL]);
    const state = first();
    late();
    expect(first()).toBe(state);
  });

  test("offsets can be altered and deleted only while the group is empty", () => {
    const { alter, settle, send, first, remove, administer, group, topicId, states } = setUp();
    const deleteOffsets = () => administer((respond) => group().deleteOffsets([topicId], respond)).response;
    expect(alter(7).response).toEqual([NONE]);
    expect(settle("a")).toEqual([ALL]);
    const before = first()!;
    expect(before.startOffset).toBe(7);
    const errorCode = errorCodes.NON_EMPTY_GROUP;
    expect([alter(8).response, deleteOffsets(), remove().response]).toMatchObject([
      { errorCode },
      { errorCode },
      errorCode,
    ]);
    send("a", -1);
    alter(3);
    expect(first()!.startOffset).toBe(3);
    expect(first()!.stateEpoch).toBeGreaterThan(before.stateEpoch);
    expect([deleteOffsets(), deleteOffsets()]).toEqual([[NONE], [errorCodes.UNKNOWN_TOPIC_OR_PARTITION]]);
    expect(states.stored.size).toBe(0);
  });

  test("no member joins during a reset, and a failed reset fails as a whole", () => {
    const { alter, beat, delayed, states } = setUp();
    states.fails = () => true;
    expect(alter(6).response).toMatchObject({ errorCode: COORDINATOR_NOT_AVAILABLE });
    states.fails = () => false;
    const finish = delayed(() => alter(7));
    expect(beat("a").errorCode).toBe(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
    finish();
    expect(beat("a").errorCode).toBe(NONE);
  });

  test("an empty group does not expire, and its deletion leaves nothing behind", () => {
    const { settle, send, turns, at, remove, failOver, states } = setUp();
    settle("a");
    send("a", -1);
    turns.advance(8 * 24 * 3_600_000);
    expect(at().list().groups).toEqual([{ groupId: "group", protocolType: "share", state: "Empty", type: "share" }]);
    expect(remove().response).toBe(NONE);
    expect([at().list().groups, states.stored.size]).toEqual([[], 0]);
    failOver();
    expect(at().list().groups).toEqual([]);
  });

  test("a deletion changes nothing if the state is unavailable from the start", () => {
    const { alter, remove, states, turns, first } = setUp();
    alter(7);
    const summarize = vi.spyOn(states, "summarize").mockImplementation((_, done) => done(COORDINATOR_NOT_AVAILABLE));
    expect(remove().response).toBe(COORDINATOR_NOT_AVAILABLE);
    summarize.mockRestore();
    turns.advance(5000);
    expect(first()!.startOffset).toBe(7);
  });

  test("a new coordinator completes a deletion, whose late calls spare the re-created group", () => {
    const { alter, remove, delayed, failOver, first } = setUp();
    alter(7);
    const { stateEpoch } = first()!;
    const late = delayed(remove);
    failOver();
    expect(first()).toBeUndefined();
    expect(remove().response).toBe(NONE);
    alter(9);
    late();
    expect(first()!.startOffset).toBe(9);
    expect(first()!.stateEpoch).toBeGreaterThan(stateEpoch);
  });
});

describe("start offsets", () => {
  const POLICY = [-1, -1, -1, -1];
  const startOffsets = ({ states }: ReturnType<typeof setUp>, topicId: string) =>
    [...states.stored]
      .filter(([id]) => id.includes(topicId))
      .sort(([one], [other]) => one.localeCompare(other))
      .map(([, { startOffset }]) => startOffset);

  test.each(["running", "empty"])("a partition that is added while the group is %s starts at 0", (state) => {
    const rig = setUp();
    rig.settle("a");
    if (state === "empty") rig.send("a", -1);
    rig.bench.topicPartitionCount = 5;
    rig.failOver();
    rig.settle("b");
    expect(startOffsets(rig, rig.topicId)).toEqual([...POLICY, 0]);
  });

  test("a new coordinator tells added partitions from original ones, if neither could be initialized", () => {
    const rig = setUp();
    rig.states.fails = ({ partition }) => partition === 3 || partition === 4;
    rig.settle("a");
    rig.bench.topicPartitionCount = 6;
    rig.turns.advance(500);
    expect(rig.settle("a")).toEqual([[0, 1, 2, 5]]);
    rig.states.fails = () => false;
    rig.failOver();
    expect(startOffsets(rig, rig.topicId)).toEqual([...POLICY, 0, 0]);
  });

  test.each(["the same", "a new"])("%s coordinator starts a partition whose state is lost at 0", (coordinator) => {
    const rig = setUp();
    rig.alter(7);
    rig.settle("a");
    rig.states.stored.delete(`group ${rig.topicId} 1`);
    if (coordinator === "a new") rig.failOver();
    else rig.turns.advance(5000);
    rig.settle("a");
    expect(startOffsets(rig, rig.topicId)).toEqual([7, 0, -1, -1]);
    expect(JSON.stringify(rig.bench.logger)).toContain("the state of a share partition is lost");
  });

  test("a restoration that fails is repeated", () => {
    const rig = setUp();
    rig.settle("a");
    rig.states.stored.clear();
    for (const fails of [true, false]) {
      rig.states.fails = () => fails;
      rig.turns.advance(5000);
      rig.settle("a");
      expect(startOffsets(rig, rig.topicId)).toEqual(fails ? [] : [0, 0, 0, 0]);
    }
  });

  test("a reset of one partition leaves the topic's other partitions to the reset policy", () => {
    const rig = setUp();
    rig.alter(7);
    rig.bench.topicPartitionCount = 5;
    rig.failOver();
    rig.settle("a");
    expect(startOffsets(rig, rig.topicId)).toEqual([7, -1, -1, -1, 0]);
  });

  test("the reset policy applies again after the offsets are deleted", () => {
    const rig = setUp();
    rig.alter(7);
    rig.bench.topicPartitionCount = 5;
    rig.administer((respond) => rig.group().deleteOffsets([rig.topicId], respond));
    rig.settle("a");
    expect(startOffsets(rig, rig.topicId)).toEqual([...POLICY, -1]);
  });

  test.each([
    ["subscribed", [0, 0, 0, 0]],
    ["not subscribed", POLICY],
  ])("a topic that is deleted while it is %s, and created again, starts at %j", (state, expected) => {
    const rig = setUp();
    rig.settle("a");
    if (state !== "subscribed") rig.send("a", -1);
    rig.bench.topicIds.delete("orders");
    rig.at().topicsDeleted(new Set(["orders"]));
    rig.turns.endTurn();
    rig.failOver();
    const topicId = "2".repeat(32);
    rig.bench.topicIds.set("orders", topicId);
    rig.delayed(() => rig.beat("b"));
    rig.failOver();
    expect(startOffsets(rig, topicId)).toEqual(expected);
  });
});
