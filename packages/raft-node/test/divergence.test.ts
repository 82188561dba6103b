import { expect, test } from "vitest";
import type { RaftNodeError, StateMachine } from "../src/index.ts";
import { TestCluster } from "../src/testing/test-cluster.ts";
import { Journal, sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

/** Returns a journal whose methods are replaced. */
const journal = (changes: Partial<StateMachine> & ThisType<Journal>) =>
  Object.assign(new Journal(), changes) as Journal;

function watch(cluster: TestCluster<Journal>, ids = [1, 2, 3], warnings: string[] = []): string[] {
  for (const id of ids) cluster.node(id).on("warning", ({ code }: RaftNodeError) => warnings.push(`${id} ${code}`));
  return warnings;
}

const serving = async (cluster: TestCluster<Journal>) => {
  const reads = cluster.nodes.map((node) => node.read(() => [node.id]).catch(() => []));
  return (await Promise.all(reads)).flat();
};

for (const role of ["leader", "follower"] as const) {
  test(
    `a ${role} with another result stops serving, names the command, and still votes`,
    simulated(async () => {
      let faulty = 0;
      const machine = (id: number) =>
        journal({
          apply(command) {
            return this.entries.push(command) + Number(id === faulty && command === "new");
          },
        });
      const started = await start({ machine });
      const { cluster, other } = started;
      faulty = started[role];
      const warnings = watch(cluster);
      let work: AbortSignal | undefined;
      cluster.node(faulty).whileLeader(({ signal }) => (work = signal));
      const followed = Array.fromAsync(cluster.node(faulty).follow(0)).catch((error) => error.code);
      for (const command of ["a", "b", "new", "c"]) await cluster.node(other).submit(command);
      await sleep(300);
      expect(warnings).toEqual([`${faulty} diverged`]);
      expect(cluster.node(faulty).status().problem).toContain("result of command 3 differs");
      await expect(cluster.node(faulty).submit("d")).rejects.toMatchObject({ code: "diverged", outcome: "notApplied" });
      expect([await followed, work?.aborted ?? true]).toEqual(["diverged", true]);
      // Equal states do not make up for the result.
      await sleep(3000);
      expect(await serving(cluster)).toEqual([1, 2, 3].filter((id) => id !== faulty));
      cluster.kill(6 - faulty - other);
      expect(await cluster.node(other).submit("e")).toBe(5);
      expect(await cluster.leader()).toBe(other);
    }),
  );
}

test(
  "a leader that has won a tie is outvoted when the third voter returns",
  simulated(async () => {
    let faulty = 0;
    const machine = (id: number) =>
      journal({
        apply(command) {
          return this.entries.push(command) + Number(id === faulty);
        },
      });
    const { cluster, leader, follower, other } = await start({ machine });
    faulty = leader;
    watch(cluster);
    cluster.kill(other);
    await cluster.node(leader).submit("a");
    await sleep(1000);
    expect(await serving(cluster)).toEqual([leader]);
    cluster.start(other);
    await sleep(1000);
    expect(await serving(cluster)).toEqual([follower, other].sort());
  }),
);

for (const isAffected of [false, true]) {
  test(
    `a restarted node whose state cannot be compared ${isAffected ? "stays out if its snapshot differed" : "serves again"}`,
    simulated(async () => {
      let faulty = 0;
      const machine = (id: number) => journal({ apply: () => id === faulty, snapshot: () => Buffer.of(id) });
      const { cluster, leader, follower } = await start({ machine });
      faulty = follower;
      watch(cluster);
      await cluster.node(leader).submit("a");
      await sleep(500);
      for (let count = 0; isAffected && count < 200; count++) await cluster.node(leader).submit(count);
      faulty = 0;
      cluster.kill(follower);
      const read = cluster.start(follower).read(() => "served");
      watch(cluster, [follower]);
      expect(await read.catch(({ code }) => code)).toBe(isAffected ? "diverged" : "served");
    }),
  );
}

test(
  "a node that repeats or catches up with the log does not repeat its digests",
  simulated(async () => {
    let digests = 0;
    const machine = (id: number) =>
      journal({
        async digest() {
          digests += Number(id === 1);
          return sleep(1).then(() => []);
        },
      });
    const { cluster } = await start({ machine });
    for (let count = 0; count < 20; count++) {
      if (count === 10) cluster.kill(1);
      await cluster.node(2).submit(count);
      await sleep(1000);
    }
    expect(digests).toBeGreaterThan(5);
    digests = 0;
    await cluster.start(1).read(() => {});
    expect(digests).toBe(1);
  }),
);

test(
  "a faulty restore of a large state that is not captured is noticed under load",
  simulated(async () => {
    const machine = () =>
      journal({
        apply(command) {
          this.entries.push(command);
        },
        async *snapshot() {
          for (let left = 30; left > 0; left--) yield await sleep(5).then(() => this.entries.length);
        },
        restore: (records) => Array.fromAsync(records),
      });
    const { cluster, leader, follower } = await start({ machine, snapshotIntervalCommands: 1e6 });
    await cluster.node(follower).submit("a");
    await cluster.node(follower).snapshot();
    cluster.kill(follower);
    cluster.start(follower);
    const warnings = watch(cluster);
    for (let count = 0; count < 200; count++)
      await cluster
        .node(leader)
        .submit(count)
        .then(() => sleep(10));
    expect(warnings).toEqual([`${follower} diverged`]);
  }),
);

test(
  "a former leader whose log is truncated becomes ready at once",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    cluster.partition([leader]);
    for (let count = 0; count < 20; count++) {
      cluster
        .node(leader)
        .submit(count)
        .catch(() => {});
      await sleep(2);
    }
    cluster.kill(leader);
    await cluster.node(follower).submit("a");
    cluster.heal();
    await cluster.start(leader).read(() => {});
    expect(cluster.node(leader).status().problem).toBeNull();
  }),
);

