import { expect, test } from "vitest";
import { CommandRejection } from "../src/index.ts";
import { Journal, sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

test(
  "many commands on a follower are batched, applied in call order, and resolve to their results",
  simulated(async () => {
    const { cluster, follower } = await start({ snapshotIntervalCommands: 1e6 });
    const node = cluster.node(follower);
    const before = node.status().commitIndex;
    const commands = Array.from({ length: 5000 }, (_, at) => at + 1);
    expect(await Promise.all(commands.map((command) => node.submit(command)))).toEqual(commands);
    expect(node.status()).toMatchObject({ commitIndex: before + 1, appliedCommands: 5000, pendingBytes: 0 });
  }),
);

test(
  "a command is captured when it is submitted",
  simulated(async () => {
    const { cluster, leader } = await start();
    const bytes = Buffer.from("a");
    const object = { list: [1] };
    const calls = [cluster.node(leader).submit(bytes), cluster.node(leader).submit(object)];
    bytes.fill(0);
    object.list.push(2);
    await Promise.all(calls);
    expect(cluster.machine(leader).entries).toEqual([Buffer.from("a"), { list: [1] }]);
  }),
);

test(
  "a request id gives the first result or rejection on any node, also after a restart from a snapshot",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    expect(await cluster.node(leader).submit("a", { requestId: "1" })).toBe(1);
    await expect(cluster.node(leader).submit("rejected", { requestId: "2" })).rejects.toThrow(CommandRejection);
    await cluster.settle();
    await cluster.node(follower).snapshot();
    const { snapshotIndex } = cluster.node(follower).status();
    cluster.kill(follower);
    const node = cluster.start(follower);
    expect(node.status().snapshotIndex).toBe(snapshotIndex);
    expect(await node.submit("a", { requestId: "1" })).toBe(1);
    await expect(node.submit("rejected", { requestId: "2" })).rejects.toMatchObject({
      message: "not allowed",
      code: "E_NO",
    });
    expect(cluster.machine(follower).entries).toEqual(["a"]);
  }),
);

test(
  "a result that cannot be kept reaches its caller, and a retry learns that the command was applied",
  simulated(async () => {
    const machine = () => Object.assign(new Journal(), { apply: (_: unknown) => new URL("https://example.com/") });
    const node = (await start({ machine })).cluster.node(1);
    expect(await node.submit(1, { requestId: "r" })).toBeInstanceOf(URL);
    const retry = node.submit(1, { requestId: "r" });
    await expect(retry).rejects.toMatchObject({ code: "resultUnavailable", outcome: "applied" });
  }),
);

test(
  "a command that comes back inside a snapshot resolves to its result",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    const call = cluster.node(follower).submit("mine", { timeoutMs: 60_000 });
    // Cut the follower off as soon as the leader has the command.
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
    cluster.partition([follower]);
    await sleep(5000);
    for (let count = 0; count < 4; count++) await cluster.node(leader).submit(Buffer.alloc(3 << 20));
    await cluster.node(leader).snapshot();
    expect(cluster.machine(leader).entries[0]).toBe("mine");
    const received = cluster.node(follower).status().snapshotBytesReceived;
    cluster.heal();
    expect(await call).toBe(1);
    expect(cluster.node(follower).status().snapshotBytesReceived - received).toBeGreaterThan(12 << 20);
  }),
);

test(
  "errors say whether the outcome is unknown",
  simulated(async () => {
    const { cluster, leader } = await start();
    const node = cluster.node(leader);
    cluster.partition([leader]);
    await expect(node.submit("sent")).rejects.toMatchObject({ code: "timeout", outcome: "unknown" });
    await expect(node.submit("never sent")).rejects.toMatchObject({
      code: "timeout",
      outcome: "notApplied",
      message: expect.stringContaining("no leader; this node has no connection to node"),
    });
    await expect(node.read(() => 1)).rejects.toMatchObject({ code: "timeout", outcome: "notApplied" });
    cluster.heal();
    await node.submit("later");
    expect(cluster.machine(leader).entries).toEqual(["later"]);
  }),
);

test(
  "a signal ends its calls, and replaces the default timeout",
  simulated(async () => {
    const { cluster, follower } = await start();
    const node = cluster.node(follower);
    cluster.partition([follower]);
    await sleep(1000);
    const controller = new AbortController();
    const { signal } = controller;
    const calls = Promise.allSettled([node.submit(1, { signal }), node.read(() => 1, { signal })]);
    await sleep(20_000);
    controller.abort("enough");
    const reason = { code: "aborted", outcome: "notApplied", cause: "enough" };
    expect(await calls).toMatchObject([{ reason }, { reason }]);
    await expect(node.submit(1, { signal })).rejects.toMatchObject(reason);
  }),
);

test(
  "pending commands are bounded",
  simulated(async () => {
    const node = (await start({ pendingBytesMax: 1000 })).cluster.node(1);
    const first = node.submit(Buffer.alloc(900));
    await expect(node.submit(Buffer.alloc(900))).rejects.toMatchObject({ code: "overloaded", outcome: "notApplied" });
    await first;
    expect(await node.submit(Buffer.alloc(900))).toBe(2);
  }),
);

