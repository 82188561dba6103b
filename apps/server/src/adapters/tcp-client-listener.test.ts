import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import type { ClientConnection, ClientSession, Logger, SaslProvider } from "@chronik/broker";
import type { ServerError } from "@chronik/common";
import { nodeClock } from "@chronik/common";
import { nodeTimers } from "@chronik/wal/node";
import { afterEach, describe, expect, it, vi } from "vitest";
import { ConnectionLimiter } from "./connection-limiter.ts";
import { probeAddress } from "./held-port.ts";
import { TcpClientListener, type TcpClientListenerOptions } from "./tcp-client-listener.ts";
import { UnauthenticatedConnections, type UnauthenticatedConnectionsOptions } from "./unauthenticated-connections.ts";

interface Recorded extends ClientSession {
  readonly connection: ClientConnection;
  readonly received: Uint8Array[];
  readonly events: string[];
}

const cleanups: (() => void)[] = [];
afterEach(() => {
  for (const cleanup of cleanups.splice(0)) cleanup();
});

function recordingLogger() {
  const lines: string[] = [];
  const note = (message: string) => void lines.push(message);
  const logger: Logger = { debug: note, info: note, warn: note, error: note };
  return { logger, lines };
}

async function open(options: Partial<TcpClientListenerOptions> = {}) {
  const sessions: Recorded[] = [];
  const { logger, lines } = recordingLogger();
  const listener = new TcpClientListener({
    name: "PLAINTEXT",
    bind: { host: "127.0.0.1", port: 0 },
    limiter: new ConnectionLimiter({ max: 100, waitingMax: 10 }),
    unauthenticated: new UnauthenticatedConnections({ capacity: () => 100 }),
    idleMsMax: 60_000,
    clock: nodeClock,
    logger,
    accept(connection) {
      const session = record(connection);
      sessions.push(session);
      return session;
    },
    ...options,
  });
  const port = await listener.listen();
  cleanups.push(() => listener.close());
  return { listener, sessions, port, lines };
}

function record(connection: ClientConnection): Recorded {
  const received: Uint8Array[] = [];
  const events: string[] = [];
  return {
    connection,
    received,
    events,
    data: (bytes) => void received.push(bytes),
    drained: () => void events.push("drained"),
    closed: () => void events.push("closed"),
  };
}

async function dial(port: number, host = "127.0.0.1"): Promise<Socket> {
  const socket = connect({ port, host });
  cleanups.push(() => socket.destroy());
  socket.on("error", () => {});
  await once(socket, "connect");
  return socket;
}

const text = (session: Recorded | undefined) => Buffer.concat(session?.received ?? []).toString();

it("also listens on a second port, unless that is in use", async () => {
  const other = await open();
  expect((await open({ secondPort: other.port })).lines).toEqual([expect.stringContaining("listening only on port")]);
  other.listener.close();
  const { sessions, port } = await open({ secondPort: other.port });
  await Promise.all([dial(port), dial(other.port)]);
  await vi.waitFor(() => expect(sessions).toHaveLength(2));
});

