import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { type Authorizer, MemorySchemaLog, type SchemaLog, SchemaRegistry } from "../src/index.ts";

async function serve(log: SchemaLog = new MemorySchemaLog(), authorizer?: Authorizer) {
  const server = createServer(new SchemaRegistry({ log, authorizer, onError: () => {} }).handle).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  return async (line: string, body?: object, headers?: object): Promise<unknown> => {
    const [method, path] = line.split(" ") as [string, string];
    const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, {
      method,
      headers: { "content-type": "application/json", ...headers },
      body: body ? JSON.stringify(body) : null,
    });
    const json = await response.json();
    return response.ok ? json : (json as { error_code: number }).error_code;
  };
}

const fixed = (size: number) => ({ schema: `{"type":"fixed","name":"F","size":${size}}` });
const user = { schema: '["null","F"]', references: [{ name: "F", subject: "a", version: 1 }] };

test("registers, evolves, references and deletes schemas", async () => {
  const send = await serve();
  expect(await send("POST /subjects/a/versions", fixed(1))).toMatchObject({ id: 1, version: 1 });
  expect(await send("POST /subjects/a/versions", fixed(2))).toBe(409);
  expect(await send("POST /subjects/a/versions", { schema: "{" })).toBe(42201);
  expect(await send("GET /config/a")).toBe(40408);
  expect(await send("PUT /config/a", { compatibility: "NONE" })).toEqual({ compatibility: "NONE" });
  expect(await send("POST /subjects/a/versions", fixed(2))).toMatchObject({ id: 2, version: 2 });
  expect(await send("POST /subjects/a", fixed(1))).toMatchObject({ id: 1, version: 1 });
  expect(await send("POST /subjects/b/versions", user)).toMatchObject({ id: 3 });
  expect(await send("GET /subjects/a/versions/1/referencedby")).toEqual([3]);
  expect(await send("DELETE /subjects/a")).toBe(42206);
  expect(await send("DELETE /subjects/b")).toEqual([1]);
  expect(await send("GET /schemas/ids/3")).toMatchObject(user);
  expect(await send("PUT /mode/c", { mode: "IMPORT" })).toEqual({ mode: "IMPORT" });
  expect(await send("POST /subjects/c/versions", { ...fixed(3), id: 1 })).toBe(42205);
  expect(await send("POST /subjects/c/versions", { ...fixed(3), id: 9 })).toMatchObject({ id: 9 });
});

test("does not issue an id again after permanent deletion, compaction and a restart", async () => {
  const log = new MemorySchemaLog();
  const send = await serve(log);
  await send("POST /subjects/a/versions", fixed(1));
  await send("DELETE /subjects/a");
  expect(await send("DELETE /subjects/a?permanent=true")).toEqual([1]);
  const latest = new Map((await log.read(0)).records.map((record) => [String(record.key), record]));
  const restarted = await serve(new MemorySchemaLog([...latest.values()].filter(({ value }) => value !== null)));
  expect(await restarted("GET /schemas/ids/1")).toBe(40403);
  expect(await restarted("POST /subjects/a/versions", fixed(2))).toMatchObject({ id: 2 });
});

test("three registries issue distinct ids although every second append reports a failure", async () => {
  const memory = new MemorySchemaLog();
  let appends = 0;
  const log: SchemaLog = {
    read: (offset) => memory.read(offset),
    async append(records, expected) {
      const isWritten = await memory.append(records, expected);
      if (appends++ % 2 === 0) throw new Error("connection lost");
      return isWritten;
    },
  };
  const nodes = [await serve(log), await serve(log), await serve(log)];
  const writes = Array.from({ length: 12 }, (_, n) => nodes[n % 3]!(`POST /subjects/s${n}/versions`, fixed(n + 1)));
  for (const [n, { id }] of ((await Promise.all(writes)) as { id: number }[]).entries()) {
    expect(await nodes[(n + 1) % 3]!(`GET /schemas/ids/${id}`)).toMatchObject(fixed(n + 1));
  }
});

test("enforces permissions, and rejects writes from web pages", async () => {
  const log = new MemorySchemaLog();
  const open = await serve(log);
  await open("POST /subjects/a/versions", fixed(1));
  expect(await open("POST /subjects/b/versions", fixed(1), { "content-type": "text/plain" })).toBe(415);
  expect(await open("DELETE /subjects/a", undefined, { origin: "http://page.example" })).toBe(40301);
  const send = await serve(log, {
    challenge: "Basic",
    authenticate: async ({ authorization }) =>
      authorization ? { filter: async (_, subjects) => subjects.filter((subject) => subject === "b") } : null,
  });
  const headers = { authorization: "b" };
  expect(await send("GET /subjects")).toBe(40101);
  expect(await send("GET /subjects", undefined, headers)).toEqual([]);
  expect(await send("GET /schemas/ids/1", undefined, headers)).toBe(40301);
  expect(await send("POST /subjects/b/versions", user, headers)).toBe(40301);
});
