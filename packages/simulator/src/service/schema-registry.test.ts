import { httpTransport, RegistryClient } from "@chronik/schema-registry/serde";
import { describe, expect, it } from "vitest";
import { type ProcessContext, simulate } from "../index.ts";

const ORDER = JSON.stringify({ type: "record", name: "Order", fields: [{ name: "id", type: "string" }] });

describe("the simulated schema registry", () => {
  it("serves fetch and node:http, and is empty in every run", async () => {
    const service = async ({ schemaRegistry, store }: ProcessContext) => {
      const missing = await fetch(`${schemaRegistry}/schemas/ids/1`);
      const registered = await fetch(`${schemaRegistry}/subjects/orders-value/versions`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ schema: ORDER }),
      });
      const subjects = await new RegistryClient(httpTransport({ url: schemaRegistry })).subjects();
      await store.set("seen", [missing.status, await registered.json(), subjects]);
    };
    const { runs } = await simulate({
      processes: { service },
      seeds: [1, 1],
      faults: false,
      durationMs: 100,
      stableMs: 1,
      check: ({ store }) => expect(store.get("seen")).toMatchObject([404, { id: 1 }, ["orders-value"]]),
    });
    expect(runs[1]).toEqual(runs[0]);
  });

  it("rejects a topic that asks for schema validation", async () => {
    const topics = { orders: { configs: { "confluent.value.schema.validation": "true" } } };
    await expect(simulate({ topics, processes: { idle() {} }, check() {} })).rejects.toThrow(
      'topics.orders.configs["confluent.value.schema.validation"] must be false, because the simulated brokers do not',
    );
  });
});
