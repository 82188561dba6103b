import { describe, expect, test, vi } from "vitest";
import type { Entry } from "../src/index.ts";
import { bytesOf } from "./lab.ts";
import { LoopGroup, machineOf, soleVoter, textOf } from "./loop-group.ts";

describe("an asynchronous state machine", () => {
  test("gets one command at a time, and is read only when it is idle", async () => {
    const calls = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const started: string[] = [];
    const apply = ({ data }: Entry) => calls[started.push(textOf(data)) - 1]!.promise;
    const leader = await soleVoter(() => ({ stateMachine: { apply } }));
    await leader.group.propose(leader, "a", "b");
    const read = vi.fn();
    leader.loop.readIndex(read);
    expect([started, leader.loop.status().commit, leader.loop.status().applied]).toEqual([["a"], 3, 1]);
    calls[0]!.resolve();
    await leader.group.settle();
    expect([started, read.mock.calls]).toEqual([["a", "b"], []]);
    calls[1]!.resolve();
    await leader.group.settle();
    expect(read.mock.calls).toEqual([[{ ok: true, readIndex: 3 }]]);
  });

  test("stops the loop if apply rejects", async () => {
    const leader = await soleVoter(() => ({ stateMachine: { apply: () => Promise.reject(new Error("full")) } }));
    await leader.group.propose(leader, "a");
    expect(leader.failures).toMatchObject([{ code: "RAFT_STATE_MACHINE_FAILED", cause: { message: "full" } }]);
    expect(leader.loop.failure).toBe(leader.failures[0]);
  });

  test("gets no command until it is restored", async () => {
    const first = await soleVoter();
    await first.group.propose(first, "a");
    first.loop.takeSnapshot();
    await first.group.propose(first, "b");
    const restoring = Promise.withResolvers<void>();
    const { group, state } = await soleVoter((state) => {
      const machine = machineOf(state);
      const restore = (data: Uint8Array) => restoring.promise.then(() => machine.restore(data));
      return { log: first.log.crash(), stateMachine: { ...machine, restore } };
    });
    expect(state.commands).toEqual([]);
    restoring.resolve();
    await group.settle();
    expect(state.commands).toEqual(["a", "b"]);
  });

  test("gets no command during its snapshot", async () => {
    const taking = Promise.withResolvers<Uint8Array>();
    const leader = await soleVoter((state) => ({
      stateMachine: { ...machineOf(state), snapshot: () => taking.promise as never },
    }));
    leader.loop.takeSnapshot();
    await leader.group.propose(leader, "a");
    expect(leader.state.commands).toEqual([]);
    taking.resolve(bytesOf("[]"));
    await leader.group.settle();
    expect([leader.state.commands, leader.loop.status().snapshotIndex]).toEqual([["a"], 1]);
  });

  test("may prepare a snapshot with a promise instead of the callback", async () => {
    const leader = await soleVoter((state) => ({ stateMachine: { ...machineOf(state), async prepareSnapshot() {} } }));
    const taken = vi.fn();
    leader.loop.takeSnapshot(taken);
    await leader.group.settle();
    expect(taken.mock.calls).toEqual([[null]]);
  });
});

describe("a snapshot that fails", () => {
  const tooLong = (): never => {
    throw new RangeError("Invalid string length");
  };

  test.each([
    ["throws", tooLong],
    ["rejects", async () => tooLong()],
    ["returns a string", () => "[]"],
  ])("because it %s is reported, and tried again after the interval", async (_, fails) => {
    const snapshot = vi.fn(() => bytesOf("[]")).mockImplementationOnce(fails as never);
    const leader = await soleVoter((state) => ({
      stateMachine: { ...machineOf(state), snapshot },
      snapshotIntervalEntries: 3,
    }));
    for (const command of "abcd") await leader.group.propose(leader, command);
    expect(leader.snapshotErrors).toMatchObject([{ code: "RAFT_SNAPSHOT_FAILED" }]);
    expect([leader.loop.snapshotError, leader.loop.status().snapshotIndex]).toEqual([leader.snapshotErrors[0], 0]);
    await leader.group.propose(leader, "e");
    expect([leader.loop.snapshotError, leader.loop.status().snapshotIndex]).toEqual([undefined, 6]);
  });

  test("can be retried from onSnapshotError, and each request gets its own result", async () => {
    const [first, second] = [vi.fn(), vi.fn()];
    const snapshot = vi.fn(() => bytesOf("[]")).mockImplementationOnce(tooLong);
    const { loop } = await soleVoter((state) => ({
      stateMachine: { ...machineOf(state), snapshot },
      onSnapshotError: (): void => loop.takeSnapshot(second),
    }));
    loop.takeSnapshot(first);
    expect([first.mock.calls, second.mock.calls]).toMatchObject([[[{ code: "RAFT_SNAPSHOT_FAILED" }]], [[null]]]);
  });
});

