import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { connect } from "node:tls";
import { issue } from "@chronik/credentials/testing";
import { afterEach, expect, it } from "vitest";
import { type AdminServerOptions, openAdminServer } from "./admin-server.ts";
import type { HttpServer } from "./http-server.ts";
import type { AdminFeatures } from "./routes.ts";
import { named, testRoutes } from "./testing/test-routes.ts";

let server: HttpServer | undefined;
afterEach(() => server?.close());

async function open(options: Partial<AdminServerOptions & AdminFeatures> = {}) {
  const progress = { isReady: false, description: "startup 5/7: waiting for a controller", standing: null };
  const routes = testRoutes({ progress, status: () => ({ raft: { term: 3 } }), ...options });
  server = await openAdminServer({ host: "127.0.0.1", port: 0 }, { routes, ...options });
  const get = async (path: string, init?: RequestInit) => {
    const response = await fetch(`http://127.0.0.1:${server?.port}${path}`, init);
    return [response.status, await response.text()];
  };
  return { progress, get };
}

it("/readyz reports readiness and the startup step", async () => {
  const { progress, get } = await open();
  expect(await get("/readyz")).toEqual([503, "startup 5/7: waiting for a controller\n"]);
  progress.isReady = true;
  progress.description = "ready";
  expect(await get("/readyz?verbose")).toEqual([200, "ready\n"]);
  Object.assign(progress, { isFailedOver: true, description: "stalled" });
  expect(await get("/readyz")).toEqual([503, "stalled\n"]);
});

it("counts requests with a wrong token, but not those without one", async () => {
  let count = 0;
  const { get } = await open({ token: "right", onInvalidToken: () => void count++ });
  await get("/status");
  await get("/status", { headers: { authorization: "Bearer right" } });
  expect(count).toBe(0);
  await get("/status", { headers: { authorization: "Bearer wrong" } });
  expect(count).toBe(1);
});

it("/healthz returns 200 as long as the process responds", async () => {
  const { get } = await open();
  expect(await get("/healthz")).toEqual([200, "alive\n"]);
});

it("/status is JSON", async () => {
  const { get } = await open();
  const [status, body] = await get("/status");
  expect(status).toBe(200);
  expect(JSON.parse(body as string)).toEqual({
    ready: false,
    state: "startup 5/7: waiting for a controller",
    raft: { term: 3 },
  });
});

it("returns 500 if reading the status fails", async () => {
  const { get } = await open({
    status: () => {
      throw new Error("bug");
    },
  });
  expect(await get("/status")).toEqual([500, "cannot read the status: bug\n"]);
  expect((await get("/healthz"))[0]).toBe(200);
});

it("rejects unknown paths and methods", async () => {
  const { get } = await open();
  expect((await get("/nothing"))[0]).toBe(404);
  expect((await get("/readyz", { method: "POST" }))[0]).toBe(405);
});

it("with a token, keeps health checks public and protects everything else", async () => {
  const { get } = await open({ token: "the-token-of-this-test" });
  const status = async (authorization?: string) => {
    return (await get("/status", authorization === undefined ? {} : { headers: { authorization } }))[0];
  };
  expect(await Promise.all([status(), status("Bearer the-token"), status("Basic the-token-of-this-test")])).toEqual([
    401, 401, 401,
  ]);
  expect(await status("Bearer the-token-of-this-test")).toBe(200);
  expect([(await get("/readyz"))[0], (await get("/livez"))[0]]).toEqual([503, 200]);
  expect((await get("/test/createTopic", { method: "POST" }))[0]).toBe(401);
});

const BEARER = { authorization: "Bearer the-token-of-this-test" };
const REBOUND = { host: "pages.example:9292", origin: "http://pages.example:9292", "sec-fetch-site": "same-origin" };

