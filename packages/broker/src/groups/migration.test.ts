import { consumerProtocolAssignment, consumerProtocolSubscription, errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, test } from "vitest";
import type { GroupCoordinator } from "./group-coordinator.ts";
import type { JoinRequest, JoinResult } from "./group-messages.ts";
import type { GroupOptions } from "./group-options.ts";
import { CoordinatorBench, commit, deleteGroup, join, offsetToCommit, sync } from "./testing/coordinator-bench.ts";
import { settle, TestConsumer } from "./testing/test-consumer.ts";

const { COORDINATOR_NOT_AVAILABLE, FENCED_INSTANCE_ID, GROUP_ID_NOT_FOUND, ILLEGAL_GENERATION, NONE } = errorCodes;
const { INCONSISTENT_GROUP_PROTOCOL, NOT_ENOUGH_REPLICAS, REBALANCE_IN_PROGRESS, UNKNOWN_MEMBER_ID } = errorCodes;
const ALL = [0, 1, 2, 3];

function subscribing(owned: readonly number[] = [], name = "range"): Pick<JoinRequest, "protocols"> {
  const ownedPartitions = [{ topic: "orders", partitions: owned }];
  const metadata = consumerProtocolSubscription.encode({ topics: ["orders"], ownedPartitions }, 1);
  return { protocols: [{ name, metadata }] };
}

interface Setup {
  readonly groups?: Partial<GroupOptions>;
  readonly request?: Partial<JoinRequest>;
  readonly partitions?: readonly number[];
  readonly userData?: Uint8Array;
}

/** A classic group whose only member is assigned all four partitions of `orders`. */
function setUp({ groups = {}, request = {}, partitions = ALL, userData }: Setup = {}) {
  const bench = new CoordinatorBench({ groups });
  const at = bench.lead(0);
  const joining = join(at, { ...subscribing(), ...request });
  bench.turns.advance(3000);
  const first = joining.response!;
  const assigned = { assignedPartitions: [{ topic: "orders", partitions }], userData: userData ?? null };
  sync(at, first, [{ memberId: first.memberId, assignment: consumerProtocolAssignment.encode(assigned, 1) }]);
  bench.turns.endTurn();
  const stored = <Response>(sent: { response?: Response | undefined }): Response => {
    bench.turns.endTurn();
    return sent.response!;
  };
  const rejoin = (to: GroupCoordinator, more: Partial<JoinRequest> = {}) => {
    const joined = stored(join(to, { ...subscribing(), memberId: first.memberId, ...more }));
    const { assignment } = stored(sync(to, joined, []));
    const { assignedPartitions } = consumerProtocolAssignment.decode(assignment).value;
    return { ...joined, partitions: assignedPartitions[0]?.partitions ?? [] };
  };
  const commitAs = ({ memberId, generationId }: JoinResult, partition: number) => {
    const offset = offsetToCommit(1, { topicId: bench.topicIds.get("orders")!, partition });
    return stored(commit(at, [offset], { memberId, generationId, knowsGroupIdNotFound: false }))[0];
  };
  return { bench, at, first, stored, rejoin, commitAs, modern: new TestConsumer("modern") };
}

function heartbeat(at: GroupCoordinator, { memberId, generationId }: JoinResult, instanceId: string | null = null) {
  return at.heartbeat({ groupId: "group", memberId, generationId, groupInstanceId: instanceId });
}

const typeOf = (at: GroupCoordinator) => at.list().groups[0]?.type;

