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
  expect(findMinIsr({ name: "orders" }, { metadata }, supplied)).toEqual(expected);
});
