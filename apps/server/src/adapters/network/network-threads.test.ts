import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect as connectTls } from "node:tls";
import { Worker, type WorkerOptions } from "node:worker_threads";
import type { ClientConnection, ClientSession } from "@chronik/broker";
import type { ReceivedFrame, ReceivedProgress } from "@chronik/broker/internal";
import { nodeClock } from "@chronik/common";
import { issue } from "@chronik/credentials/testing";
import { encodeBatch, encodeRequest, produce } from "@chronik/kafka-protocol";
import { ClientHandshakes, type PortableRules, parseRules } from "@chronik/security";
import type { VerifiedRead } from "@chronik/wal";
import { BufferPool } from "@chronik/wal/internal";
import { nodeDisk } from "@chronik/wal/node";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { ConnectionLimiter } from "../connection-limiter.ts";
import { TcpClientListener } from "../tcp-client-listener.ts";
import { UnauthenticatedConnections } from "../unauthenticated-connections.ts";
import { NetworkThreads } from "./network-threads.ts";

vi.setConfig({ testTimeout: 60_000 });
const MIB = 1024 * 1024;
/** Runs the worker from source, without a build. */
const FROM_SOURCE = `import(${JSON.stringify(new URL("./network-worker.ts", import.meta.url).href)})`;
const eventually = (check: () => void) => vi.waitFor(check, { timeout: 30_000 });

class RecordingSession implements ClientSession {
  readonly connection: ClientConnection;
  readonly frames: ReceivedFrame[] = [];
  readonly events: string[] = [];
  receivedBytes = 0;
  readCount = 0;
  readonly framed = {
    frameBytesMax: 64 * MIB,
    unauthenticatedBytesMax: Number.POSITIVE_INFINITY,
    freeBytes: 64 * MIB,
    hasQueuedProduce: false,
    receive: ({ receivedBytes, readCount }: ReceivedProgress, frames: readonly ReceivedFrame[]) => {
      this.receivedBytes += receivedBytes;
      this.readCount += readCount;
      this.frames.push(...frames);
    },
    accepted: () => void this.events.push("accepted"),
    fail: (reason: string) => this.connection.close(reason),
  };

  constructor(connection: ClientConnection) {
    this.connection = connection;
  }

  data() {
    this.events.push("data on the event loop");
  }

  drained() {
    this.events.push("drained");
  }

  closed() {
    this.events.push("closed");
  }
}

interface RigOptions {
  readonly threadsMax?: number;
  readonly code?: string;
  readonly rules?: PortableRules;
  readonly onAccept?: (session: RecordingSession) => void;
}

async function open({ threadsMax = 1, code = FROM_SOURCE, rules, onAccept }: RigOptions = {}) {
  const lines: string[] = [];
  const note = (message: string, fields?: object) => void lines.push(`${message} ${JSON.stringify(fields)}`);
  const logger = { debug: () => {}, info: note, warn: note, error: note };
  const workers: Worker[] = [];
  const start = (options: WorkerOptions) => {
    workers.push(new Worker(code, { ...options, eval: true, execArgv: ["--conditions=source"] }));
    return workers.at(-1)!;
  };
  const buffers = new BufferPool();
  const limits = { freeBufferBytes: 8 * MIB, reservedBytesMax: 8 * MIB };
  const threads = new NetworkThreads({ threadsMax, limits, responseBytesMax: 32 * MIB, buffers, logger, start });
  if (rules) threads.useRules("A", rules);
  const sessions: RecordingSession[] = [];
  const limiter = new ConnectionLimiter({ max: 100, waitingMax: 10 });
  const listener = new TcpClientListener({
    name: "A",
    bind: { host: "127.0.0.1", port: 0 },
    limiter,
    unauthenticated: new UnauthenticatedConnections({ capacity: () => 100 }),
    idleMsMax: 600_000,
    handshakes: rules && new ClientHandshakes(parseRules(rules)),
    threads,
    clock: nodeClock,
    logger,
    accept(connection) {
      const session = new RecordingSession(connection);
      sessions.push(session);
      onAccept?.(session);
      return session;
    },
  });
  onTestFinished(async () => {
    listener.close();
    await threads.close();
  });
  await threads.started();
  const port = await listener.listen();
  /** Resolves when the client has its session. */
  const dial = async (socket: Socket = connect(port, "127.0.0.1")) => {
    const at = sessions.length;
    socket.on("error", () => {});
    onTestFinished(() => void socket.destroy());
    await eventually(() => expect(sessions.length).toBeGreaterThan(at));
    return { socket, session: sessions[at]! };
  };
  return { threads, workers, buffers, limiter, lines, port, dial };
}

function frameOf(sizeBytes: number, fill = 1): Buffer {
  const bytes = Buffer.alloc(4 + sizeBytes, fill);
  bytes.writeInt32BE(sizeBytes);
  return bytes;
}

