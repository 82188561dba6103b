/** @module-tag long */
import { createServer } from "node:http";
import net from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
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
    message: expect.stringMatching(/lacks? a result/),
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

const QUIET = { seeds: 1, faults: false, durationMs: 200, settleMs: 3000, stableMs: 1000, check() {} } as const;
const serve = (port: number, status = 200) => void createServer((_, out) => out.writeHead(status).end()).listen(port);

test("requests reach a process with uppercase letters, and drop copied framing headers", async () => {
  const headers = { "Content-Length": "99", "transfer-encoding": "chunked" };
  await simulate({
    ...QUIET,
    processes: { ordersApi: () => serve(3000) },
    requests: { orders: { to: "ordersApi", input: [{ path: "/", body: {}, headers }] } },
    check: ({ requests }) => expect(requests("orders")).toMatchObject([{ status: 200 }]),
  });
});

test("rejects requests to a process whose name is not a host name", async () => {
  const options = { ...QUIET, processes: { "my api"() {} }, requests: { orders: { to: "my api", input } } };
  await expect(simulate(options)).rejects.toThrow("its name must be a host name");
});

test("requests to a process with two ports must name one, even if the second opens late", async () => {
  const processes = { api: () => [serve(9464, 404), setTimeout(serve, 500, 3000)] };
  const run = (to: string) => simulate({ ...QUIET, processes, requests: { orders: { to, input } } });
  await expect(run("api")).rejects.toThrow('3000 and 9464, so its requests must name one, as in "to": "api:3000"');
  await run("api:3000");
});

test("a port on localhost refuses connections until it is open, and is an escape if it never is", async () => {
  const run = (port: number) =>
    simulate({
      ...QUIET,
      processes: {
        api: () => sleep(500).then(() => serve(port)),
        async worker({ store }) {
          while (!(await fetch("http://localhost:3000").catch(() => null))) await sleep(200);
          await store.set("done", true);
        },
      },
      check: ({ store }) => expect(store.get("done")).toBe(true),
    });
  await run(3000);
  await expect(run(3001)).rejects.toMatchObject({ kind: "escape", message: expect.stringContaining("localhost:3000") });
});

test("rejects a connection to a server that does not speak HTTP", async () => {
  const processes = {
    api: () => net.createServer().listen(4000),
    worker: () => sleep(100).then(() => net.connect(4000, "api")),
  };
  await expect(simulate({ ...QUIET, processes })).rejects.toThrow("can serve only HTTP");
});

test("a check may lack inputs if faults have failed all requests, but not if the service rejects them", async () => {
  const counts = new Set<number>();
  const run = (status: number) =>
    simulate({
      ...QUIET,
      seeds: 6,
      faults: ["httpErrors"],
      processes: { api: () => serve(3000, status) },
      requests: { orders: { to: "api", input: input.slice(0, 1) } },
      async check({ requests }) {
        const accepted = (await Promise.resolve(requests("orders"))).filter(({ isAcknowledged }) => isAcknowledged);
        atLeastOnce(accepted, accepted, { id: ({ index }) => index });
        counts.add(accepted.length);
      },
    });
  await run(200);
  expect(counts).toContain(0);
  await expect(run(500)).rejects.toThrow("there are no inputs to check");
});

test("entry points that make no request get other faults in place of HTTP faults", async () => {
  const api = { entry, env: { BROKER: "localhost:9092" } };
  const faults = ["httpErrors", "httpLostResponses", "brokerCrashes"] as const;
  const { runs } = await simulate({ ...QUIET, processes: { one: api, other: api }, faults, seeds: 8 });
  expect(runs.filter((run) => run.faults === 0)).toEqual([]);
});
