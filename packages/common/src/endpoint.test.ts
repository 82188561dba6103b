import { expect, test } from "vitest";
import { isLoopback } from "./endpoint.ts";

test("a host name that begins like a loopback address is not loopback", () => {
  const hosts = ["localhost", "::1", "127.0.0.1", "127.1", "127.example.com", "127.0.0.1.example.com", "10.0.0.1"];
  expect(hosts.filter(isLoopback)).toEqual(["localhost", "::1", "127.0.0.1", "127.1"]);
});
