import { expect, it } from "vitest";
import { ALL_BROKERS, CONFIG_RESOURCE, KafkaMetadata } from "../source/kafka-metadata.ts";
import { findMinIsr, MIN_ISR } from "./adopt-redundancy.ts";

it.each([
  ["the file's without a dynamic one", [], { value: "1", isImported: false }],
  ["the cluster-wide dynamic one", [ALL_BROKERS], { value: "2", isImported: true }],
  ["unknown if brokers have their own", ["1", "2", "3"], undefined],
])("the default minimum ISR is %s", (_, brokers, expected) => {
  const metadata = new KafkaMetadata();
  for (const resourceName of brokers) {
    metadata.take({ kind: "config", resourceType: CONFIG_RESOURCE.broker, resourceName, name: MIN_ISR, value: "2" });
  }
  const supplied = { described: new Map(), brokerDefaults: new Map([[MIN_ISR, "1"]]) };
  expect(findMinIsr({ name: "orders", replicationFactor: 3 }, { metadata }, supplied)).toEqual(expected);
});

it("the transaction log of a ZooKeeper cluster has Kafka's default minimum ISR only if it is replicated", () => {
  const supplied = { described: new Map(), brokerDefaults: new Map() };
  const minIsrWith = (replicationFactor: number) =>
    findMinIsr({ name: "__transaction_state", replicationFactor }, { metadata: null }, supplied)?.value;
  expect([1, 3].map(minIsrWith)).toEqual([undefined, "2"]);
});
