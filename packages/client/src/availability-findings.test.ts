import { expect, it } from "vitest";
import { availabilityFindings, isUnderReplicated, type ReplicatedPartition } from "./availability-findings.ts";

function partitionOf(topic: string, leader: number | null, replicas: number[], inSync: number[]): ReplicatedPartition {
  return { topic, partition: 0, isInternal: topic.startsWith("__"), leader, replicas, inSync };
}

function messages(downNodes: number[], ...partitions: ReplicatedPartition[]): string[] {
  const minInSync = (topic: string) => (topic === "strict" ? 3 : 2);
  return availabilityFindings({ downNodes, partitions, minInSync }).map(({ kind, message }) => `${kind}: ${message}`);
}

it("names the topics of a node that is down, worst first and internal ones last", () => {
  const lacking = ["__offsets", "orders", "strict"].map((topic) => partitionOf(topic, 2, [1, 2, 3], [2, 3]));
  expect(messages([1, 4], ...lacking, partitionOf("alone", null, [1], [1]), partitionOf("other", 2, [2], [2]))).toEqual(
    [
      "nodeDown: node 1 is down: 1 partition offline (alone), 1 partition below min.insync.replicas (strict), " +
        "2 partitions under-replicated (orders, __offsets)",
      "nodeDown: node 4 is down",
    ],
  );
});

it("does not blame a node that is down for the partitions of live ones", () => {
  expect(messages([1], partitionOf("a", null, [2, 3], [2]), partitionOf("b", 2, [2, 3, 4], [2, 4]))).toEqual([
    "nodeDown: node 1 is down",
    "noLeader: no replica on nodes 2, 3 can lead: 1 partition offline (a)",
    "nodeBehind: node 3 has replicas that are not in sync: 1 partition under-replicated (b)",
  ]);
});

it("names a topic in a problem exactly if it is offline or under-replicated, in every state of three replicas", () => {
  const subsets = Array.from({ length: 8 }, (_, bits) => [1, 2, 3].filter((node) => bits & (1 << (node - 1))));
  for (const downNodes of subsets) {
    for (const inSync of subsets) {
      for (const leader of [null, ...inSync]) {
        const partition = partitionOf("orders", leader, [1, 2, 3], inSync);
        const findings = availabilityFindings({ downNodes, partitions: [partition], minInSync: () => 2 });
        const isNamed = findings.some(({ isProblem, message }) => isProblem && message.includes("(orders)"));
        expect(isNamed).toBe(leader === null || isUnderReplicated(partition));
      }
    }
  }
});
