import type { Cluster } from "@chronik/client";
import { expect, it } from "vitest";
import { checkVisible } from "./hidden-topics.ts";
import { downNode, type ObservedLayout } from "./layout.ts";

it("waits until an unreachable node is fenced, because only then is a hidden topic on it reported", async () => {
  let describes = 0;
  const isFenced = () => describes > 1;
  const cluster = {
    checkResponse() {},
    async describe() {
      describes++;
      return { brokers: (isFenced() ? [1] : [1, 2]).map((nodeId) => ({ nodeId })), topics: [] };
    },
    request: async () => ({
      results: [],
      health: { findings: isFenced() ? [{ kind: "outOfSync", topic: null }] : [] },
    }),
  } as unknown as Cluster;
  const nodes = [{ ...downNode(1), state: "up" } as const, downNode(2)];
  const layout: ObservedLayout = { nodes, partitions: new Map(), unlisted: new Map() };
  await expect(checkVisible(cluster, layout, [2])).rejects.toThrow("may have a replica on node 2");
});
