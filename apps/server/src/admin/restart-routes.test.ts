import { once } from "node:events";
import { get as httpGet, type IncomingMessage } from "node:http";
import type { BrokerNode, NodeStanding, StopVerdict } from "@chronik/broker";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { openAdminServer } from "./admin-server.ts";
import type { HttpServer } from "./http-server.ts";
import { testRoutes } from "./testing/test-routes.ts";

const CALM: NodeStanding = {
  reachesMajority: true,
  replicas: 12,
  behind: 0,
  needing: 0,
  alone: 0,
  hasDecidingVote: false,
  hasCorruptStartupFile: false,
};

const YES: StopVerdict = { ok: true, reason: "" };
const NEEDED: StopVerdict = { ok: false, reason: "2 partitions have too few other replicas in sync" };

let verdict: StopVerdict;
const canStop = vi.fn<BrokerNode["canStop"]>((_, done) => void setImmediate(() => done(verdict)));
let server: HttpServer;
const progress: { isReady: boolean; description: string; standing: NodeStanding | null } = {
  isReady: true,
  description: "ready",
  standing: CALM,
};
const starting = { isReady: false, description: "startup 5/7: waiting for a controller", standing: null };
const info = vi.fn();
const warn = vi.fn();
const TOKEN = "the-admin-token";

beforeEach(async () => {
  Object.assign(progress, { isReady: true, description: "ready", standing: CALM });
  verdict = YES;
  canStop.mockClear();
  info.mockClear();
  warn.mockClear();
  server = await open(null);
});
afterEach(() => server.close());

function open(token: string | null): Promise<HttpServer> {
  const logger = { debug: info, info, warn, error: warn };
  const routes = testRoutes({ progress, logger, token, broker: () => ({ canStop }) });
  return openAdminServer({ host: "127.0.0.1", port: 0 }, { routes, token });
}

async function get(path: string, init: RequestInit = {}) {
  const response = await fetch(`http://127.0.0.1:${server.port}${path}`, init);
  return [response.status, (await response.text()).trim()];
}

it("reports that the node is in sync", async () => {
  expect(await get("/in-sync")).toEqual([200, "in sync: 12 replicas"]);
  expect(await get("/can-stop")).toEqual([200, "yes"]);
});

it("reports why the node is not in sync", async () => {
  progress.standing = { ...CALM, behind: 3 };
  expect(await get("/in-sync")).toEqual([503, "3 of 12 replicas are not in sync"]);
  progress.standing = { ...CALM, reachesMajority: false };
  expect(await get("/in-sync")).toEqual([503, "unknown: this node cannot reach a majority of the voters"]);
  Object.assign(progress, starting);
  expect(await get("/in-sync")).toEqual([503, "startup 5/7: waiting for a controller"]);
});

it("reports why the node should not be stopped now", async () => {
  verdict = NEEDED;
  expect(await get("/can-stop")).toEqual([503, "not now: 2 partitions have too few other replicas in sync"]);
});

it("takes the lease unless the client declines it", async () => {
  for (const query of ["", "?wait=1", "?lease=true", "?lease=false&wait=1"]) await get(`/can-stop${query}`);
  await fetch(`http://127.0.0.1:${server.port}/can-stop`, { method: "HEAD" });
  expect(canStop.mock.calls.map(([{ lease }]) => lease)).toEqual([true, true, true, false, false]);
  expect(await get("/can-stop?lease=no")).toEqual([400, "lease must be true or false"]);
});

it("allows stopping a node that serves no clients, or a standalone node", async () => {
  progress.standing = { ...CALM, alone: 2 };
  const words = "yes; 2 partitions have no other replica and will be unavailable";
  expect(await get("/can-stop")).toEqual([200, words]);
  Object.assign(progress, starting);
  expect(await get("/can-stop?wait=3600")).toEqual([
    200,
    "yes: it serves no clients (startup 5/7: waiting for a controller)",
  ]);
});

it("waits until the node can be stopped, and logs the reason", async () => {
  verdict = NEEDED;
  const response = get("/can-stop?wait=3600");
  await vi.waitFor(() => expect(info).toHaveBeenCalledTimes(1), { timeout: 60_000 });
  expect(info.mock.calls[0]?.[0]).toBe(
    "a /can-stop request is waiting: not now: 2 partitions have too few other replicas in sync",
  );
  verdict = YES;
  expect(await response).toEqual([200, "yes"]);
});

