import { describe, expect, test, vi } from "vitest";
import { decodeStoredSnapshot, type SnapshotChunk, type SnapshotStore, type StoredSnapshot } from "../src/index.ts";
import { LoopGroup, type Member, type MemberOptions, machineOf, type State, soleVoter } from "./loop-group.ts";

/** The ticks until the leader sends a lost chunk again: a heartbeat and an election timeout. */
const RETRANSMISSION_TICKS = 11;

class Store implements SnapshotStore {
  readonly files = new Map<string, Uint8Array>();
  state: State = { commands: [] };
  #received: number[] = [];
  #serial = 0;

  async take(): Promise<StoredSnapshot> {
    return this.#add(machineOf(this.state).snapshot());
  }

  async restore({ name }: StoredSnapshot): Promise<void> {
    machineOf(this.state).restore(this.files.get(name)!);
  }

  async read({ name }: StoredSnapshot, offset: number, sizeBytes: number): Promise<Uint8Array> {
    return this.files.get(name)!.subarray(offset, offset + sizeBytes);
  }

  async receive({ offset, data, totalBytes }: SnapshotChunk): Promise<StoredSnapshot | undefined> {
    this.#received = [...this.#received.slice(0, offset), ...data];
    return this.#received.length < totalBytes ? undefined : this.#add(Uint8Array.from(this.#received));
  }

  async remove({ name }: StoredSnapshot): Promise<void> {
    this.files.delete(name);
  }

  #add(bytes: Uint8Array): StoredSnapshot {
    const name = `s${++this.#serial}`;
    this.files.set(name, bytes);
    return { name, sizeBytes: bytes.length };
  }
}

function using(store: Store, more: MemberOptions = {}): (state: State) => MemberOptions {
  return (state) => {
    store.state = state;
    const stateMachine = { apply: machineOf(state).apply };
    return { stateMachine, snapshotStore: store, snapshotKeepEntries: 0, node: { snapshotChunkBytes: 4 }, ...more };
  };
}

/** Node 1 leads and has a snapshot of three chunks, which node 2 needs once it is added. */
async function withSnapshot() {
  const group = new LoopGroup([1]);
  const stores = { leader: new Store(), follower: new Store() };
  const leader = group.start(1, using(stores.leader));
  const follower = group.start(2, using(stores.follower));
  await group.settle();
  const snapshotAfter = async (...commands: string[]): Promise<void> => {
    await group.propose(leader, ...commands);
    leader.loop.takeSnapshot();
    await group.settle();
  };
  await snapshotAfter("a", "b");
  const add = async (): Promise<void> => {
    leader.loop.changeMembership([{ kind: "addLearner", node: 2 }]);
    await group.settle();
  };
  const offsetsSent = () => group.sent.flatMap((sent) => (sent.kind === "installSnapshotRequest" ? sent.offset : []));
  return { group, stores, leader, follower, snapshotAfter, add, offsetsSent };
}

const nameIn = ({ log }: Member): string => decodeStoredSnapshot(log.snapshot()!).name;

