import { connect as connectPlain } from "node:net";
import { connect } from "node:tls";
import type { ClientConnection, Logger } from "@chronik/broker";
import { nodeClock } from "@chronik/common";
import { issue } from "@chronik/credentials/testing";
import { ClientHandshakes, parsePrincipalRules } from "@chronik/security/testing";
import { afterEach, expect, it, vi } from "vitest";
import { ConnectionLimiter } from "./connection-limiter.ts";
import { TcpClientListener } from "./tcp-client-listener.ts";
import { UnauthenticatedConnections } from "./unauthenticated-connections.ts";

const holder = issue({ subject: ["CN=localhost"], isAuthority: true });
const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});

async function open(max = 10) {
  const lines: string[] = [];
  const note = (message: string) => void lines.push(message);
  const logger: Logger = { debug: note, info: note, warn: note, error: note };
  const connections: ClientConnection[] = [];
  const events: string[] = [];
  const limiter = new ConnectionLimiter({ max, waitingMax: 10 });
  const unauthenticated = new UnauthenticatedConnections({ capacity: () => 3 });
  const listener = new TcpClientListener({
    name: "SSL",
    bind: { host: "127.0.0.1", port: 0 },
    limiter,
    unauthenticated,
    idleMsMax: 60_000,
    handshakes: new ClientHandshakes({
      context: { key: holder.key, cert: holder.certificate, ca: holder.certificate },
      clientAuth: "requested",
      principalRules: parsePrincipalRules("DEFAULT"),
    }),
    clock: nodeClock,
    logger,
    accept(connection) {
      connections.push(connection);
      return {
        data: (bytes) => void events.push(String(bytes)),
        drained: () => void events.push("drained"),
        closed: () => void events.push("closed"),
      };
    },
  });
  const port = await listener.listen();
  closing.push(() => listener.close());
  const dial = (options: object = {}) => {
    const socket = connect({ port, host: "127.0.0.1", servername: "localhost", ca: holder.certificate, ...options });
    closing.push(() => socket.destroy());
    return socket.on("error", () => {});
  };
  return { port, limiter, unauthenticated, lines, connections, events, dial };
}

it("identifies a client by its certificate, and applies backpressure while it does not read", async () => {
  const { connections, events, dial } = await open();
  const socket = dial({ key: holder.key, cert: holder.certificate });
  socket.pause();
  socket.write("hello");
  await vi.waitFor(() => expect(events).toEqual(["hello"]));
  const [connection] = connections as [ClientConnection];
  expect(connection).toMatchObject({ listener: "SSL", clientHost: "/127.0.0.1", principal: "User:CN=localhost" });
  // More than the kernel buffers for a client that does not read.
  const chunks = new Array(32).fill(Buffer.alloc(1_000_000));
  expect(connection.write(chunks)).toBe(false);
  expect(connection.takenBytes).toBeLessThan(32_000_000);
  let read = 0;
  socket.on("data", (bytes) => {
    read += bytes.length;
  });
  socket.resume();
  await vi.waitFor(() => expect(read).toBe(32_000_000), { timeout: 60_000 });
  await vi.waitFor(() => expect(events).toEqual(["hello", "drained"]));
  expect(connection.takenBytes).toBeGreaterThan(read);
  socket.destroy();
  await vi.waitFor(() => expect(events.at(-1)).toBe("closed"));
});

it("gives no slot to pending handshakes, and closes the oldest one for a new client", async () => {
  const { port, limiter, unauthenticated, lines, connections, dial } = await open(1);
  const stalled = Array.from({ length: 3 }, () => connectPlain(port, "127.0.0.1").on("error", () => {}));
  stalled[1]!.write(Buffer.from([0x16, 3, 1]));
  await vi.waitFor(() => expect(unauthenticated.size).toBe(3));
  expect(limiter.taken).toBe(0);
  dial();
  await vi.waitFor(() => expect([connections.length, stalled[0]!.destroyed]).toEqual([1, true]));
  expect([limiter.taken, unauthenticated.size]).toEqual([1, 2]);
  stalled[2]!.write("GET / HTTP/1.1\r\n\r\n");
  await vi.waitFor(() => expect(lines.at(-1)).toMatch(/^client connection closed: the client sent plaintext/));
  await vi.waitFor(() => expect(unauthenticated.size).toBe(1));
});

it("lets a client wait for a slot after its handshake, and takes slots back", async () => {
  const { limiter, events, dial } = await open(1);
  const first = dial();
  await vi.waitFor(() => expect(limiter.taken).toBe(1));
  const second = dial();
  second.write("hello");
  await vi.waitFor(() => expect(limiter.waiting).toBe(1));
  expect(events).toEqual([]);
  first.destroy();
  await vi.waitFor(() => expect(events.toSorted()).toEqual(["closed", "hello"]));
  second.destroy();
  await vi.waitFor(() => expect([limiter.taken, limiter.waiting]).toEqual([0, 0]));
});