it.each([
  [200, {}],
  [200, { host: "localhost:9292", origin: "http://localhost:9292", "sec-fetch-site": "same-origin" }],
  [200, { ...BEARER, host: "node1.example:9292" }],
  [403, { origin: "https://pages.example" }],
  [403, { origin: "null" }],
  [403, { host: "localhost:9292", origin: "http://localhost:3000" }],
  [403, { "sec-fetch-site": "cross-site" }],
  [403, { "sec-fetch-site": "same-site" }],
  [403, { ...BEARER, origin: "https://pages.example" }],
  [403, REBOUND],
  [200, { ...BEARER, origin: "https://proxy.example", "sec-fetch-site": "same-origin" }],
  [200, { ...BEARER, origin: "http://proxy.example", "x-forwarded-host": "proxy.example, inner.example" }],
  [403, { ...BEARER, origin: "http://pages.example", "x-forwarded-host": "proxy.example" }],
  [403, { ...BEARER, origin: "http://a.example", "x-forwarded-host": "a.example", "sec-fetch-site": "cross-site" }],
  [403, { origin: "https://proxy.example", "sec-fetch-site": "same-origin" }],
])("responds with %i to a POST with %j on every route", async (status, headers) => {
  const route = { method: "POST", handle: named("route") } as const;
  const token = "authorization" in headers ? "the-token-of-this-test" : null;
  await open({
    token,
    routes: [
      { ...route, path: "/guarded", access: "admin" },
      { ...route, path: "/open", access: "public" },
    ],
  });
  for (const path of ["/guarded", "/open"]) {
    const sent = request({ host: "127.0.0.1", port: server!.port, path, method: "POST", headers }).end();
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    expect(response.resume().statusCode).toBe(status);
  }
});

it.each([
  ["GET", "/", "page"],
  ["GET", "/console", "page"],
  ["GET", "/console/console.js?v=1", "page"],
  ["POST", "/api/token", "token"],
  ["GET", "/api/token", "cluster"],
  ["DELETE", "/api/session", "session"],
  ["GET", "/api/timeline?from=1", "timeline"],
  ["GET", "/api/topics/orders", "cluster"],
])("passes %s %s to the console's %s handler without the token", async (method, path, handler) => {
  const { get } = await open({ token: "the-token-of-this-test" });
  expect(await get(path, { method })).toEqual([200, `${handler}\n`]);
});

it.each([
  ["GET", "/metrics", 200],
  ["POST", "/test/pause", 200],
  ["GET", "/consoles", 404],
  ["GET", "/api", 404],
  ["GET", "/readyz/", 404],
  ["POST", "/can-stop", 405],
  ["POST", "/nothing", 405],
])("requires the token for %s %s, and then responds with %i", async (method, path, status) => {
  const { get } = await open({ token: "the-token-of-this-test", testControls: named("controls") });
  expect((await get(path, { method }))[0]).toBe(401);
  expect((await get(path, { method, headers: BEARER }))[0]).toBe(status);
});

it.each([
  ["GET", "/metrics", 200],
  ["GET", "/status", 200],
  ["POST", "/test/pause", 403],
])("without a token, responds to a relayed %s %s with %i", async (method, path, status) => {
  const { get } = await open({ testControls: named("controls") });
  expect((await get(path, { method, headers: { "x-forwarded-for": "192.0.2.1" } }))[0]).toBe(status);
});

it("serves HTTPS with the current certificate", async () => {
  const [first, second] = ["CN=first", "CN=second"].map((name) => issue({ subject: [name] }));
  let { key, certificate: cert } = first!;
  let context = { key, cert };
  await open({ tls: () => context });
  const subject = async () => {
    const socket = connect({ port: server!.port, host: "127.0.0.1", rejectUnauthorized: false });
    await once(socket, "secureConnect");
    const { CN } = socket.getPeerCertificate().subject;
    socket.write("GET /livez HTTP/1.0\r\n\r\n");
    const [response] = await once(socket, "data");
    return [CN, String(response).split("\r\n")[0]];
  };
  expect(await subject()).toEqual(["first", "HTTP/1.1 200 OK"]);
  ({ key, certificate: cert } = second!);
  context = { key, cert };
  expect(await subject()).toEqual(["second", "HTTP/1.1 200 OK"]);
});

it("explains why it cannot listen", async () => {
  await open();
  const address = { host: "127.0.0.1", port: server!.port };
  await expect(openAdminServer(address, { routes: [] })).rejects.toThrow(
    `admin listener: port ${address.port} is in use by another process (127.0.0.1:${address.port}); change ` +
      "chronik.admin.port (--admin-port), or free the address",
  );
});