describe("takeSnapshot", () => {
  test("takes one snapshot per state, and keeps entries within snapshotKeepBytes", async () => {
    const snapshot = vi.fn(() => bytesOf("[]"));
    const leader = await soleVoter((state) => ({
      stateMachine: { ...machineOf(state), snapshot },
      snapshotKeepBytes: 2500,
    }));
    await leader.group.propose(leader, ...Array<string>(4).fill("x".repeat(1000)));
    const taken = vi.fn();
    leader.loop.takeSnapshot(taken);
    leader.loop.takeSnapshot(taken);
    expect([taken.mock.calls, snapshot.mock.calls.length]).toEqual([[[null], [null]], 1]);
    expect(leader.loop.status()).toMatchObject({ snapshotIndex: 5, firstIndex: 4 });
  });

  test("fails without snapshot support, and when the loop stops", async () => {
    const taken = vi.fn();
    (await soleVoter(() => ({ stateMachine: { apply: () => {} } }))).loop.takeSnapshot(taken);
    const { loop } = await soleVoter((state) => ({ stateMachine: { ...machineOf(state), prepareSnapshot: vi.fn() } }));
    loop.takeSnapshot(taken);
    loop.stop();
    loop.takeSnapshot(taken);
    expect(taken.mock.calls).toMatchObject(Array(3).fill([{ code: "RAFT_SNAPSHOT_FAILED" }]));
  });
});

describe("the log's bytes", () => {
  test("do not change if the proposer reuses its buffer", async () => {
    const { loop, group, state } = await soleVoter();
    const buffer = Buffer.from("a");
    loop.propose([buffer]);
    buffer.write("b");
    loop.propose([buffer]);
    await group.settle();
    expect(state.commands).toEqual(["a", "b"]);
  });

  test("reach apply as the proposer's own array if that is unchanged", async () => {
    const applied: Uint8Array[] = [];
    const { loop, group } = await soleVoter(() => ({ stateMachine: { apply: ({ data }) => void applied.push(data) } }));
    const command = bytesOf("a");
    loop.propose([command]);
    await group.settle();
    expect(applied[0]).toBe(command);
  });

  test("do not change if the state machine modifies a command or a snapshot", async () => {
    const taken = bytesOf("state");
    const stateMachine = {
      apply: ({ data }: Entry) => void data.fill(0),
      snapshot: () => taken,
      restore: (data: Uint8Array) => void data.fill(0),
    };
    const first = await soleVoter(() => ({ stateMachine }));
    first.loop.takeSnapshot();
    taken.fill(0);
    await first.group.propose(first, "a");
    const { log } = await soleVoter(() => ({ stateMachine, log: first.log.crash() }));
    const [entry] = log.entries({ from: 2, to: 3, bytesMax: 1 });
    expect([log.snapshot()!.data, entry!.data].map(textOf)).toEqual(["state", "a"]);
  });

  test("are the proposer's own with zeroCopy, which must be a boolean", async () => {
    const applied: Uint8Array[] = [];
    const stateMachine = { apply: ({ data }: Entry) => void applied.push(data) };
    const { loop, group, log } = await soleVoter(() => ({ stateMachine, zeroCopy: true }));
    const command = bytesOf("a");
    loop.propose([command]);
    await group.settle();
    expect(log.entries({ from: 2, to: 3, bytesMax: 1 })[0]!.data).toBe(command);
    expect(applied[0]).toBe(command);
    await expect(soleVoter(() => ({ stateMachine, zeroCopy: "false" as never }))).rejects.toThrow("not a boolean");
  });

  test("do not change if the transport reuses its buffer", () => {
    const { loop, log } = new LoopGroup([1, 2]).start(2);
    const data = bytesOf("a");
    const append = { from: 1, to: 2, term: 1, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
    loop.step({ ...append, kind: "appendRequest", entries: [{ index: 1, term: 1, kind: "command", data }] });
    data.fill(0);
    expect(textOf(log.entries({ from: 1, to: 2, bytesMax: 1 })[0]!.data)).toBe("a");
  });
});