test(
  "two nodes that a faulty deployment has restarted do not outvote the third",
  simulated(async () => {
    let factor = 1;
    const machine = () => {
      const own = factor;
      return journal({
        apply(command) {
          this.entries.push(command * own);
          return command * own;
        },
      });
    };
    const { cluster } = await start({ machine });
    await cluster.node(3).submit(10);
    await sleep(100);
    factor = 2;
    for (const id of [1, 2]) {
      cluster.kill(id);
      cluster.start(id).on("warning", () => {});
      await sleep(2000);
    }
    expect(await serving(cluster)).toEqual([3]);
  }),
);

test(
  "if all states differ, only the leader serves, and it can replace the others",
  simulated(async () => {
    let isFixed = false;
    const machine = (id: number) =>
      journal({
        apply(command) {
          this.entries.push(isFixed ? command : id);
        },
      });
    const { cluster, leader, follower, other } = await start({ machine });
    watch(cluster);
    await cluster.node(1).submit("a");
    await sleep(3000);
    expect(await serving(cluster)).toEqual([leader]);
    expect(cluster.node(other).status().problem).toContain("state after command 1 differs");
    isFixed = true;
    await cluster.node(leader).snapshot();
    for (const id of [follower, other]) {
      cluster.kill(id, { loseDisk: true });
      cluster.start(id);
      await cluster.node(leader).replace(id);
    }
    await sleep(3000);
    expect(await serving(cluster)).toEqual([1, 2, 3]);
  }),
);

test(
  "after a restart, a node that differed serves only if its state has become equal",
  simulated(async () => {
    let faulty = 0;
    const machine = (id: number) =>
      journal({
        apply(command) {
          this.entries.push(id === faulty ? "wrong" : command);
        },
      });
    const { cluster, leader, follower } = await start({ machine });
    faulty = follower;
    watch(cluster);
    await cluster.node(leader).submit("a");
    await sleep(3000);
    const restartAndRead = () => {
      cluster.kill(follower);
      const node = cluster.start(follower);
      watch(cluster, [follower]);
      return node.read(() => [...cluster.machine(follower).entries]);
    };
    await expect(restartAndRead()).rejects.toMatchObject({ code: "diverged" });
    faulty = 0;
    expect(await restartAndRead()).toEqual(["a"]);
    expect(cluster.node(follower).status().problem).toBeNull();
  }),
);

