import { errorCodes } from "@chronik/kafka-protocol";
import { SeededRandom } from "@chronik/wal/testing";
import { expect, test, vi } from "vitest";
import { PEER_REQUESTS, peerDispatcher } from "../../peers/index.ts";
import type { ShareState, StateBatch } from "../ports.ts";
import { STATE_BATCHES_MAX } from "./operations.ts";
import { type Fate, StateWorld } from "./testing/state-world.ts";

const { NONE, COORDINATOR_NOT_AVAILABLE, MESSAGE_TOO_LARGE, NOT_ENOUGH_REPLICAS_AFTER_APPEND } = errorCodes;

function batch(offset: number, deliveryCount = 1): StateBatch {
  return { firstOffset: offset, lastOffset: offset, deliveryState: 0, deliveryCount };
}

function change(batches: readonly StateBatch[]): ShareState {
  return { stateEpoch: 1, leaderEpoch: 0, startOffset: 0, deliveryCompleteCount: 0, batches };
}

function setUp(groups = ["g"], updatesPerSnapshot = 500) {
  const world = new StateWorld({ updatesPerSnapshot });
  const { store } = world;
  for (const group of groups) {
    world.result((done) => store.initialize(world.key(group), { stateEpoch: 1, startOffset: 0 }, done));
  }
  return {
    world,
    write: (batches: readonly StateBatch[], group = "g") =>
      world.result((done) => store.write(world.key(group), change(batches), done)),
    read: (group = "g") => world.result<ShareState | number>((done) => store.read(world.key(group), 0, done)),
  };
}

test("the writes of one turn share a peer request and a log batch", () => {
  const groups = ["a", "b", "c"];
  const { world } = setUp(groups);
  const before = [world.messageBytes.length, world.log.committedCount(0)];
  const done = vi.fn();
  for (const group of groups) world.store.write(world.key(group), change([batch(1)]), done);
  world.turns.advance(10);
  expect(done.mock.calls).toEqual([[NONE], [NONE], [NONE]]);
  expect([world.messageBytes.length, world.log.committedCount(0)]).toEqual([before[0]! + 2, before[1]! + 1]);
});

test.each([
  ["the same coordinator", []],
  ["a coordinator that was elected again", [3, 2]],
])("a late request to %s does not overwrite a later write", (_name, leaders) => {
  const { world, write, read } = setUp();
  const fates: Fate[] = [{ lateMs: 1000 }];
  world.fate = () => fates.shift() ?? "arrives";
  expect([write([batch(0, 1)]), write([batch(0, 2)])]).toEqual([NONE, NONE]);
  for (const leader of leaders) world.elect(leader);
  world.turns.advance(2000);
  expect(read()).toEqual(change([batch(0, 2)]));
});

test("a write that times out is not confirmed, and no snapshot omits it once it commits", () => {
  const { world, write, read } = setUp(["g"], 0);
  world.log.autoCommit = false;
  expect(write([batch(1)])).toBe(COORDINATOR_NOT_AVAILABLE);
  const done = vi.fn();
  world.store.write(world.key("g"), change([batch(3)]), done);
  world.turns.advance(500);
  expect([done.mock.calls, world.log.uncommittedCount(0)]).toEqual([[], 1]);
  world.log.autoCommit = true;
  world.log.commit(0);
  expect(read()).toEqual(change([batch(1), batch(3)]));
  expect(done.mock.calls).toEqual([[NONE]]);
});

test("a deposed coordinator does not complete a read", () => {
  const { world, read } = setUp();
  world.log.elect(0, 3);
  expect(read()).toBe(COORDINATOR_NOT_AVAILABLE);
});

test("large states fit into peer messages, and a larger one is rejected", () => {
  const { world, write } = setUp(["g", "h"]);
  const batches = Array.from({ length: STATE_BATCHES_MAX }, (_, index) => batch(2 * index));
  expect([write(batches), write(batches, "h")]).toEqual([NONE, NONE]);
  expect([write([batch(1, 2)]), write([...batches, batch(1)])]).toEqual([MESSAGE_TOO_LARGE, MESSAGE_TOO_LARGE]);
  const results: (ShareState | number)[] = [];
  for (const group of ["g", "h"]) world.store.read(world.key(group), 0, (result) => results.push(result));
  world.turns.advance(100);
  expect(results.map((state) => (state as ShareState).batches.length)).toEqual([batches.length, batches.length]);
  expect(Math.max(...world.messageBytes)).toBeLessThan(1_000_000);
});