describe("a snapshot store", () => {
  test("streams a snapshot to a follower, which restores it again after a restart", async () => {
    const { group, stores, follower, add, offsetsSent } = await withSnapshot();
    await add();
    expect([follower.state.commands, offsetsSent(), nameIn(follower)]).toEqual([["a", "b"], [0, 4, 8], "s1"]);
    const restarted = group.start(2, using(stores.follower, { log: follower.log.crash() }));
    await group.settle();
    expect(restarted.state.commands).toEqual(["a", "b"]);
  });

  test("cannot be introduced on a log that holds its own snapshot", async () => {
    const { loop, log } = await soleVoter();
    loop.takeSnapshot();
    await expect(soleVoter(using(new Store(), { log }))).rejects.toMatchObject({ code: "RAFT_LOG_INVALID" });
  });

  test("reads a chunk once, however long that takes", async () => {
    const { group, stores, follower, add, offsetsSent } = await withSnapshot();
    const reading = Promise.withResolvers<Uint8Array>();
    vi.spyOn(stores.leader, "read").mockReturnValueOnce(reading.promise);
    await add();
    await group.tick(3 * RETRANSMISSION_TICKS);
    reading.resolve(stores.leader.files.get("s1")!.subarray(0, 4));
    await group.settle();
    expect([follower.state.commands, offsetsSent()]).toEqual([
      ["a", "b"],
      [0, 4, 8],
    ]);
  });

  test.each([
    ["rejects", () => Promise.reject(new Error("EIO"))],
    ["is short", async () => new Uint8Array(1)],
    ["returns no bytes", async () => ({ bytesRead: 4 })],
  ])("replaces a snapshot whose read %s", async (_, read) => {
    const { group, stores, leader, follower, add } = await withSnapshot();
    vi.spyOn(stores.leader, "read").mockImplementationOnce(read as never);
    await add();
    await group.tick(RETRANSMISSION_TICKS);
    expect(leader.snapshotErrors).toMatchObject([{ code: "RAFT_SNAPSHOT_FAILED" }]);
    expect([follower.state.commands, nameIn(leader)]).toEqual([["a", "b"], "s2"]);
  });

  test.each([
    ["rejects", () => Promise.reject(new Error("ENOSPC"))],
    ["returns nothing", async () => undefined],
    ["returns another size", async () => ({ name: "short", sizeBytes: 1 })],
  ])("restarts a transfer whose last write %s", async (_, receive) => {
    const { group, stores, follower, add } = await withSnapshot();
    // The results of the other chunks are ignored.
    const spy = vi.spyOn(stores.follower, "receive");
    spy
      .mockResolvedValueOnce(null as never)
      .mockResolvedValueOnce(4 as never)
      .mockImplementationOnce(receive);
    await add();
    expect([follower.snapshotErrors, follower.failures]).toMatchObject([[{ code: "RAFT_SNAPSHOT_FAILED" }], []]);
    await group.tick(RETRANSMISSION_TICKS);
    expect(follower.state.commands).toEqual(["a", "b"]);
  });
});

describe("an old stored snapshot is removed", () => {
  test("once its successor is durable, even if a newer one is not", async () => {
    const { group, stores, leader, snapshotAfter } = await withSnapshot();
    await snapshotAfter("c");
    await group.propose(leader, "d");
    group.held.add(1);
    leader.loop.takeSnapshot();
    await group.settle();
    await group.tick();
    expect([...stores.leader.files.keys()]).toEqual(["s2", "s3"]);
    group.held.clear();
    await group.tick(2);
    expect([...stores.leader.files.keys()]).toEqual(["s3"]);
  });

  test("only after its transfer", async () => {
    const { group, stores, follower, snapshotAfter, add } = await withSnapshot();
    vi.spyOn(stores.follower, "receive").mockRejectedValueOnce(new Error("EIO"));
    await add();
    await snapshotAfter("c");
    await group.tick();
    expect([...stores.leader.files.keys()]).toEqual(["s1", "s2"]);
    await group.tick(RETRANSMISSION_TICKS);
    expect([follower.state.commands, [...stores.leader.files.keys()]]).toEqual([["a", "b", "c"], ["s2"]]);
  });

  test("after the next snapshot if the removal failed", async () => {
    const { group, stores, leader, snapshotAfter } = await withSnapshot();
    vi.spyOn(stores.leader, "remove").mockRejectedValueOnce(new Error("EBUSY"));
    await snapshotAfter("c");
    await group.tick(3);
    expect([leader.snapshotErrors.length, [...stores.leader.files.keys()]]).toEqual([1, ["s1", "s2"]]);
    await snapshotAfter("d");
    await group.tick();
    expect([...stores.leader.files.keys()]).toEqual(["s3"]);
  });

  test("if it is the only one, and its leader was replaced during the last write", async () => {
    const { group, stores, follower, add } = await withSnapshot();
    const receive = stores.follower.receive.bind(stores.follower);
    vi.spyOn(stores.follower, "receive").mockImplementation((chunk) => {
      const heartbeat = { kind: "heartbeatRequest", from: 3, to: 2, term: 2, leaderCommit: 0, round: 1 } as const;
      if (chunk.offset === 8) follower.loop.step(heartbeat);
      return receive(chunk);
    });
    await add();
    expect([stores.follower.files.size, follower.log.snapshot()]).toEqual([1, undefined]);
    follower.loop.tick();
    await group.settle();
    expect(stores.follower.files.size).toBe(0);
  });
});