test(
  "a restore that loses data is noticed before the first call, and fails a test cluster",
  simulated(async () => {
    const machine = () =>
      journal({
        async restore(records) {
          this.entries = (await Array.fromAsync(records)).slice(1);
        },
      });
    const { cluster, leader, follower } = await start({ machine });
    await cluster.node(leader).submit("a");
    await sleep(1000);
    await cluster.node(follower).snapshot();
    cluster.kill(follower);
    await expect(cluster.start(follower).read(() => "served")).rejects.toMatchObject({ code: "diverged" });
    await expect(cluster.close()).rejects.toMatchObject({ code: "diverged" });
    cluster.close = async () => {};
  }),
);

test(
  "a read replica that differs from a sole voter stops, and an idle group stops comparing",
  simulated(async () => {
    const machine = (id: number) => journal({ digest: () => [id === 3] });
    const { cluster } = await start({ size: 1, machine });
    for (const id of [2, 3]) cluster.start(id, { seeds: [1], readReplica: true });
    const warnings = watch(cluster);
    await sleep(5000);
    const { commitIndex } = cluster.node(1).status();
    await sleep(5000);
    expect([warnings, await serving(cluster)]).toEqual([["3 diverged"], [1, 2]]);
    expect(cluster.node(1).status().commitIndex).toBe(commitIndex);
  }),
);

const HARMLESS: Record<string, [(id: number) => Journal, string[]]> = {
  "another order of records": [
    (id) =>
      journal({
        snapshot() {
          return id === 1 ? this.entries.toReversed() : this.entries;
        },
      }),
    [],
  ],
  "a time in the snapshot": [
    (id) => journal({ snapshot: () => [{ savedAt: Math.floor(Date.now() / 1000) + id }] }),
    ["notComparable"],
  ],
  "another layout of bytes": [(id) => journal({ snapshot: () => [["key", Buffer.of(id)]] }), ["notComparable"]],
  "local data that digest leaves out": [(id) => journal({ snapshot: () => [id], digest: () => ["same"] }), []],
};

for (const [name, [machine, expected]] of Object.entries(HARMLESS)) {
  test(
    `${name} stops no node`,
    simulated(async () => {
      const cluster = new TestCluster({ machine });
      const warnings = watch(cluster);
      for (const command of ["a", "b", "c"]) {
        await cluster.node(1).submit(command);
        await sleep(3000);
      }
      expect([...new Set(warnings.map((warning) => warning.slice(2)))]).toEqual(expected);
      expect(await serving(cluster)).toEqual([1, 2, 3]);
      await cluster.close();
    }),
  );
}

test(
  "a digest of a large state that is not captured gives way to commands, and never overlaps a snapshot",
  simulated(async () => {
    const counts = { abandoned: 0, overlaps: 0 };
    const machine = () => {
      let isReading = false;
      return journal({
        async *snapshot() {
          counts.overlaps += Number(isReading);
          isReading = true;
          let left = this.entries.length === 0 ? 0 : 40;
          try {
            for (; left > 0; left--) yield await sleep(5).then(() => left);
          } finally {
            counts.abandoned += Number(left > 0);
            isReading = false;
          }
        },
      });
    };
    const { cluster, leader } = await start({ machine, snapshotIntervalCommands: 1e6 });
    let slowestMs = 0;
    for (let count = 0; count < 200; count++) {
      const startMs = performance.now();
      await cluster.node(leader).submit(count);
      slowestMs = Math.max(slowestMs, performance.now() - startMs);
      await sleep(10);
    }
    expect(slowestMs).toBeLessThan(70);
    expect(counts).toEqual({ abandoned: 3, overlaps: 0 });
    for (let count = 0; count < 150; count++) {
      await cluster.node(leader).submit(count);
      await cluster.node(1 + (count % 3)).snapshot();
    }
    expect(counts.overlaps).toBe(0);
  }),
);