describe("a connection", () => {
  it("carries bytes both ways in order, and reports its close once", async () => {
    const { sessions, port } = await open();
    const socket = await dial(port);
    socket.write("hello");
    await vi.waitFor(() => expect(text(sessions[0])).toBe("hello"));
    expect(sessions[0]?.connection).toMatchObject({ listener: "PLAINTEXT", clientHost: "/127.0.0.1" });
    const response = once(socket, "data");
    expect(sessions[0]?.connection.write([Buffer.from("a"), Buffer.from("bc")])).toBe(true);
    expect(String((await response)[0])).toBe("abc");
    socket.destroy();
    await vi.waitFor(() => expect(sessions[0]?.events).toEqual(["closed"]));
  });

  it("logs the close reason even if the client disconnected first", async () => {
    const { port, lines } = await open({
      accept: (connection) => ({ ...record(connection), closed: () => connection.close("wrong password") }),
    });
    (await dial(port)).destroy();
    await vi.waitFor(() => expect(lines).toEqual(["client connection closed"]));
  });

  it("applies backpressure while the client does not read, and signals drain", async () => {
    const { sessions, port } = await open();
    const socket = await dial(port);
    socket.pause();
    await vi.waitFor(() => expect(sessions).toHaveLength(1));
    const session = sessions[0]!;
    const chunk = Buffer.alloc(256 * 1024);
    let written = 0;
    while (session.connection.write([chunk])) written++;
    expect(written).toBeLessThan(100);
    let read = 0;
    socket.on("data", (bytes) => {
      read += bytes.length;
    });
    socket.resume();
    await vi.waitFor(() => expect(session.events).toEqual(["drained"]));
    await vi.waitFor(() => expect(read).toBe((written + 1) * chunk.length));
  });

  it("delivers nothing while paused", async () => {
    const { sessions, port } = await open();
    const socket = await dial(port);
    await vi.waitFor(() => expect(sessions).toHaveLength(1));
    sessions[0]!.connection.pause();
    const other = await dial(port);
    socket.write("later");
    other.write("now");
    await vi.waitFor(() => expect(text(sessions[1])).toBe("now"));
    expect(text(sessions[0])).toBe("");
    sessions[0]!.connection.resume();
    await vi.waitFor(() => expect(text(sessions[0])).toBe("later"));
  });

  it("flushes earlier writes and delivers no more input when its session closes it", async () => {
    const { sessions, port } = await open();
    const socket = await dial(port);
    await vi.waitFor(() => expect(sessions).toHaveLength(1));
    const chunks: Buffer[] = [];
    socket.on("data", (bytes: Buffer) => void chunks.push(bytes));
    const session = sessions[0]!;
    session.connection.write([Buffer.alloc(3_000_000, 7)]);
    session.connection.close("enough");
    session.connection.close("really");
    socket.write("too late");
    await once(socket, "close");
    expect(Buffer.concat(chunks)).toHaveLength(3_000_000);
    await vi.waitFor(() => expect(session.events).toEqual(["closed"]));
    expect(session.received).toEqual([]);
  });

  it("is closed if its session fails, without affecting others", async () => {
    const sessions: Recorded[] = [];
    const { port, lines } = await open({
      accept(connection) {
        const session = record(connection);
        sessions.push(session);
        if (sessions.length > 1) return session;
        return {
          ...session,
          data: () => {
            throw new Error("bug");
          },
        };
      },
    });
    const bad = await dial(port);
    const good = await dial(port);
    bad.write("x");
    await once(bad, "close");
    good.write("y");
    await vi.waitFor(() => expect(text(sessions[1])).toBe("y"));
    expect(lines).toContain("a session failed; its connection is closed");
  });

  it("that cannot be accepted is closed", async () => {
    const { port, lines } = await open({
      accept() {
        throw new Error("bug");
      },
    });
    await once(await dial(port), "close");
    expect(lines).toContain("a client connection could not be accepted");
  });
});

