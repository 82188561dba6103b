import { SeededRandom } from "@chronik/testkit";
import { describe, expect, it } from "vitest";
import type { Cluster } from "../cluster.ts";
import type { CopyingProducer } from "../transactions/copying-producer.ts";
import { CUT_OFF } from "./faults.ts";
import { TRANSACTION_FAULTS } from "./transaction-faults.ts";

/** Records the actions on nodes and producers. Node 1 leads the topic, 2 coordinates transactions and 3 groups. */
function setup() {
  const done: string[] = [];
  const cluster = {
    nodeIds: [1, 2, 3],
    waitForSync: async () => [{ leader: 1, replicas: [1, 2, 3] }],
    waitForHealth: async () => {},
    coordinator: async (kind: string) => (kind === "transaction" ? 2 : 3),
    kill: async (nodeIds: readonly number[]) => void done.push(`kill ${nodeIds}`),
    start: async (nodeIds: readonly number[]) => void done.push(`start ${nodeIds}`),
    stop: async (nodeIds: readonly number[]) => {
      done.push(`stop ${nodeIds}`);
      return [];
    },
    pause: (nodeId: number) => void done.push(`pause ${nodeId}`),
    resume: (nodeId: number) => void done.push(`resume ${nodeId}`),
  };
  let count = 0;
  const processOf = (name: string) => ({
    kill: async () => void done.push(`kill ${name}`),
    signal: (signal: string) => void done.push(`${signal} ${name}`),
  });
  const producer = {
    id: "p",
    process: processOf("process 0"),
    start() {
      done.push("start a producer");
      producer.process = processOf(`process ${++count}`);
    },
  };
  const context = {
    cluster: cluster as unknown as Cluster,
    producer: producer as unknown as CopyingProducer,
    random: new SeededRandom(7),
    topic: "t",
    sessionMs: 1000,
    sleep: async () => {},
  };
  return { done, context };
}

describe("transaction faults", () => {
  it.each([
    ["kill -9 of a partition's leader", 1, ["kill 1", "start 1"]],
    ["kill -9 of a transaction's coordinator", 1, ["kill 2", "start 2"]],
    ["kill -9 of a group's coordinator", 1, ["kill 3", "start 3"]],
    ["kill -9 of one node after the other", 3, ["kill 1", "start 1", "kill 2", "start 2", "kill 3", "start 3"]],
    ["kill -9 of all three", 3, ["kill 1,2,3", "start 1,2,3"]],
    ["kill -9 of a producer", 1, ["kill process 0", "start a producer"]],
    ["SIGSTOP of a transaction's coordinator", 0, ["pause 2", "resume 2"]],
    [
      "SIGSTOP of a producer, until another has its id",
      1,
      ["SIGSTOP process 0", "start a producer", "SIGCONT process 0", "kill process 0"],
    ],
  ])("%s", async (name, killed, expected) => {
    const { done, context } = setup();
    const fault = TRANSACTION_FAULTS.find((each) => each.name === name)!;
    expect(await fault.inject(context)).toBe(killed);
    expect(done).toEqual(expected);
  });

  it("graceful restart", async () => {
    const { done, context } = setup();
    const fault = TRANSACTION_FAULTS.find(({ name }) => name === "graceful restart")!;
    expect(await fault.inject(context)).toBe(0);
    const [stop, start] = done.map((line) => line.split(" "));
    expect([stop![0], start]).toEqual(["stop", ["start", stop![1]]]);
  });

  it("are all covered by a test, the network partition by that of the other faults", () => {
    expect(TRANSACTION_FAULTS).toHaveLength(10);
    expect(TRANSACTION_FAULTS.at(-1)).toBe(CUT_OFF);
  });
});
