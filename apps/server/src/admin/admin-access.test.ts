import type { IncomingMessage } from "node:http";
import { expect, it } from "vitest";
import { denialOf } from "./admin-access.ts";

function request(remoteAddress: string, host: string): IncomingMessage {
  return { socket: { remoteAddress }, headers: { host } } as unknown as IncomingMessage;
}

it.each([
  ["127.0.0.1", "localhost:9292", undefined],
  ["::ffff:127.0.0.1", "127.0.0.1:9292", undefined],
  ["::1", "[::1]:9292", undefined],
  ["10.0.0.7", "10.0.0.1:9292", "remote clients can access only the health checks; set chronik.admin.token"],
  ["127.0.0.1", "pages.example:9292", "the Host header names another machine"],
])("without a token, a request from %s for host %s gets: %s", (remoteAddress, host, message) => {
  expect(denialOf(request(remoteAddress, host), null)?.description).toBe(message);
});