test("a client-created topic of the same name is not used, and is reported once", () => {
  const world = new StateWorld({ isInternal: false });
  const warn = vi.spyOn(world.logger, "warn");
  expect(world.result((done) => world.store.summarize(world.key("g"), done))).toBe(COORDINATOR_NOT_AVAILABLE);
  expect(warn.mock.calls).toEqual([[expect.stringContaining("a client has created a topic with that name")]]);
});

test("a malformed peer request gets no response", () => {
  const respond = vi.fn();
  const world = new StateWorld();
  peerDispatcher(world.handlers.get(2)!.peerHandlers)(Uint8Array.of(PEER_REQUESTS.shareState.kind, 200), respond);
  expect(world.logger.lines.at(-1)).toMatchObject({ message: "invalid message from another node" });
  expect(respond).not.toHaveBeenCalled();
});

test.each([1, 2, 3, 4, 5])("keeps every confirmed write through faults and pruning, seed %i", (seed) => {
  const random = new SeededRandom(seed);
  const groups = ["a", "b", "c"];
  const { world, read } = setUp(groups, 1);
  const confirmed = new Map(groups.map((group) => [group, new Map<number, number>()]));
  world.log.autoCommit = false;
  world.fate = () => ([{ lateMs: random.below(300) }, "responseLost"] as const)[random.below(10)] ?? "arrives";
  for (let count = 1; count < 400; count++) {
    const group = groups[random.below(groups.length)]!;
    const offset = random.below(30);
    world.store.write(world.key(group), change([batch(offset, count)]), (error) => {
      if (error === NONE) confirmed.get(group)!.set(offset, count);
    });
    if (random.below(20) === 0) world.log.failures.push(NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    if (random.below(25) === 0) world.elect(1 + random.below(3), random.below(2));
    for (let turn = 0; turn < 3; turn++) {
      world.turns.advance(random.below(8));
      world.log.commit(0, random.below(3));
    }
  }
  world.log.autoCommit = true;
  world.elect(2);
  world.turns.advance(20_000);
  world.elect(3);
  expect(world.logStartOffset).toBeGreaterThan(0);
  for (const [group, counts] of confirmed) {
    const batches = [...counts].sort(([a], [b]) => a - b).map(([offset, count]) => batch(offset, count));
    expect(read(group)).toEqual(change(batches));
  }
});

test("a share partition whose start offset may be lost starts at its first record", () => {
  const { world, read } = setUp([]);
  const initialize = (group: string) =>
    world.result((done) => world.store.initialize(world.key(group), { stateEpoch: 1, startOffset: -1 }, done));
  initialize("before");
  world.lastLossOffset = 1;
  world.elect(3);
  initialize("after");
  world.elect(2);
  expect([read("before"), read("after")]).toMatchObject([{ startOffset: 0 }, { startOffset: -1 }]);
});

test("reports calls that keep failing, unless the state partition is under-replicated", () => {
  const { world, read } = setUp();
  world.fate = () => "responseLost";
  const stalledAfterReads = () => {
    read();
    read();
    return world.stalls.stalled();
  };
  expect(stalledAfterReads()).toEqual([{ ...world.key("g"), error: errorCodes.REQUEST_TIMED_OUT, statePartition: 0 }]);
  world.setIsr([2]);
  expect(stalledAfterReads()).toEqual([]);
});

test("a successful read does not hide writes that keep failing, and an abandoned write is forgotten", () => {
  const { world, read, write } = setUp();
  const batches = new Array<StateBatch>(STATE_BATCHES_MAX + 1).fill(batch(1));
  write(batches);
  world.turns.advance(10_000);
  expect(world.stalls.stalled()).toEqual([]);
  write(batches);
  read();
  expect(world.stalls.stalled()).toMatchObject([{ error: MESSAGE_TOO_LARGE }]);
  world.turns.advance(20_001);
  expect(world.stalls.stalled()).toEqual([]);
});
