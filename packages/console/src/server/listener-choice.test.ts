import type { SecurityProtocol } from "@chronik/common";
import { expect, it } from "vitest";
import type { Listener } from "./console-node.ts";
import { chooseListener, ownHost } from "./listener-choice.ts";

function listener(protocol: SecurityProtocol, settings: Record<string, string> = {}, host = ""): Listener {
  const address = { host, port: 9092 };
  const security = { protocol, settings: new Map(Object.entries(settings)) };
  return { name: protocol, bind: address, security };
}

const scram = { "sasl.enabled.mechanisms": "OAUTHBEARER, SCRAM-SHA-256,PLAIN" };
const oauth = { "sasl.enabled.mechanisms": "OAUTHBEARER" };
const certificate = { "ssl.client.auth": "required" };

it.each([
  ["the only listener", [listener("PLAINTEXT")], "PLAINTEXT", []],
  ["a listener that requires no certificate", [listener("SSL", certificate), listener("PLAINTEXT")], "PLAINTEXT", []],
  ["a SASL listener", [listener("PLAINTEXT"), listener("SASL_SSL", scram)], "SASL_SSL", ["SCRAM-SHA-256", "PLAIN"]],
  [
    "a listener with a password mechanism",
    [listener("SASL_SSL", oauth), listener("SASL_PLAINTEXT", scram)],
    "SASL_PLAINTEXT",
    ["SCRAM-SHA-256", "PLAIN"],
  ],
] as const)("chooses %s", (_, listeners, name, mechanisms) => {
  expect(chooseListener(listeners)).toMatchObject({ listener: { name }, mechanisms });
});

it("explains what to change if no listener is usable, and never bypasses authentication", () => {
  expect(chooseListener([listener("SSL", certificate)])).toMatch(/requires a client certificate.* Add a listener/);
  expect(chooseListener([listener("PLAINTEXT"), listener("SASL_SSL", oauth)])).toMatch(/Add SCRAM-SHA-256/);
  expect(chooseListener([listener("SASL_SSL", { ...scram, ...certificate })])).toMatch(
    /does not require a client certificate/,
  );
});

it("uses loopback for a listener that is bound to all interfaces", () => {
  expect(["", "0.0.0.0", "::", "10.0.0.7", "localhost"].map((host) => ownHost(listener("SSL", {}, host)))).toEqual([
    "127.0.0.1",
    "127.0.0.1",
    "127.0.0.1",
    "10.0.0.7",
    "localhost",
  ]);
});