describe("the listener", () => {
  it("listens on both loopback addresses for localhost, on one port", async () => {
    const { sessions, port } = await open({ bind: { host: "localhost", port: 0 } });
    await dial(port);
    await dial(port, "::1");
    await vi.waitFor(() => expect(sessions).toHaveLength(2));
    expect(sessions.map(({ connection }) => connection.clientHost).sort()).toEqual(["/127.0.0.1", "/::1"]);
  });

  it("queues connections above the limit across all listeners, and closes them if the queue is full", async () => {
    const limiter = new ConnectionLimiter({ max: 1, waitingMax: 2 });
    const first = await open({ limiter });
    const second = await open({ limiter });
    const kept = await dial(first.port);
    await vi.waitFor(() => expect(limiter.taken).toBe(1));
    const waiter = await dial(second.port);
    waiter.write("hello");
    await vi.waitFor(() => expect(limiter.waiting).toBe(1));
    const impatient = await dial(first.port);
    await vi.waitFor(() => expect(limiter.waiting).toBe(2));
    await once(await dial(second.port), "close");
    expect(second.sessions).toHaveLength(0);
    kept.destroy();
    await vi.waitFor(() => expect(text(second.sessions[0])).toBe("hello"));
    expect([limiter.taken, limiter.waiting, first.sessions.length]).toEqual([1, 1, 1]);
    impatient.destroy();
    waiter.destroy();
    await vi.waitFor(() => expect([limiter.taken, limiter.waiting]).toEqual([0, 0]));
  });

  it("closes connections above the per-address limit", async () => {
    const limiter = new ConnectionLimiter({ max: 10, waitingMax: 2, perAddressMax: 1 });
    const { port, sessions, lines } = await open({ limiter });
    const first = await dial(port);
    await vi.waitFor(() => expect(sessions).toHaveLength(1));
    await once(await dial(port), "close");
    expect(lines.at(-1)).toContain("max.connections.per.ip");
    first.destroy();
    await vi.waitFor(() => expect(limiter.taken).toBe(0));
    await dial(port);
    await vi.waitFor(() => expect(sessions).toHaveLength(2));
  });

  it("delays and then closes connections from an address that exceeds its creation rate", async () => {
    const pace = { enter: () => 0, refuse: (address: string) => (address === "127.0.0.1" ? 50 : 0) };
    const limiter = new ConnectionLimiter({ max: 10, waitingMax: 1, pace: { of: pace, timers: nodeTimers } });
    const { port, sessions } = await open({ limiter, bind: { host: "localhost", port: 0 } });
    await once(await dial(port), "close");
    await dial(port, "::1");
    await vi.waitFor(() => expect(sessions.map(({ connection }) => connection.clientHost)).toEqual(["/::1"]));
  });

  it("closes idle connections, including one that does not read its responses", async () => {
    const { sessions, port } = await open({ idleMsMax: 80 });
    const silent = await dial(port);
    const deaf = await dial(port);
    deaf.pause();
    await vi.waitFor(() => expect(sessions).toHaveLength(2));
    while (sessions[1]!.connection.write([Buffer.alloc(1_000_000)]));
    await once(silent, "close");
    await vi.waitFor(() => expect(sessions.map(({ events }) => events)).toEqual([["closed"], ["closed"]]));
  });

  it("accepts no connections while stopping, and closes all connections on close", async () => {
    const { listener, sessions, port } = await open();
    const socket = await dial(port);
    await vi.waitFor(() => expect(sessions).toHaveLength(1));
    listener.stopAccepting();
    await expect(dial(port)).rejects.toMatchObject({ code: "ECONNREFUSED" });
    socket.write("still here");
    await vi.waitFor(() => expect(text(sessions[0])).toBe("still here"));
    listener.close();
    await once(socket, "close");
  });

  it("explains why it cannot listen", async () => {
    const { port } = await open();
    const sentence = (promise: Promise<unknown>) => promise.then(String, (error: ServerError) => error.message);
    const bind = { host: "127.0.0.1", port };
    expect(await sentence(open({ bind }))).toBe(
      `Kafka listener PLAINTEXT: port ${port} is in use by another process (127.0.0.1:${port}); change ` +
        "listeners, or free the address",
    );
    expect(await sentence(open({ bind: { host: "192.0.2.1", port: 0 } }))).toBe(
      "Kafka listener PLAINTEXT: 192.0.2.1 is not an address of this machine; change listeners, or free the address",
    );
  });
});

