import { createPartitions, createTopics, errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

it("a request for too many partitions is rejected, and nothing is created", () => {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  const client = new SimClient(sim);
  const { POLICY_VIOLATION, TOPIC_ALREADY_EXISTS, NONE } = errorCodes;
  const topics = Array.from({ length: 11 }, (_, index) => ({
    name: `topic-${index}`,
    numPartitions: 10_000,
    replicationFactor: 1,
    assignments: [],
    configs: [],
  }));
  const create = (some: typeof topics, validateOnly: boolean) =>
    client.ask(createTopics, { topics: some, timeoutMs: 1000, validateOnly })!.topics.map(({ errorCode }) => errorCode);
  expect(create(topics, false)).toEqual(topics.map(() => POLICY_VIOLATION));
  expect(create(topics.slice(0, 1), true)).toEqual([NONE]);
  expect(create([{ ...topics[0]!, numPartitions: 1 }], false)).toEqual([NONE]);
  expect(create([{ ...topics[0]!, numPartitions: 1 }], false)).toEqual([TOPIC_ALREADY_EXISTS]);
  const grown = topics.map(({ name }) => ({ name, count: 10_000, assignments: null }));
  const { results } = client.ask(createPartitions, { topics: grown, timeoutMs: 1000 })!;
  expect(results.map(({ errorCode }) => errorCode)).toEqual(topics.map(() => POLICY_VIOLATION));
});
