import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { MemorySchemaLog, SchemaRegistry } from "../src/index.ts";

const V1 = "application/vnd.schemaregistry.v1+json";
const server = createServer(new SchemaRegistry({ log: new MemorySchemaLog() }).handle);

function request(line: string, body?: object, accept = "*/*"): Promise<Response> {
  const [method, path] = line.split(" ") as [string, string];
  return fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, {
    method,
    headers: { "content-type": V1, accept },
    body: body ? JSON.stringify(body) : null,
  });
}

beforeAll(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  await request("POST /subjects/a/versions", { schema: '{"type":"fixed","name":"F","size":1}' });
  await request("POST /subjects/b/versions", {
    schema: '["F"]',
    references: [{ name: "F", subject: "a", version: 1 }],
  });
});
afterAll(() => void server.close().closeAllConnections());

test.each([
  ["*/*", 200, V1],
  ["application/*", 200, V1],
  ["text/html, *; q=.2", 200, V1],
  [`application/json, ${V1}`, 200, V1],
  ["Application/JSON; charset=utf-8", 200, "application/json"],
  [`${V1}; q=0.5, application/json; q=0.6`, 200, "application/json"],
  [`${V1};q=0, */*`, 200, "application/vnd.schemaregistry+json"],
  ["text/plain", 406, V1],
  ["application/json;q=0", 406, V1],
])("responds to Accept: %s with %i and %s", async (accept, status, type) => {
  const response = await request("GET /subjects", undefined, accept);
  expect([response.status, response.headers.get("content-type")]).toEqual([status, type]);
});

test.each([
  ["GET /schemas/ids/first", undefined, 404, "HTTP 404 Not Found"],
  ["GET /schemas/ids/-1", undefined, 40403, "Schema -1 not found"],
  ["GET /subjects/a/versions/0", undefined, 42202, "between [1, 2^31-1]"],
  ["POST /subjects/new/versions", { schema: "" }, 42201, "Empty schema"],
  ["POST /compatibility/subjects/unknown/versions/1", { schema: '"int"' }, 40402, "Version 1 not found."],
  ["POST /compatibility/subjects/a/versions/0", { schema: '"int"' }, 42202, "not a valid version"],
  ["DELETE /subjects/a", undefined, 42206, "{magic=1,keytype=SCHEMA,subject=a,version=1}."],
])("%s fails with Confluent's code and message", async (line, body, code, message) => {
  const response = await request(line, body);
  expect(await response.json()).toEqual({ error_code: code, message: expect.stringContaining(message) });
});
