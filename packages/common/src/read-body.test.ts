import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { readBody } from "./read-body.ts";

test("serves the request that follows an oversized body on the same connection", async () => {
  const server = createServer(async (request, response) => {
    response.end(`[${(await readBody(request, 10))?.length}]`);
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const post = (bytes: number, connection: string) =>
    `POST / HTTP/1.1\r\nHost: a\r\nConnection: ${connection}\r\nContent-Length: ${bytes}\r\n\r\n${"x".repeat(bytes)}`;
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  socket.write(post(2_000_000, "keep-alive") + post(10, "close"));
  expect((await socket.toArray()).join("").match(/\[\w+\]/g)).toEqual(["[undefined]", "[10]"]);
});
