import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { type Auditor, type Authorizer, MemorySchemaLog, SchemaRegistry } from "../src/index.ts";
import { fixed } from "./serve.ts";

async function serveAudited(authorizer?: Authorizer) {
  const log = new MemorySchemaLog();
  const lines: string[] = [];
  const auditor: Auditor = {
    onWrite: (line, changes) => (outcome) => void lines.push(`${outcome} ${line}: ${changes.join("; ")}`),
    onDenied: (line) => void lines.push(`denied ${line}`),
  };
  const registry = new SchemaRegistry({ log, onError: () => {} });
  const server = createServer((...exchange) => registry.serve(...exchange, { authorizer, auditor }));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const open = (method: string, path: string) =>
    request({ host: "127.0.0.1", port, method, path, headers: { "content-type": "application/json" } });
  const send = async (method: string, path: string, body?: object) => {
    const [response] = await once(open(method, path).end(body && JSON.stringify(body)), "response");
    return response.resume().statusCode;
  };
  return { log, lines, server, open, send };
}

test("reports each change with its subject, however the path is spelled, and nothing else", async () => {
  const { lines, send } = await serveAudited();
  await send("POST", "//subjects/%61/versions/?normalize=false", fixed(1));
  await send("POST", "/subjects/a/versions", fixed(1));
  await send("POST", "/subjects/a/versions", fixed(2));
  await send("POST", "/subjects/a", fixed(1));
  await send("PUT", "/config", { compatibility: "NONE", defaultMetadata: { properties: { key: "secret" } } });
  await send("POST", "/subjects/a/versions", fixed(2));
  await send("PUT", "/config/b", { alias: "a" });
  await send("DELETE", "/subjects/b/versions/1");
  await send("DELETE", `${"/".repeat(2000)}subjects/a`);
  await send("DELETE", "/subjects/a?permanent=true");
  await send("PUT", "/mode/a", { mode: "READONLY" });
  await send("DELETE", "/mode/a");
  expect(lines).toEqual([
    "stored POST /subjects/a/versions: subject a: registered version 1 with id 1",
    expect.stringMatching(/^stored PUT \/config: registry: set .*compatibilityLevel=NONE/),
    "stored POST /subjects/a/versions: subject a: registered version 2 with id 2",
    expect.stringMatching(/^stored PUT \/config\/b: subject b: set .*alias=a/),
    "stored DELETE /subjects/b/versions/1: subject a: soft-deleted version 1 with id 1",
    expect.stringContaining("stored DELETE /subjects/a: subject a: soft-deleted all versions up to 2"),
    expect.stringContaining("subject a: permanently deleted 2 versions from 1 to 2"),
    "stored PUT /mode/a: subject a: set mode=READONLY",
    "stored DELETE /mode/a: subject a: deleted mode",
  ]);
  expect(lines.join()).not.toContain("secret");
});

test("reports a write whose client has disconnected, and one whose outcome is unknown", async () => {
  const { log, lines, server, open, send } = await serveAudited();
  const append = log.append.bind(log);
  const closed = once(server, "connection").then(([socket]) => once(socket, "close"));
  const leaving = open("PUT", "/mode/a").on("error", () => {});
  const spy = vi.spyOn(log, "append").mockImplementationOnce(async (...args) => {
    leaving.destroy();
    await closed;
    return append(...args);
  });
  leaving.end('{"mode":"READONLY"}');
  await vi.waitFor(() => expect(lines).toEqual(["stored PUT /mode/a: subject a: set mode=READONLY"]), { interval: 2 });
  spy.mockRejectedValue(new Error("timed out"));
  expect(await send("DELETE", "/mode/a")).toBe(500);
  expect(lines.at(-1)).toBe("unknown DELETE /mode/a: subject a: deleted mode");
});

test("rejects a write whose client lost its permission while it held back the body", async () => {
  const filter = vi.fn(async (_: unknown, subjects: readonly (string | null)[]) => subjects);
  const { lines, open } = await serveAudited({ challenge: "Basic", authenticate: async () => ({ filter }) });
  const slow = open("PUT", "/mode/a");
  slow.write("{");
  await vi.waitFor(() => expect(filter).toHaveBeenCalled(), { interval: 2 });
  filter.mockResolvedValue([]);
  const [response] = await once(slow.end('"mode":"READONLY"}'), "response");
  expect([response.statusCode, lines]).toEqual([403, ["denied PUT /mode/a"]]);
});
