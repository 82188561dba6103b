import type { IncomingMessage } from "node:http";
import { expect, it } from "vitest";
import { exposesPassword } from "./password-policy.ts";

const REMOTE = { address: "192.0.2.1", protocol: "SASL_SSL", isEncrypted: false, isAdmin: false } as const;

it.each([
  [{}, true],
  [{ isEncrypted: true }, false],
  [{ address: "127.0.0.1" }, false],
  [{ protocol: "SASL_PLAINTEXT" }, false],
  [{ isAdmin: true }, false],
] as const)("a remote viewer of a SASL_SSL node over HTTP, with %j, is rejected: %s", (changes, expected) => {
  const { address, protocol, isEncrypted, isAdmin } = { ...REMOTE, ...changes };
  const node = { isEncrypted, access: { requiresToken: true, isAdmin: () => isAdmin } };
  const listener = { name: protocol, bind: { host: "", port: 9092 }, security: { protocol, settings: new Map() } };
  const visit = { request: {} as IncomingMessage, address };
  expect(exposesPassword(node, { listener, mechanisms: ["PLAIN"] }, visit)).toBe(expected);
});
