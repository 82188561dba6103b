import type { Cluster } from "@chronik/client";
import { describeLogDirs, listPartitionReassignments } from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import { expect, it, vi } from "vitest";
import { checkReplicas } from "../members/member-commands.ts";
import type { JsonFlag, Output } from "../output.ts";
import { printMoves } from "./moves-in-progress.ts";
import { rebalanceCluster } from "./rebalance.ts";

type Command = (cluster: Cluster, output: Output) => Promise<void>;

/** Runs a command on two nodes, and returns all that it prints. Node 1 has `public-0`, and `owner` has `secret-0`. */
async function run(command: Command, { owner = 1, isMoving = false, up = [1, 2] } = {}) {
  const partitions = [{ partitionIndex: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1] }];
  const moving = [{ partitionIndex: 0, replicas: [1, 2], addingReplicas: [2], removingReplicas: [1] }];
  const lines: string[] = [];
  const cluster = {
    checkResponse() {},
    brokers: async () => up,
    describe: async (names: string[] | null) => ({
      brokers: up.map((nodeId) => ({ nodeId, rack: null })),
      topics: (names ?? ["public"]).map((name) =>
        name === "public" ? { name, errorCode: 0, partitions } : { name, errorCode: 29, partitions: [] },
      ),
    }),
    async request(nodeId: unknown, api: unknown) {
      if (api === listPartitionReassignments)
        return { topics: isMoving ? [{ name: "secret", partitions: moving }] : [] };
      const findings = up.includes(owner) ? [] : [{ kind: "outOfSync", topic: null }];
      if (api === describeHealth) return { health: { findings } };
      if (api !== describeLogDirs) return { results: [{ configs: [] }] };
      const names = [...(nodeId === 1 ? ["public"] : []), ...(nodeId === owner ? ["secret"] : [])];
      const topics = names.map((name) => ({ name, partitions: [{ partitionIndex: 0, partitionSize: 1 }] }));
      return { results: [{ errorCode: 0, topics }] };
    },
  } as unknown as Cluster;
  const output: Output = { line: (text) => lines.push(text), json: (value) => lines.push(JSON.stringify(value)) };
  const stderr = vi.spyOn(process.stderr, "write").mockImplementation((text) => lines.push(String(text)) > 0);
  await command(cluster, output).catch((error: Error) => lines.push(`failed: ${error.message}`));
  stderr.mockRestore();
  expect(lines.join()).not.toContain("secret");
  return lines.join("\n");
}

it.each([
  [{}, '"balanced":true'],
  [{ owner: 2, up: [1] }, '"balanced":true'],
  [{ isMoving: true }, '"balanced":false'],
])("does not call a cluster with a hidden topic balanced: %j", async (scene, balanced) => {
  const status = (flags: JsonFlag) =>
    run((cluster, output) => rebalanceCluster({ cluster, flags, output }, true), scene);
  expect(await status({})).toContain("the topics that you may describe are balanced");
  expect(await status({ json: true })).toContain(balanced);
  expect(await status({ json: true })).toContain('"omitsTopics":true');
});

it("counts the moves that the list omits", async () => {
  const list: Command = (cluster, output) => printMoves(cluster, {}, output);
  expect(await run(list, { isMoving: true })).toContain("omits 1 move of topics");
  expect(await run(list)).not.toContain("omits");
});

it.each([
  [1, {}, /failed: .* 2 partitions.*\n {2}1 of topics that you may not describe\n {2}public-0/],
  [2, { owner: 2 }, /failed: node 2 still has replicas of 1 partition;/],
  [2, { owner: 2, up: [1] }, /node 2 is down, and may have replicas of topics/],
  [2, {}, /^$/],
])("counts hidden replicas before removing node %i: %j", async (nodeId, scene, expected) => {
  const partitions = nodeId === 1 ? ["public-0"] : [];
  expect(await run((cluster) => checkReplicas(cluster, { nodeId, partitions }, false), scene)).toMatch(expected);
});