it("responds immediately if too many requests are waiting, so that health checks still work", async () => {
  verdict = NEEDED;
  const responses = Array.from({ length: 9 }, () => get("/can-stop?wait=3600"));
  expect((await Promise.race(responses))[0]).toBe(503);
  expect(info).toHaveBeenCalledTimes(1);
  verdict = YES;
  expect((await Promise.all(responses)).map(([status]) => status).sort()).toEqual([...Array(8).fill(200), 503]);
});

it.runIf(process.platform === "linux")("lets another host wait although one host has taken every slot", async () => {
  verdict = NEEDED;
  const path = "/can-stop?wait=3600";
  const statuses: unknown[] = [];
  const flood = Array.from({ length: 9 }, async () => statuses.push((await get(path))[0]));
  await Promise.race(flood);
  const other = once(httpGet({ host: "127.0.0.1", port: server.port, path, localAddress: "127.0.0.2" }), "response");
  await vi.waitFor(() => expect(statuses).toEqual([503, 503]), { timeout: 10_000 });
  verdict = YES;
  const [response] = (await other) as [IncomingMessage];
  expect(response.resume().statusCode).toBe(200);
  await Promise.all(flood);
});

it("returns 503 when the wait times out", async () => {
  verdict = NEEDED;
  expect((await get("/can-stop?wait=1"))[0]).toBe(503);
});

it.each(["x", "-1", "3601", "1.5", ""])("rejects a wait of %j seconds", async (wait) => {
  expect(await get(`/can-stop?wait=${wait}`)).toEqual([400, "wait must be a number of seconds, at most 3600"]);
});

it("handles only GET and HEAD", async () => {
  expect((await get("/in-sync", { method: "POST" }))[0]).toBe(405);
});

describe("with an admin token", () => {
  const leases = () => canStop.mock.calls.map(([{ lease }]) => lease);

  beforeEach(async () => {
    await server.close();
    server = await open(TOKEN);
  });

  it("takes the lease for a request that has the token", async () => {
    const headers = { authorization: `Bearer ${TOKEN}` };
    expect(await get("/can-stop", { headers })).toEqual([200, "yes"]);
    expect(await get("/can-stop?lease=false", { headers })).toEqual([200, "yes"]);
    expect(leases()).toEqual([true, false]);
    expect(warn).not.toHaveBeenCalled();
  });

  it("takes no lease without the token, and reports that in the response and once in the log", async () => {
    const withoutLease = [200, expect.stringMatching(/^yes; no lease was taken: send Authorization: Bearer/)];
    expect(await get("/can-stop")).toEqual(withoutLease);
    expect(await get("/can-stop?lease=true")).toEqual(withoutLease);
    expect(await get("/can-stop", { headers: { authorization: "Basic cHJveHk6cHJveHk=" } })).toEqual(withoutLease);
    expect(leases()).toEqual([false, false, false]);
    expect(warn.mock.calls).toEqual([[expect.stringContaining("takes no lease"), { address: "127.0.0.1" }]]);
  });

  it("still makes a request without the token wait", async () => {
    verdict = NEEDED;
    const response = get("/can-stop?wait=3600");
    await vi.waitFor(() => expect(info).toHaveBeenCalled(), { timeout: 60_000 });
    verdict = YES;
    expect((await response)[0]).toBe(200);
    expect(leases()).not.toContain(true);
  });

  it("needs no token, and logs nothing, for a check that declines the lease", async () => {
    expect(await get("/in-sync")).toEqual([200, "in sync: 12 replicas"]);
    expect(await get("/can-stop?lease=false")).toEqual([200, "yes"]);
    expect(await get("/can-stop", { method: "HEAD" })).toEqual([200, ""]);
    expect(warn).not.toHaveBeenCalled();
  });

  it.each(["Bearer wrong", "bearer wrong", "Bearer "])("rejects the credentials %j", async (authorization) => {
    expect(await get("/can-stop", { headers: { authorization } })).toEqual([
      401,
      expect.stringMatching("invalid token"),
    ]);
    expect(canStop).not.toHaveBeenCalled();
  });
});
