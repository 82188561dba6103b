import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { createProxyServer, type Fault, type ProxyBehavior } from "./store-proxy-server.ts";

const BODY = Buffer.alloc(300_000, "object");

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Starts a proxy in front of a server that records complete requests, and responds to each GET with `BODY`. */
async function setUp(behavior: ProxyBehavior) {
  const executed: string[] = [];
  const store = createServer((incoming, outgoing) => {
    incoming.resume().on("end", () => {
      executed.push(incoming.method!);
      outgoing.end(incoming.method === "GET" ? BODY : undefined);
    });
  });
  const { server, counts } = createProxyServer(await listen(store), behavior);
  return { url: await listen(server), counts, executed };
}

const download = async (url: string) => Buffer.from(await (await fetch(url)).arrayBuffer());
const failWith = (fault: Fault): ProxyBehavior => ({ nextFault: () => fault });

it("forwards requests, and counts them and their bytes", async () => {
  const { url, counts } = await setUp({ latencyMs: 1 });
  expect((await download(`${url}/key`)).equals(BODY)).toBe(true);
  await fetch(`${url}/key`, { method: "PUT", body: BODY });
  expect(counts).toEqual({
    requests: 2,
    downloadedBytes: BODY.length,
    uploadedBytes: BODY.length,
    discardedBytes: 0,
  });
});

it.each([
  ["slowDown", 503, "SlowDown"],
  ["internalError", 500, "InternalError"],
] as const)("responds to %s with an S3 error", async (fault, status, code) => {
  const { url, executed } = await setUp(failWith(fault));
  const response = await fetch(url, { method: "PUT", body: BODY });
  expect([response.status, executed]).toEqual([status, []]);
  expect(await response.text()).toContain(`<Code>${code}</Code>`);
});

it("resets a connection without forwarding the request", async () => {
  const { url, executed } = await setUp(failWith("reset"));
  await expect(fetch(url)).rejects.toThrow();
  expect(executed).toEqual([]);
});

it("resets a connection in the middle of a download or an upload, or before an empty response", async () => {
  const { url, counts, executed } = await setUp(failWith("resetInBody"));
  await expect(download(url)).rejects.toThrow();
  await expect(fetch(url, { method: "PUT", body: BODY })).rejects.toThrow();
  await expect(fetch(url, { method: "DELETE" })).rejects.toThrow();
  expect(counts).toMatchObject({ downloadedBytes: BODY.length / 2, uploadedBytes: BODY.length / 2 });
  expect(executed).toEqual(["GET", "DELETE"]);
});

it("limits the rate that downloads share", async () => {
  const { url } = await setUp({ bytesPerS: 20 * BODY.length });
  const startMs = performance.now();
  for (const body of await Promise.all([download(url), download(url)])) expect(body.equals(BODY)).toBe(true);
  expect(performance.now() - startMs).toBeGreaterThan(90);
});

it("discards only large uploads", async () => {
  const { url, counts, executed } = await setUp({ storedBytesMax: 10 });
  for (const body of [BODY, "small"]) expect((await fetch(url, { method: "PUT", body })).ok).toBe(true);
  expect([counts.discardedBytes, counts.uploadedBytes, executed]).toEqual([BODY.length, 5, ["PUT"]]);
});

it("verifies the first discarded uploads, as a node requires before it trusts a checksum", async () => {
  const { url } = await setUp({ storedBytesMax: 1 });
  const put = (crc: string) =>
    fetch(url, { method: "PUT", body: "123456789", headers: { "x-amz-checksum-crc32c": crc } });
  expect((await put("AAAAAA==")).status).toBe(400);
  expect((await put("4waSgw==")).headers.get("etag")).toBe('"25f9e794323b453885f5181f1b624d0b"');
});