describe("a SASL listener", () => {
  /** The sessions of these tests report authentication themselves. */
  const authenticator = {} as SaslProvider;

  async function openSasl(limiter: ConnectionLimiter, options: Partial<UnauthenticatedConnectionsOptions> = {}) {
    const unauthenticated = new UnauthenticatedConnections({ capacity: () => 4, ...options });
    const opened = await open({
      limiter,
      unauthenticated,
      sasl: authenticator,
      bind: { host: "localhost", port: 0 },
    });
    const arrive = async (host?: string) => {
      const count = opened.sessions.length;
      const socket = await dial(opened.port, host);
      await vi.waitFor(() => expect(opened.sessions).toHaveLength(count + 1), { interval: 5, timeout: 10_000 });
      return { socket, session: opened.sessions[count]! };
    };
    return { ...opened, unauthenticated, arrive };
  }

  it("serves a new client although unauthenticated connections exceed every limit", async () => {
    const limiter = new ConnectionLimiter({ max: 2, waitingMax: 1 });
    const { arrive, unauthenticated, lines } = await openSasl(limiter);
    const established = await arrive();
    established.session.connection.authenticated!();
    const otherHost = await arrive("::1");
    const oldest = await arrive();
    for (let count = 0; count < 10; count++) await arrive();
    const { socket, session } = await arrive();
    session.connection.authenticated!();
    socket.write("request");
    await vi.waitFor(() => expect(text(session)).toBe("request"));
    expect([limiter.taken, unauthenticated.size]).toEqual([2, 3]);
    expect([established, otherHost, oldest].map((each) => each.session.events)).toEqual([[], [], ["closed"]]);
    expect(lines).toContain("client connection closed: too many connections have not authenticated");
  });

  it("reads nothing more from an authenticated client until a slot is free", async () => {
    const limiter = new ConnectionLimiter({ max: 1, waitingMax: 1 });
    const { arrive } = await openSasl(limiter);
    const [first, second] = [await arrive(), await arrive()];
    for (const { session } of [first, second]) session.connection.authenticated!();
    second.session.connection.resume();
    second.socket.write("later");
    first.socket.write("now");
    await vi.waitFor(() => expect(text(first.session)).toBe("now"));
    expect([text(second.session), limiter.waiting]).toEqual(["", 1]);
    first.socket.destroy();
    await vi.waitFor(() => expect(text(second.session)).toBe("later"));
    second.socket.destroy();
    await vi.waitFor(() => expect([limiter.taken, limiter.waiting]).toEqual([0, 0]));
  });

  it("at the limit of an address closes an unauthenticated connection, or else the new one", async () => {
    const { arrive, port, lines } = await openSasl(new ConnectionLimiter({ max: 10, waitingMax: 1, perAddressMax: 1 }));
    const silent = await arrive();
    const { session } = await arrive();
    await vi.waitFor(() => expect(silent.session.events).toEqual(["closed"]));
    session.connection.authenticated!();
    await once(await dial(port), "close");
    expect([session.events, lines.at(-1)]).toEqual([[], expect.stringContaining("max.connections.per.ip")]);
  });

  it("applies the creation rate once, before authentication", async () => {
    const due: (() => void)[] = [];
    const set = (_delayMs: number, callback: () => void) => {
      due.push(callback);
      return { cancel: () => {} };
    };
    const pace = { of: { enter: () => 100, refuse: () => 0 }, timers: { set, defer: nodeTimers.defer } };
    const limiter = new ConnectionLimiter({ max: 10, waitingMax: 1, pace });
    const { port, sessions, unauthenticated } = await openSasl(limiter, { pace });
    await dial(port);
    await vi.waitFor(() => expect(unauthenticated.size).toBe(1));
    expect(sessions).toHaveLength(0);
    due.pop()!();
    sessions[0]!.connection.authenticated!();
    expect([limiter.taken, unauthenticated.size, due]).toEqual([1, 0, []]);
  });
});

describe("probeAddress", () => {
  it("finds a free port and leaves it free", async () => {
    const port = await probeAddress({ host: "localhost", port: 0 }, { what: "x", setting: "y" });
    const { port: opened } = await open({ bind: { host: "localhost", port } });
    expect(opened).toBe(port);
  });

  it("rejects a port that is in use on either loopback address", async () => {
    const server = createServer();
    cleanups.push(() => server.close());
    await new Promise<void>((resolve) => server.listen(0, "::1", resolve));
    const { port } = server.address() as { port: number };
    await expect(probeAddress({ host: "localhost", port }, { what: "x", setting: "y" })).rejects.toMatchObject({
      code: "ADDRESS_NOT_USABLE",
    });
  });
});

it("a half-closed connection still delivers what the client had sent before it noticed", async () => {
  const { port, sessions } = await open();
  const socket = await dial(port);
  await vi.waitFor(() => expect(sessions).toHaveLength(1));
  const { connection, events } = sessions[0]!;
  connection.write([Buffer.from("last")]);
  connection.halfClose!();
  connection.write([Buffer.from("discarded")]);
  socket.write("late request");
  expect(Buffer.concat(await socket.toArray()).toString()).toBe("last");
  await vi.waitFor(() => expect(events).toEqual(["closed"]));
  expect(text(sessions[0])).toBe("late request");
});
