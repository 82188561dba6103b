import { assemblyOf, NO_LEADER, topicNamed } from "@chronik/broker/internal";
import { Cluster } from "@chronik/client";
import { createTopics } from "@chronik/kafka-protocol";
import { expect, it, vi } from "vitest";
import { nodeFindings } from "../../src/node/node-findings.ts";
import { withRunningNode } from "./running-node.ts";

it("the findings of /status name a node that is down and its topic, without advising to add replicas", () =>
  withRunningNode(async ({ broker }, { listeners }) => {
    const client = new Cluster([{ host: "127.0.0.1", port: listeners.PLAINTEXT! }]);
    const topics = [{ name: "clicks", numPartitions: 1, replicationFactor: 1 }];
    await client.request("any", createTopics, { topics, timeoutMs: 30_000 }).finally(() => client.close());
    expect(nodeFindings(broker!)).toEqual([]);
    const { metadata } = assemblyOf(broker!)!.log;
    const { image } = metadata;
    const topic = topicNamed(image, "clicks")!;
    const partitions = [{ ...topic.partitions[0]!, leader: NO_LEADER, replicas: [2], isr: [2] }];
    const spy = vi.spyOn(metadata, "image", "get").mockReturnValue({
      ...image,
      nodes: new Map([...image.nodes, [2, { ...image.nodes.get(1)!, nodeId: 2, fenced: true }]]),
      topics: image.topics.with(topic.topicId, { ...topic, partitions }),
    });
    const findings = nodeFindings(broker!);
    spy.mockRestore();
    expect(findings).toMatchObject([{ kind: "nodeDown", message: "node 2 is down: 1 partition offline (clicks)" }]);
  }));
