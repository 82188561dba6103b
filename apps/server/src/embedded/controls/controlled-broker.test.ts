import type { BrokerNode } from "@chronik/broker";
import { expect, it } from "vitest";
import { ControlledBroker } from "./controlled-broker.ts";
import type { Gate } from "./gate.ts";

it("passes on the credential versions and connection rates that the console and the listeners need", () => {
  const node = {
    credentialVersion: (mechanism: string, user: string) => (`${mechanism} ${user}` === "SCRAM-SHA-256 bob" ? 3 : 0),
    connectionRate: (address: string) => (address === "127.0.0.1" ? 5 : undefined),
  } as BrokerNode;
  const broker = new ControlledBroker({ node, gate: {} as Gate, onShutdown: () => {} });
  expect(broker.credentialVersion("SCRAM-SHA-256", "bob")).toBe(3);
  expect(broker.connectionRate("127.0.0.1")).toBe(5);
});