const closeOf = (socket: Socket) => new Promise((resolve) => socket.once("close", resolve).resume());

describe("requests", () => {
  it("arrive whole and in order, with a summary of each valid batch", async () => {
    const { socket, session } = await (await open()).dial();
    const batch = encodeBatch({ records: [7, 5].map((timestamp) => ({ timestamp, key: null, value: frameOf(9000) })) });
    const partitionData = [batch.with(500, 0), batch].map((records, index) => ({ index, records }));
    const body = { acks: 1, timeoutMs: 1, topicData: [{ name: "t", partitionData }] };
    const request = Buffer.concat(encodeRequest({ api: produce, version: 7, correlationId: 1, clientId: "", body }));
    const sent = [frameOf(10), request, frameOf(20 * MIB, 2), frameOf(0), frameOf(100_000, 3)];
    socket.write(Buffer.concat(sent));
    await eventually(() => expect(session.frames).toHaveLength(sent.length));
    expect(session.frames.map(({ frame }, at) => sent[at]!.subarray(4).equals(frame))).toEqual(sent.map(() => true));
    expect(session.frames[1]!.summaries).toEqual([request.length - 4 - batch.length, batch.length, 5, 7, 0]);
    expect(session.receivedBytes).toBe(Buffer.concat(sent).length);
    // A read has at most 256 KiB.
    expect(session.readCount).toBeGreaterThan(80);
  });

  it("return their buffers to the thread when they are released", async () => {
    const { dial, buffers } = await open();
    const { socket, session } = await dial();
    socket.write(frameOf(100_000));
    await eventually(() => expect(session.frames).toHaveLength(1));
    const { frame, owner } = session.frames[0]!;
    owner!.release();
    await eventually(() => expect(frame).toHaveLength(0));
    expect(buffers.freeBytes).toBe(0);
  });

  it("close the connection if their length is invalid", async () => {
    const { dial, lines } = await open();
    const { socket } = await dial();
    socket.write("GET / HTTP/1.1\r\n\r\n");
    await closeOf(socket);
    expect(lines).toEqual([expect.stringMatching(/^client connection closed .*HTTP/)]);
  });

  it("are limited in size until the client has authenticated", async () => {
    const { dial, lines } = await open({
      onAccept: ({ framed }) => Object.assign(framed, { unauthenticatedBytesMax: 9 }),
    });
    const [first, second] = [await dial(), await dial()];
    first.socket.write(frameOf(10));
    await closeOf(first.socket);
    expect(lines).toEqual([expect.stringContaining("has not authenticated")]);
    second.session.connection.authenticated!();
    second.session.connection.write([frameOf(0)]);
    await once(second.socket, "data");
    second.socket.write(frameOf(10));
    await eventually(() => expect(second.session.frames).toHaveLength(1));
  });

  it("stop after one read per connection while the request pool is full", async () => {
    const { dial } = await open({
      onAccept: ({ framed, connection }) => {
        framed.freeBytes = 0;
        connection.pause();
      },
    });
    const clients = [];
    for (let count = 0; count < 5; count++) {
      const client = await dial();
      clients.push(client);
      client.socket.write(frameOf(10 * MIB));
      await eventually(() => expect(client.session.receivedBytes).toBeGreaterThan(0));
    }
    const [first, ...others] = clients;
    first!.session.connection.resume();
    await eventually(() => expect(first!.session.frames).toHaveLength(1));
    for (const { session } of others) expect(session.receivedBytes).toBeLessThanOrEqual(128 * 1024);
  });

  it("that are queued when the client ends its stream are still handled, and get their responses", async () => {
    const { dial, limiter } = await open();
    const { socket, session } = await dial();
    session.framed.hasQueuedProduce = true;
    session.connection.pause();
    socket.end(frameOf(10));
    await eventually(() => expect(session.frames).toHaveLength(1));
    // By the time of this round trip, the thread has had the chance to close the first connection.
    const other = await dial();
    other.socket.write(frameOf(1));
    await eventually(() => expect(other.session.frames).toHaveLength(1));
    expect(session.events).toEqual([]);
    session.framed.hasQueuedProduce = false;
    session.connection.resume();
    session.connection.write([frameOf(3)]);
    expect(Buffer.concat(await socket.toArray())).toEqual(frameOf(3));
    await eventually(() => expect([session.events, limiter.taken]).toEqual([["closed"], 1]));
  });

  it("do not keep a paused connection open after its client has disconnected, if none is queued", async () => {
    const { socket, session } = await (await open()).dial();
    session.connection.pause();
    socket.end();
    await eventually(() => expect(session.events).toEqual(["closed"]));
  });
});