describe("a running group", () => {
  test.each([false, true])("is upgraded and downgraded (compaction and failover after every step: %s)", (failsOver) => {
    const { bench, first, rejoin, modern, stored, ...setup } = setUp();
    let { at } = setup;
    const step = () => {
      if (!failsOver) return;
      bench.log.compact(0);
      at = bench.lead(1 - bench.nodes.indexOf(at));
    };
    settle(bench, at, modern);
    step();
    expect([typeOf(at), modern.partitions]).toEqual(["consumer", []]);
    expect(heartbeat(at, first)).toBe(REBALANCE_IN_PROGRESS);
    const revoking = rejoin(at, subscribing(ALL));
    step();
    settle(bench, at, modern);
    expect([revoking.partitions.length, modern.partitions.length]).toEqual([2, 0]);
    const revoked = rejoin(at, subscribing(revoking.partitions));
    step();
    settle(bench, at, modern);
    expect([heartbeat(at, revoked), modern.partitions.length]).toEqual([NONE, 2]);
    expect(stored(modern.leave(at)).errorCode).toBe(NONE);
    step();
    expect(at.describe("group")).toMatchObject({ state: "PreparingRebalance" });
    expect([...at.storedGroups()][0]![1].consumer).toBeNull();
    const last = stored(join(at, { ...subscribing(), memberId: first.memberId }));
    expect(last.leader).toBe(first.memberId);
    expect(last.generationId).toBeGreaterThan(revoked.generationId);
    expect(modern.send(at).response).toMatchObject({ errorCode: UNKNOWN_MEMBER_ID });
  });

  test("accepts the commits of a classic member for its partitions throughout", () => {
    const { bench, at, first, rejoin, commitAs, modern, stored } = setUp();
    settle(bench, at, modern);
    expect(commitAs(first, 3)).toBe(NONE);
    const second = rejoin(at);
    expect(commitAs(first, ALL.find((partition) => !second.partitions.includes(partition))!)).toBe(ILLEGAL_GENERATION);
    stored(modern.leave(at));
    expect([typeOf(at), heartbeat(at, second)]).toEqual(["classic", REBALANCE_IN_PROGRESS]);
    expect(commitAs(second, second.partitions[0]!)).toBe(NONE);
  });

  test("leaves a cooperative member the partitions that it has not revoked yet", () => {
    const { bench, at, modern } = setUp({ request: subscribing(ALL), partitions: [0] });
    settle(bench, at, modern);
    expect(modern.partitions).toEqual([]);
  });

  test("stays classic after a failover if the upgrade was not stored completely", () => {
    const { bench, at, first, modern, stored } = setUp();
    const sent = modern.send(at);
    bench.log.failures.push(NOT_ENOUGH_REPLICAS);
    expect(stored(sent).errorCode).toBe(COORDINATOR_NOT_AVAILABLE);
    const next = bench.lead(1);
    expect([typeOf(next), heartbeat(next, first)]).toEqual(["classic", NONE]);
    settle(bench, next, new TestConsumer("other"));
    expect(bench.lead(0).describeConsumers("group")).toMatchObject({ members: { length: 2 } });
  });

  test("passes the partitions of a static member on to its successor with the other protocol", () => {
    const { bench, at, first, stored } = setUp({ request: { groupInstanceId: "one" } });
    const successor = new TestConsumer("modern", "one");
    successor.take(stored(successor.send(at)));
    expect([successor.partitions.length, heartbeat(at, first, "one")]).toEqual([4, FENCED_INSTANCE_ID]);
    stored(successor.leave(at, { forAWhile: true }));
    expect(stored(join(at, { ...subscribing(), groupInstanceId: "one" })).errorCode).toBe(NONE);
    expect(typeOf(bench.lead(1))).toBe("classic");
  });

  test("removes a classic member that does not rejoin within its rebalance timeout", () => {
    const { bench, at, first, modern } = setUp({ request: { rebalanceTimeoutMs: 8000 } });
    settle(bench, at, modern);
    for (let i = 0; i < 2; i++, bench.turns.advance(4000)) expect(heartbeat(at, first)).toBe(REBALANCE_IN_PROGRESS);
    expect(heartbeat(at, first)).toBe(UNKNOWN_MEMBER_ID);
  });

  test("keeps serving its classic members if the policy forbids a downgrade", () => {
    const { bench, at, rejoin, modern, stored } = setUp({ groups: { migrationPolicy: "upgrade" } });
    settle(bench, at, modern);
    stored(modern.leave(at));
    expect([typeOf(at), rejoin(at).partitions]).toEqual(["consumer", ALL]);
  });

  test("is upgraded although a standard assignor has left user data", () => {
    const { at, modern, stored } = setUp({ userData: Uint8Array.of(1) });
    expect(stored(modern.send(at)).errorCode).toBe(NONE);
  });
});

