import type { SourceConnection } from "@chronik/broker/internal";
import { BrokerConnection } from "../client/broker-connection.ts";
import type { ClientLifecycle } from "../client/client-lifecycle.ts";
import type { Endpoint } from "../client/ports.ts";
import { Violation } from "../invariants/index.ts";

/** Shorter than a real client's, so that a run outlasts several timeouts. */
const REQUEST_TIMEOUT_MS = 2000;
const CONNECT_TIMEOUT_MS = 1000;

/** Connects to a node through the simulated network. */
export function simulatedConnection(
  lifecycle: ClientLifecycle,
  endpoint: Endpoint,
  requestTimeoutMs = REQUEST_TIMEOUT_MS,
): SourceConnection {
  let isOpen = true;
  const connection = new BrokerConnection({
    lifecycle,
    endpoint,
    clientId: "simulated",
    versionMax: {},
    usesOperations: true,
    requestTimeoutMs,
    connectTimeoutMs: CONNECT_TIMEOUT_MS,
    onReady: () => {},
    onClosed: () => (isOpen = false),
    onAnomaly: (name, detail) => {
      throw new Violation(name, detail);
    },
  });
  return {
    get isOpen() {
      return isOpen;
    },
    request: (api, body, versions, done) =>
      connection.send({
        api,
        body: () => body,
        versions,
        done: (outcome) => {
          if (outcome.kind === "responded") return done(outcome.body as never);
          // Closing a connection fails its requests synchronously.
          lifecycle.after(0, () => done(new Error(`${endpoint.host}: ${outcome.reason}`)));
        },
      }),
    close: () => connection.close("the connection was closed"),
  };
}
