import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { serveTimeline } from "./timeline-route.ts";

const nowMs = Date.UTC(2026, 11, 24, 15);

let server: Server;
let url: string;

beforeAll(async () => {
  const between = (fromMs: number, toMs: number) => ({ fromMs, toMs }) as never;
  server = createServer((request, response) => serveTimeline(request, response, between, nowMs));
  await once(server.listen(0, "127.0.0.1"), "listening");
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/timeline`;
});
afterAll(() => void server.close());

async function send(query: string, method = "GET") {
  const response = await fetch(url + query, { method });
  return [response.status, (await response.json()) as { readonly error?: string }] as const;
}

test("returns the last 15 minutes or the requested range", async () => {
  expect(await send("")).toEqual([200, { fromMs: nowMs + 1 - 900_000, toMs: nowMs + 1 }]);
  expect(await send("?from=1000&to=2000.5")).toEqual([200, { fromMs: 1000, toMs: 2000 }]);
  const iso = "?from=2026-12-24T15:00:00+01:00&to=2026-12-24T15:00:00Z";
  expect(await send(iso)).toEqual([200, { fromMs: nowMs - 3_600_000, toMs: nowMs }]);
});

test("takes a time without a zone for UTC", async () => {
  expect(await send("?from=2026-12-24T14:00&to=2026-12-24T15:00:00")).toEqual([
    200,
    { fromMs: nowMs - 3_600_000, toMs: nowMs },
  ]);
});

test.each(["?from=yesterday", "?from=2026-02-30T12:00", "?to=at 3", "?from=-1", "?to=1e99"])(
  "rejects %s and explains the time format",
  async (query) => {
    const [status, { error }] = await send(query);
    expect([status, error]).toEqual([400, expect.stringContaining("such as 2026-12-24T15:00:00Z")]);
  },
);

test("sends the same headers as other console responses", async () => {
  const { headers } = await fetch(url);
  expect(Object.fromEntries(headers)).toMatchObject({
    "content-type": "application/json; charset=utf-8",
    "cache-control": "no-store",
    "x-content-type-options": "nosniff",
    "content-security-policy": expect.stringContaining("default-src 'none'"),
    "cross-origin-resource-policy": "same-origin",
  });
});

test("rejects an inverted range and methods that modify state", async () => {
  expect(await send("?from=2000&to=1000")).toEqual([400, { error: "from must be before to" }]);
  expect((await send("", "POST"))[0]).toBe(405);
});