describe("responses", () => {
  it("are sent in order, and only the chunks that may be transferred become unusable", async () => {
    const { dial, buffers } = await open();
    const { socket, session } = await dial();
    const owner = buffers.owner();
    const [moved, shared] = [owner.allocate(20_000).fill(2), owner.allocate(20_000).fill(4)];
    const chunks = [Uint8Array.of(1), moved.subarray(5), Uint8Array.of(3), shared];
    const expected = Buffer.concat(chunks);
    const received: Buffer[] = [];
    socket.on("data", (bytes: Buffer) => received.push(bytes));
    const mayTransfer = ({ buffer }: Uint8Array) => buffer === moved.buffer;
    expect(session.connection.write(chunks, () => owner.release(), mayTransfer)).toBe(true);
    expect([moved.length, shared.length]).toEqual([0, 20_000]);
    await eventually(() => expect(Buffer.concat(received).equals(expected)).toBe(true));
    // Both of the owner's buffers, and the copy.
    await eventually(() => expect(buffers.freeBytes).toBeGreaterThanOrEqual(60_000));
  });

  it("apply backpressure until the client reads, and report what it has taken", async () => {
    const { socket, session } = await (await open()).dial();
    const { connection, events } = session;
    socket.pause();
    expect(connection.write([new Uint8Array(64 * MIB)])).toBe(false);
    await eventually(() => expect(connection.takenBytes).toBeGreaterThan(0));
    expect([events, connection.takenBytes! < 64 * MIB]).toEqual([[], true]);
    socket.resume();
    await eventually(() => expect([events, connection.takenBytes]).toEqual([["drained"], 64 * MIB]));
  });
});

it("performs TLS handshakes, and closes the connections that new rules do not trust", async () => {
  const [own, other] = ["CN=localhost", "CN=other"].map((name) => issue({ subject: [name], isAuthority: true }));
  const { key, certificate: cert } = own!;
  const rules = { context: { key, cert, ca: cert }, clientAuth: "required", mapping: "RULE:CN=(.*)/$1/U" } as const;
  const { dial, port, threads, lines } = await open({ rules });
  const { socket, session } = await dial(
    connectTls({ port, host: "127.0.0.1", servername: "localhost", ...rules.context }),
  );
  expect(session.connection).toMatchObject({ principal: "User:LOCALHOST", clientHost: "/127.0.0.1" });
  socket.write(frameOf(MIB, 7));
  await eventually(() => expect(session.frames[0]?.frame.every((byte) => byte === 7)).toBe(true));
  threads.useRules("A", { ...rules, context: { key, cert, ca: other!.certificate } });
  await eventually(() => expect(session.events).toEqual(["closed"]));
  expect(lines).toEqual([expect.stringMatching(/^client connection closed: .*certificate/)]);
});

it("loses only the connections of a thread that dies, and replaces it", async () => {
  const { dial, workers, lines, limiter } = await open({ threadsMax: 2 });
  const [lost, kept] = [await dial(), await dial()];
  await Promise.all([closeOf(lost.socket), workers[0]!.terminate()]);
  await eventually(() => expect([lost.session.events, limiter.taken]).toEqual([["closed"], 1]));
  expect(lines).toEqual([expect.stringContaining("a network thread failed")]);
  for (const { socket, session } of [kept, await dial()]) {
    socket.write(frameOf(1));
    await eventually(() => expect(session.frames).toHaveLength(1));
  }
  expect(workers).toHaveLength(3);
});

it("serves connections on the event loop, with a warning, if no thread can start", async () => {
  const { dial, lines } = await open({ code: "throw new Error('no thread here')" });
  const { socket, session } = await dial();
  socket.write("x");
  await eventually(() => expect(session.events).toEqual(["data on the event loop"]));
  expect(lines).toEqual([expect.stringMatching(/^cannot start a network thread.*no thread here/)]);
});

it("reads and verifies segments up to the first corrupt batch, even if the file is closed meanwhile", async () => {
  const batch = encodeBatch({ records: [{ timestamp: 1, key: null, value: new Uint8Array(100_000).fill(3) }] });
  const contents = Buffer.concat([batch, batch, batch.with(5000, 4), batch]);
  const directory = mkdtempSync(join(tmpdir(), "chronik-reading-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "segment"), contents);
  const file = nodeDisk.open(join(directory, "segment"), "read");
  const { threads } = await open();
  const read = (position: number) =>
    new Promise<VerifiedRead | null>((done) => expect(threads.read(file, position, contents.length, done)).toBe(true));
  const reads = Promise.all([read(0), read(1)]);
  // The response pool has space for two fetches that it has not charged.
  expect(threads.read(file, 0, contents.length, () => {})).toBe(false);
  file.close();
  const [whole, short] = await reads;
  expect([contents.equals(whole!.bytes), whole!.verifiedBytes, short]).toEqual([true, 2 * batch.length, null]);
});