test(
  "an asynchronous read sees one state, and one that waits for a command does not block the node",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    const node = cluster.node(follower);
    const { entries } = cluster.machine(follower);
    const read = node.read(async () => {
      const before = entries.length;
      await cluster.node(leader).submit("during");
      await sleep(50);
      return [before, entries.length];
    });
    expect(await read).toEqual([0, 0]);
    node.on("warning", () => {});
    await expect(node.read(() => node.submit("inside"), { timeoutMs: 500 })).rejects.toThrow("asynchronous read has");
    await sleep(3100);
    expect(await node.submit("after")).toBe(3);
    await expect(node.read(() => JSON.parse("{"))).rejects.toThrow(SyntaxError);
  }),
);

test(
  "invalid arguments are rejected, and change nothing",
  simulated(async () => {
    // biome-ignore lint/suspicious/noExplicitAny: a JavaScript caller
    const node: any = (await start()).cluster.node(1);
    const mistakes: [Promise<unknown>, string][] = [
      [node.submit({ run() {} }), "contains a function"],
      [node.submit(new Uint16Array(1)), "an instance of Uint16Array"],
      [node.submit(Promise.resolve(1)), "an instance of Promise"],
      [node.submit(Buffer.alloc(5 << 20)), "the limit is"],
      [node.submit(1, { timeout: 5 }), "unknown option 'timeout'"],
      [node.submit(1, 5000), "must be an object"],
      [node.submit(1, new AbortController().signal), "{ signal }"],
      [node.submit(1, { signal: new AbortController() }), "must be an AbortSignal"],
      [node.submit(1, { timeoutMs: Number.NaN }), "timeoutMs must be"],
      [node.submit(1, { requestId: 7 }), "requestId must be a string"],
      [node.read("key"), "read takes a function"],
      [node.add(4), 'must be "host:port"'],
      [node.add(1.5, "a:1"), "a node id must be"],
      [node.remove(2, { force: "false" }), "true or false"],
    ];
    const results = await Promise.allSettled(mistakes.map(([call]) => call));
    const expected = mistakes.map(([, text]) => ({ reason: { message: expect.stringContaining(text) } }));
    expect(results).toMatchObject(expected);
    expect(node.status()).toMatchObject({ pendingCalls: 0, appliedCommands: 0 });
  }),
);

test(
  "an unexpected error in apply stops the node, and says what to do",
  simulated(async () => {
    const failing = () => Object.assign(new Journal(), { apply: () => Promise.reject(new Error("disk I/O error")) });
    const { cluster } = await start({ machine: (id) => (id === 2 ? failing() : new Journal()) });
    const failure = new Promise((resolve) => cluster.node(2).on("error", resolve));
    await expect(cluster.node(2).submit("a")).rejects.toMatchObject({ code: "closed", outcome: "unknown" });
    expect(await failure).toMatchObject({
      code: "machineFailed",
      message: expect.stringMatching(/CommandRejection only for an invalid command.*never for a local failure/),
    });
    expect(cluster.node(2).status().state).toBe("failed");
    expect(await cluster.node(1).submit("b")).toBe(2);
  }),
);

test(
  "close finishes pending commands and hands over the leadership without an election timeout",
  simulated(async () => {
    const { cluster, leader, follower } = await start({ electionTimeoutMs: 1000, timeoutMs: 10_000 });
    const pending = cluster.node(leader).submit("pending");
    const startMs = performance.now();
    await cluster.node(leader).close();
    expect(await pending).toBe(1);
    expect(await cluster.node(follower).submit("next")).toBe(2);
    expect(performance.now() - startMs).toBeLessThan(500);
    await expect(cluster.node(leader).submit("late")).rejects.toMatchObject({ code: "closed", outcome: "notApplied" });
  }),
);

test(
  "a call settles although the lost batch before it has given up",
  simulated(async () => {
    const { cluster, follower } = await start();
    const node = cluster.node(follower);
    cluster.loseMessages(1);
    const lost = node.submit("lost", { timeoutMs: 20 }).catch(() => {});
    await sleep(2);
    cluster.heal();
    const read = node.read(() => sleep(60)); // It delays the next batch's first copy until the lost one has given up.
    await sleep(5);
    const [result] = await Promise.all([node.submit("next"), lost, read]);
    expect(result).toBe(1);
  }),
);

test(
  "a retry with a request id never claims that the command was not applied",
  simulated(async () => {
    const { cluster, follower } = await start();
    await cluster.node(follower).submit("a", { requestId: "r" });
    cluster.partition([follower]);
    await sleep(1000);
    await expect(cluster.node(follower).submit("a", { requestId: "r" })).rejects.toMatchObject({ outcome: "unknown" });
  }),
);

