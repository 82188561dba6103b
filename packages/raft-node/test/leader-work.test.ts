import { expect, test } from "vitest";
import type { Leadership, RaftNode, RaftNodeError } from "../src/index.ts";
import { Journal, sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

/** Returns the leaderships that a node's work has been given so far. */
function leadershipsOf(node: RaftNode): Leadership[] {
  const leaderships: Leadership[] = [];
  node.whileLeader((leadership) => leaderships.push(leadership));
  return leaderships;
}

test(
  "a restarted leader says that it leads, and starts its work, only when its state is current",
  simulated(async () => {
    class Slow extends Journal {
      override async restore(records: AsyncIterable<unknown>) {
        await sleep(1000);
        await super.restore(records);
      }
    }
    const { cluster } = await start({ size: 1, machine: () => new Slow() });
    await cluster.node(1).submit("a");
    cluster.kill(1);
    const node = cluster.start(1);
    const seen: string[] = [];
    const note = (what: string) => seen.push(`${what}: ${cluster.machine(1).entries}`);
    node.whileLeader(() => note("work"));
    node.on("leader", ({ isLeader }) => isLeader && note("event"));
    while (!node.isLeader && !node.status().isLeader) await sleep(10);
    note("isLeader");
    expect(seen).toEqual(["event: a", "work: a", "isLeader: a"]);
  }),
);

test.each([
  ["from the log", 1e6],
  ["inside a snapshot", 5],
])("a deposed leader's commands are rejected, and its other commands are applied (%s)", (_, snapshotIntervalCommands) =>
  simulated(async () => {
    const { cluster, leader, follower } = await start({ snapshotIntervalCommands });
    const node = cluster.node(leader);
    const leaderships = leadershipsOf(node);
    await sleep(1);
    const { submit, signal } = leaderships[0]!;
    expect(await submit("early")).toBe(1);
    cluster.partition([leader]);
    const calls = [node.submit("before"), submit("bound"), submit("id", { requestId: "r" }), node.submit("after")];
    const outcomes = Promise.all(calls.map((call) => call.catch(({ code, outcome }) => `${code} ${outcome}`)));
    await cluster.node(follower).submit("new");
    await sleep(300);
    expect(signal.aborted).toBe(true);
    await expect(submit("late")).rejects.toMatchObject({ code: "notLeader", outcome: "notApplied" });
    for (let count = 0; count < 20; count++) await cluster.node(follower).submit(count);
    cluster.heal();

    expect(await outcomes).toEqual([23, "notLeader notApplied", "notLeader unknown", 24]);
    await cluster.settle();
    const texts = cluster.machine(leader).entries.filter((entry) => typeof entry === "string");
    expect(texts).toEqual(["early", "new", "before", "after"]);
  })(),
);

test(
  "work that throws is aborted, reported and started again, until it is canceled",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    const idle = leadershipsOf(cluster.node(follower));
    const node = cluster.node(leader);
    const warnings: RaftNodeError[] = [];
    node.on("warning", (warning) => warnings.push(warning));
    const signals: AbortSignal[] = [];
    const cancel = node.whileLeader(({ signal }) => {
      if (signals.push(signal) < 3) throw new Error("no route");
      return new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
    });
    await sleep(1000);
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, true, false]);
    cancel();
    await sleep(1000);
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, true, true]);
    expect(warnings).toMatchObject([{ code: "workFailed", message: expect.stringContaining("no route") }]);
    expect(idle).toEqual([]);
  }),
);

test(
  "closing a leader ends its work before the successor starts its own",
  simulated(async () => {
    const { cluster, leader } = await start();
    const events: string[] = [];
    for (const node of cluster.nodes) {
      node.whileLeader(({ signal, term }) => {
        events.push(`start ${term}`);
        signal.addEventListener("abort", () => events.push(`end ${term}`));
      });
    }
    await sleep(1);
    const { term } = cluster.node(leader).status();
    await cluster.node(leader).close();
    await cluster.settle();
    expect(events).toEqual([`start ${term}`, `end ${term}`, `start ${term + 1}`]);
  }),
);

test(
  "the error of apply shows its command, without raw control characters",
  simulated(async () => {
    const machine = () => Object.assign(new Journal(), { apply: (_: unknown) => Promise.reject(new Error("bug")) });
    const node = (await start({ size: 1, machine })).cluster.node(1);
    node.on("error", () => {});
    await expect(node.submit({ pay: "a\u001b", amount: 3 })).rejects.toThrow("{ pay: 'a\\x1B', amount: 3 }");
  }),
);
