/** @module-tag long */
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { atLeastOnce, type SimulationOptions, simulate } from "../index.ts";

const entry = fileURLToPath(new URL("testing/orders/api.cjs", import.meta.url));
const input = Array.from({ length: 12 }, (_, index) => ({ path: "/orders", body: { id: `order-${index}` } }));

function orders(env: Record<string, string>): SimulationOptions {
  return {
    topics: { events: {} },
    processes: { api: { entry, env, instances: 2 } },
    aliases: { "kafka:29092": "kafka" },
    requests: { orders: { to: "api", input } },
    check({ requests, records }) {
      const accepted = requests("orders").filter(({ isAcknowledged }) => isAcknowledged);
      atLeastOnce(accepted, records("events"), { id: ({ body }) => body.id, outputId: ({ key }) => key });
    },
  };
}

test("an entry point serves the test's requests, and the check sees which were acknowledged", async () => {
  const statuses = new Set<number | null>();
  const options = orders({ BROKER: "kafka:29092" });
  const check: SimulationOptions["check"] = (result) => {
    for (const { status } of result.requests("orders")) statuses.add(status);
    return options.check(result);
  };
  const faults = ["httpErrors", "httpLostResponses", "processCrashes", "processTerminations"] as const;
  await simulate({ ...options, check, faults, seeds: 6 });
  expect(statuses).toEqual(new Set([201, 503, null]));
});

test("finds a service that responds before it has published", async () => {
  const options = orders({ BROKER: "localhost:9092", RESPONDS_EARLY: "true" });
  await expect(simulate({ ...options, faults: ["processCrashes"], seeds: 10, settleMs: 5000 })).rejects.toMatchObject({
    kind: "check",
    message: expect.stringContaining("never processed"),
  });
});

test("a process reaches another by its name, its port on localhost or an alias", async () => {
  const urls = ["http://api:3000", "http://localhost:3000", "http://orders.internal", "http://api:3001"];
  await simulate({
    seeds: 1,
    faults: false,
    aliases: { "orders.internal:80": "api:3000" },
    processes: {
      api: () => void createServer((request, response) => response.end(request.headers.host)).listen(3000),
      async client({ store }) {
        const read = (url: string) =>
          fetch(url).then(
            (response) => response.text(),
            ({ cause }) => cause.code,
          );
        await store.set("hosts", await Promise.all(urls.map(read)));
      },
    },
    check: ({ store }) =>
      expect(store.get("hosts")).toEqual(["api:3000", "localhost:3000", "orders.internal", "ECONNREFUSED"]),
  });
});

test.each<[Partial<SimulationOptions>, string | RegExp]>([
  [{ processes: { api: { entry: "dist/missing.js" } } }, "Has the service been built?"],
  [{ processes: { api: { entry: fileURLToPath(import.meta.url) } } }, /is TypeScript\. [^?]*$/],
  [{ aliases: { kafka: "kafka" } }, "a host and a port"],
  [{ aliases: { "db:5432": "postgresql" } }, "one of kafka, postgres, schemaRegistry, api"],
  [{ requests: { orders: { to: "api", input: [{ method: "GET", path: "/", body: 1 }] } } }, "input[0] is invalid"],
  [{ processes: { api() {} }, settleMs: 2000, seeds: 1, faults: false }, "for process api to listen on a port"],
])("rejects %j", async (options, message) => {
  await expect(simulate({ ...orders({}), ...options })).rejects.toThrow(message);
});