test(
  "under overload, calls are rejected early, others succeed, and the backlog stays short",
  simulated(async () => {
    const machine = () => Object.assign(new Journal(), { apply: (_: unknown) => sleep(10).then(() => "ok") });
    const node = (await start({ size: 1, machine, timeoutMs: 1000 })).cluster.node(1);
    const calls: Promise<unknown>[] = [];
    for (let count = 0; count < 3000; count++) {
      calls.push(node.submit(count).catch(({ code }) => code));
      await sleep(5);
    }
    await node.read(() => {}, { timeoutMs: 3000 });
    const late = (await Promise.all(calls)).slice(1500);
    expect(late).toContain("overloaded");
    expect(late.filter((result) => result === "ok").length).toBeGreaterThan(200);
  }),
);

test(
  "commands and close wait for a query that has outlived its call",
  simulated(async () => {
    const node = (await start({ size: 1 })).cluster.node(1);
    let isFinished = false;
    const query = async () => {
      await sleep(1000);
      isFinished = true;
    };
    await expect(node.read(query, { timeoutMs: 50 })).rejects.toMatchObject({ code: "timeout" });
    await node.submit("a");
    expect(isFinished).toBe(true);
    isFinished = false;
    await expect(node.read(query, { timeoutMs: 50 })).rejects.toMatchObject({ code: "timeout" });
    await node.close();
    expect(isFinished).toBe(true);
  }),
);

test.each(["follower", "leader"] as const)(
  "a %s whose state machine is stuck takes a bounded log, and recovers",
  (role) =>
    simulated(async () => {
      const started = await start({ machine: () => Object.assign(new Journal(), { apply: (_: unknown) => {} }) });
      const { cluster, other } = started;
      const stuck = cluster.node(started[role]).on("warning", () => {});
      const { promise: gate, resolve: release } = Promise.withResolvers<void>();
      const read = stuck.read(() => gate, { timeoutMs: 60_000 });
      await sleep(20);
      const command = Buffer.alloc(3 << 20);
      const before = stuck.status().commitIndex;
      for (let count = 0; count < 32; count++) {
        await Promise.all([
          cluster
            .node(other)
            .submit(command, { timeoutMs: 50 })
            .catch(() => {}),
          sleep(10),
        ]);
      }
      expect(stuck.status().commitIndex - before).toBeLessThan(26);
      expect(stuck.status().problem).not.toBeNull();
      await cluster.node(other).submit("meanwhile");
      expect(stuck.isLeader).toBe(false);
      release();
      await read;
      await cluster.node(other).submit("after");
      await cluster.settle();
      expect(stuck.status().appliedCommands).toBe(cluster.node(other).status().appliedCommands);
    })(),
);

test(
  "overlapping asynchronous reads are not a stall, and a node can be killed in the middle of one",
  simulated(async () => {
    const { cluster } = await start({ size: 1 });
    const node = cluster.node(1);
    for (let count = 0; count < 50; count++) {
      node.read(() => sleep(40));
      await sleep(10);
    }
    expect(node.status().problem).toBeNull();
    await sleep(50);
    const stuck = node.read(() => new Promise(() => {}));
    await sleep(10);
    cluster.kill(1);
    await expect(stuck).rejects.toMatchObject({ code: "closed" });
  }),
);

test(
  "a query that returns an iterator is rejected, because it would read a changing state",
  simulated(async () => {
    const node = (await start({ size: 1 })).cluster.node(1);
    await expect(node.read(() => [1].values())).rejects.toThrow("returned an iterator");
    await expect(node.read(async () => (async function* () {})())).rejects.toThrow("returned an iterator");
    expect(await node.read(() => new Set([1]))).toEqual(new Set([1]));
  }),
);

test(
  "a read that times out in its query blames the query",
  simulated(async () => {
    const { cluster } = await start({ electionTimeoutMs: 1000 });
    const read = cluster.node(1).read(() => sleep(1500), { timeoutMs: 800 });
    await expect(read).rejects.toThrow("its query has not finished");
  }),
);

test.each<[string, () => CommandRejection, unknown]>([
  ["a number", () => new CommandRejection("no", { code: 409 }), 409],
  ["a number without options", () => new CommandRejection("no", 409), 409],
  ["null", () => new CommandRejection("no", null as never), undefined],
  ["an object", () => new CommandRejection("no", { code: { status: 409 } as never }), "{ status: 409 }"],
  ["assigned later", () => Object.assign(new CommandRejection("no"), { code: Symbol("a") as never }), "Symbol(a)"],
])("a retry gets the same rejection if its code is %s", (_, create, code) =>
  simulated(async () => {
    const machine = () => Object.assign(new Journal(), { apply: (_: unknown) => Promise.reject(create()) });
    const { cluster } = await start({ size: 1, machine });
    const attempt = () => cluster.node(1).submit("a", { requestId: "r" });
    await expect(attempt()).rejects.toMatchObject({ message: "no", code });
    await expect(attempt()).rejects.toMatchObject({ message: "no", code });
    await cluster.node(1).snapshot();
    cluster.kill(1);
    cluster.start(1);
    await expect(attempt()).rejects.toMatchObject({ message: "no", code });
  })(),
);
