import { connect } from "node:net";
import type { Metric, MetricSource } from "@chronik/broker";
import { afterEach, expect, it } from "vitest";
import { openAdminServer } from "../admin/admin-server.ts";
import type { HttpServer } from "../admin/http-server.ts";
import { testRoutes } from "../admin/testing/test-routes.ts";
import { metricsRoute } from "./metrics-route.ts";

let server: HttpServer | undefined;
afterEach(() => server?.close());

function sourceOf(samples: Metric["samples"], more: Partial<MetricSource> = {}): MetricSource {
  return { metrics: [{ name: "m", type: "gauge", help: "Help", samples }], prepare: () => [], ...more };
}

async function open(source: MetricSource, token: string | null = null): Promise<string> {
  const routes = testRoutes({ metrics: metricsRoute(() => [source]) });
  server = await openAdminServer({ host: "127.0.0.1", port: 0 }, { routes, token });
  return `http://127.0.0.1:${server.port}/metrics`;
}

function* many(count: number) {
  for (let index = 0; index < count; index++) yield { labels: { topic: "t".repeat(100), index }, value: index };
}

it("sends all metrics, spread over several event loop turns", async () => {
  const url = await open(sourceOf(() => many(50_000)));
  let turns = 0;
  const timer = setInterval(() => turns++, 0);
  const response = await fetch(url);
  const lines = (await response.text()).split("\n");
  clearInterval(timer);
  expect(response.headers.get("content-type")).toBe("text/plain; version=0.0.4; charset=utf-8");
  expect(lines).toHaveLength(50_003);
  expect(lines.at(-2)).toBe(`m{topic="${"t".repeat(100)}",index="49999"} 49999`);
  expect(turns).toBeGreaterThan(2);
});

it("waits for values from other nodes", async () => {
  let fetched = 0;
  const ask = (done: () => void) => {
    setTimeout(() => {
      fetched = 7;
      done();
    }, 20);
  };
  const url = await open(sourceOf(() => [{ labels: {}, value: fetched }], { ask }));
  expect(await (await fetch(url)).text()).toContain("\nm 7\n");
});

it("stops producing output for a stalled or disconnected client", async () => {
  let read = 0;
  const url = await open(
    sourceOf(function* () {
      for (const sample of many(1_000_000)) {
        read++;
        yield sample;
      }
    }),
  );
  const socket = connect(Number(new URL(url).port), "127.0.0.1");
  socket.on("error", () => {});
  socket.write("GET /metrics HTTP/1.1\r\nhost: localhost\r\n\r\n");
  await new Promise((resolve) => socket.once("readable", resolve));
  // The socket's kernel buffer eventually fills up.
  for (let before = -1; before !== read; await new Promise((resolve) => setTimeout(resolve, 100))) before = read;
  socket.destroy();
  expect(read).toBeLessThan(1_000_000);
  expect((await fetch(url.replace("metrics", "livez"))).status).toBe(200);
});

it("reports errors, and never presents a partial response as complete", async () => {
  const url = await open(
    sourceOf(() => {
      throw new Error("bug");
    }),
  );
  const response = await fetch(url);
  expect([response.status, await response.text()]).toEqual([500, "cannot read the metrics: bug\n"]);
  server?.close();
  const half = await open(
    sourceOf(function* () {
      yield* many(100_000);
      throw new Error("bug");
    }),
  );
  await expect(fetch(half).then((result) => result.text())).rejects.toThrow();
});

it("has the access rules of the admin port", async () => {
  const url = await open(
    sourceOf(() => []),
    "the-token-of-this-test",
  );
  const status = async (init?: RequestInit) => (await fetch(url, init)).status;
  expect(await status()).toBe(401);
  expect(await status({ headers: { authorization: "Bearer the-token-of-this-test" } })).toBe(200);
  expect(await status({ headers: { authorization: "Bearer the-token-of-this-test" }, method: "POST" })).toBe(405);
  expect(await status({ headers: { authorization: "Bearer the-token-of-this-test" }, method: "HEAD" })).toBe(200);
});