describe.each([
  { migrationPolicy: "bidirectional", upgrades: true, admitsClassic: true, downgrades: true },
  { migrationPolicy: "upgrade", upgrades: true, admitsClassic: true, downgrades: false },
  { migrationPolicy: "downgrade", upgrades: false, admitsClassic: true, downgrades: true },
  { migrationPolicy: "disabled", upgrades: false, admitsClassic: false, downgrades: false },
] as const)("the policy $migrationPolicy", ({ migrationPolicy, upgrades, admitsClassic, downgrades }) => {
  test("decides whether a running classic group is upgraded", () => {
    const { at, modern, stored } = setUp({ groups: { migrationPolicy } });
    expect(stored(modern.send(at)).errorCode).toBe(upgrades ? NONE : GROUP_ID_NOT_FOUND);
  });

  test("decides whether a classic member joins a running consumer group, and whether that is downgraded", () => {
    const bench = new CoordinatorBench({ groups: { migrationPolicy } });
    const at = bench.lead(0);
    const modern = new TestConsumer("modern");
    settle(bench, at, modern);
    const joining = join(at, subscribing());
    bench.turns.endTurn();
    expect(joining.response!.errorCode).toBe(admitsClassic ? NONE : INCONSISTENT_GROUP_PROTOCOL);
    expect(JSON.stringify(bench.logger).includes("policy is disabled")).toBe(!admitsClassic);
    modern.leave(at);
    bench.turns.endTurn();
    expect(typeOf(at)).toBe(downgrades ? "classic" : "consumer");
  });

  test("lets an empty group change its protocol in both directions", () => {
    const { bench, at, modern, stored } = setUp({ groups: { migrationPolicy } });
    bench.turns.advance(60_000);
    settle(bench, at, modern);
    stored(modern.leave(at));
    const joining = join(at, subscribing());
    bench.turns.advance(3000);
    expect([joining.response!.errorCode, typeOf(at)]).toEqual([NONE, "classic"]);
  });
});

describe("the node logs why it rejects", () => {
  test.each<[string, Setup]>([
    ["policy is disabled", { groups: { migrationPolicy: "disabled" } }],
    ["policy is downgrade", { groups: { migrationPolicy: "downgrade" } }],
    ["protocol type", { request: { protocolType: "connect" } }],
    ["custom assignor", { request: subscribing([], "stream"), userData: Uint8Array.of(1) }],
  ])("an upgrade: %s", (reason, setup) => {
    const { bench, at, first, modern } = setUp(setup);
    const errorMessage = expect.stringContaining(reason);
    expect(modern.send(at).response).toMatchObject({ errorCode: GROUP_ID_NOT_FOUND, errorMessage });
    expect(JSON.stringify(bench.logger)).toContain(reason);
    expect(heartbeat(at, first)).toBe(NONE);
  });

  test.each<[string, Partial<JoinRequest>]>([
    ["protocol type", { ...subscribing(), protocolType: "connect" }],
    ["no assignor in common", subscribing([], "other")],
    ["not in the consumer format", {}],
    [
      "invalid UTF-8",
      { protocols: [{ name: "range", metadata: Uint8Array.of(0, 0, 0, 0, 0, 1, 0, 1, 255, 0, 0, 0, 0) }] },
    ],
  ])("a classic member: %s", (reason, request) => {
    const { bench, at, modern } = setUp();
    settle(bench, at, modern);
    expect(join(at, request).response).toMatchObject({ errorCode: INCONSISTENT_GROUP_PROTOCOL });
    expect(JSON.stringify(bench.logger)).toContain(reason);
  });
});

test("a member of a deleted group is fenced, even if the group has offsets again", () => {
  const bench = new CoordinatorBench();
  const at = bench.lead(0);
  const member = new TestConsumer("a");
  settle(bench, at, member);
  member.leave(at);
  deleteGroup(at);
  bench.turns.endTurn();
  expect(member.send(at).response).toMatchObject({ errorCode: UNKNOWN_MEMBER_ID });
  commit(at, [offsetToCommit(0)]);
  bench.turns.endTurn();
  expect(member.send(at).response).toMatchObject({ errorCode: UNKNOWN_MEMBER_ID });
});

test("a revoked partition returns with the acknowledgement if its new owner has left", () => {
  const bench = new CoordinatorBench();
  const at = bench.lead(0);
  const [a, b] = [new TestConsumer("a"), new TestConsumer("b")];
  const beat = () => {
    const sent = a.send(at);
    bench.turns.endTurn();
    a.take(sent.response!);
    return a.partitions.length;
  };
  settle(bench, at, a);
  settle(bench, at, b);
  expect(beat()).toBe(2);
  b.leave(at);
  expect(beat()).toBe(4);
});

test("an assignment is repeated until the member acknowledges it", () => {
  const bench = new CoordinatorBench();
  const at = bench.lead(0);
  const a = new TestConsumer("a");
  settle(bench, at, a);
  settle(bench, at, new TestConsumer("b"));
  a.send(at, { owned: null });
  bench.turns.endTurn();
  a.take(a.send(at, { owned: null }).response!);
  expect(a.partitions).toHaveLength(2);
  settle(bench, at, a);
  expect(a.send(at, { owned: null }).response!.assignment).toBeNull();
});
