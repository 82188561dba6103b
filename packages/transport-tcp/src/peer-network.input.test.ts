import { afterEach, describe, expect, test } from "vitest";
import { eventually } from "../test/eventually.ts";
import { closeAll, nodeOf } from "../test/fixtures.ts";
import { batches, heartbeat, introduce, type NodeOptions, type TestNode } from "../test/node-harness.ts";
import type { TransportError } from "./errors.ts";
import { nodeSockets } from "./node-sockets.ts";
import { TcpPeerNetwork } from "./peer-network.ts";
import type { PeerRequestOptions } from "./peer-requests.ts";
import type { ByteStream, Sockets } from "./ports.ts";

afterEach(closeAll);

const host = "127.0.0.1";
const VALID = { clusterId: "test", nodeId: 1, listen: { host, port: 0 }, handlers: {} };
const invalid = (text: string): unknown =>
  expect.objectContaining({ code: "invalidOptions", message: expect.stringContaining(text) });

async function pairOf(second: Partial<NodeOptions> = {}): Promise<[TestNode, TestNode]> {
  const [a, b] = [await nodeOf({ nodeId: 1 }), await nodeOf({ nodeId: 2, ...second })];
  b.onPeerRequest = (request, respond) => respond(request);
  introduce(a, b);
  await eventually(() => a.canReach(2) && b.canReach(1));
  return [a, b];
}

function ask(from: TestNode, to: TestNode, request: Uint8Array, options?: PeerRequestOptions) {
  return new Promise<Uint8Array | TransportError>((done) => from.network.ask(to.address, request, done, options));
}

describe("the constructor", () => {
  test.each([
    [{ nodeId: "1" }, "nodeId must be an integer from 0 to 2147483647, but it is '1'; convert it with Number()"],
    [{ clusterId: ["c"] }, "clusterId must be a string of 1 to 256 characters, but it is an object of type Array"],
    [{ listen: { hostname: host, port: 0 } }, "listen.host must be a string, but it is undefined"],
    [{ listen: { host, port: 70_000 } }, "listen.port must be an integer from 0 to 65535, but it is 70000"],
    [{ listen: { host, port: "" } }, "listen.port must be"],
    [{ peers: { 2: { host, port: 1 } } }, "peers must be a Map with node ids as keys"],
    [{ peers: [{ host, port: 1 }] }, "peers must be a Map with node ids as keys"],
    [{ peers: new Map([["2", { host, port: 1 }]]) }, "a key of peers must be an integer"],
    [{ peers: new Map([[2, "localhost:1"]]) }, "peers.get(2) must be an object, but it is 'localhost:1'"],
    [{ handlers: undefined }, "handlers must be an object"],
    [{ handlers: { onRaftMesage() {} } }, "did you mean onRaftMessage?"],
    [{ handlers: { onMessage() {} } }, "handlers has the unknown property onMessage"],
    [{ handlers: { onConnection: true } }, "handlers.onConnection must be a function"],
    [{ limits: { pingTimeout: 5 } }, "limits has the unknown property pingTimeout"],
    [{ limits: new Map() }, "limits must be a plain object"],
    [{ logger: console }, "logger must be a function"],
    [{ sockets: Promise.resolve(nodeSockets) }, "await it first"],
    [{ random: Math.random }, "random must be an object with the method below"],
    [{ timers: {} }, "timers must be an object with the method set"],
    [{ zeroCopy: "false" }, "zeroCopy must be true or false"],
  ])("rejects case %#: %s", (options, message) => {
    expect(() => new TcpPeerNetwork({ ...VALID, ...options } as never)).toThrow(invalid(message));
  });

  test("accepts handlers and limits that have unrelated properties", () => {
    const handlers = { connection: {}, refused: 0, question() {}, onConnections: 2, onRaftMessage() {} };
    const limits = { myLimit: 5, pingTimeout: 5, pingTimeoutMs: 5000 };
    expect(() => new TcpPeerNetwork({ ...VALID, handlers, limits })).not.toThrow();
  });

  test("accepts undefined limits, ports as digits, and peers that can be iterated only once", () => {
    const peers = new Map([[2, { host, port: "7000" }]]).entries();
    const network = new TcpPeerNetwork({ ...VALID, peers, limits: { pingTimeoutMs: undefined } } as never);
    expect(network.status()).toMatchObject([{ node: 2, port: 7000 }]);
  });
});

test("an invalid call throws, and the connection continues", async () => {
  const [a, b] = await pairOf();
  const { raft, replication } = a.network;
  const bytes = Uint8Array.of(1);
  const calls: [() => unknown, string][] = [
    [() => raft.send(heartbeat(3, 2)), "message.from must be this node's id, 1, but it is 3"],
    [() => raft.send(heartbeat(1, "2" as never)), "message.to must be an integer"],
    [() => replication.send("2" as never, batches(bytes)), "node must be an integer"],
    [() => replication.send(2, batches("text" as never)), "encode it with Buffer.from()"],
    [() => a.network.ask(b.address, new Uint16Array(1) as never, () => {}), "type Uint16Array"],
    [() => a.network.ask(b.address, bytes, undefined as never), "done must be a function"],
    [() => a.network.ask(b.address, bytes, () => {}, { timeoutMs: Number.NaN }), "options.timeoutMs must be"],
    [() => a.network.ask(b.address, bytes, () => {}, { timeout: 5 } as never), "did you mean timeoutMs?"],
    [() => a.network.setRegisteredIncarnations({ 2: 5 } as never), "incarnations must be a Map"],
    [() => a.network.isPortClosed("2" as never), "node must be an integer"],
  ];
  for (const [call, message] of calls) expect(call).toThrow(invalid(message));
  raft.send(heartbeat(1, 2));
  await eventually(() => b.raft.length > 0);
  expect(b.raft).toEqual([heartbeat(1, 2)]);
  expect(a.network.status()[0]!.channels.raft).toMatchObject({ connections: 1, messagesSent: 1 });
});

test("the caller may reuse a buffer as soon as the call returns", async () => {
  const [a, b] = await pairOf();
  const ones = () => new Uint8Array(10_000).fill(1);
  b.onPeerRequest = (request, respond) => {
    respond(request);
    request.fill(3);
  };
  const buffer = ones();
  a.network.raft.send({ kind: "proposeRequest", from: 1, to: 2, term: 1, data: [buffer] });
  a.network.replication.send(2, batches(buffer));
  const response = ask(a, b, buffer, { moreFollow: true, timeoutMs: 30_000 });
  buffer.fill(2);
  expect(await response).toEqual(ones());
  await eventually(() => b.raft.length > 0 && b.replication.length > 0);
  expect(b.raft).toMatchObject([{ data: [ones()] }]);
  expect(b.replication).toMatchObject([{ message: { payload: Buffer.from(ones()) } }]);
});

test("with zeroCopy, the socket gets the caller's buffer", async () => {
  const b = await nodeOf({ nodeId: 2, peers: new Map([[1, { host, port: 1 }]]) });
  const written: Uint8Array[] = [];
  const connect: Sockets["connect"] = (address) => {
    const stream = nodeSockets.connect(address);
    const write = stream.write.bind(stream);
    stream.write = (buffers, done) => {
      written.push(...buffers);
      write(buffers, done);
    };
    return stream;
  };
  const peers = new Map([[2, b.address]]);
  const network = new TcpPeerNetwork({ ...VALID, peers, zeroCopy: true, sockets: { ...nodeSockets, connect } });
  network.start();
  await eventually(() => network.status()[0]!.reachable);
  const payload = new Uint8Array(10_000);
  network.replication.send(2, batches(payload));
  await network.close();
  expect(written.includes(payload)).toBe(true);
});

describe("a peer request", () => {
  test("may be empty, and may wait without a limit", async () => {
    const [a, b] = await pairOf();
    const options = { moreFollow: true, timeoutMs: Number.POSITIVE_INFINITY };
    b.onPeerRequest = (request, respond) => void setTimeout(respond, 10, request);
    expect(await ask(a, b, new Uint8Array(0), options)).toEqual(new Uint8Array(0));
  });

  test("fails with the limit if it is too large", async () => {
    const [a, b] = await pairOf();
    const more = { moreFollow: true, timeoutMs: 30_000 };
    expect(await ask(a, b, new Uint8Array(900), { timeoutMs: 30_000 })).toHaveLength(900);
    expect(await ask(a, b, new Uint8Array(1024))).toMatchObject({ code: "frameTooLarge" });
    expect(await ask(a, b, new Uint8Array(1 << 20), more)).toMatchObject({ code: "frameTooLarge" });
  });

  test.each([
    [false, (1 << 20) - 8],
    [true, (1 << 20) - 10],
  ])("with moreFollow %s, may have a response of %i bytes and no more", async (moreFollow, bytesMax) => {
    const [a, b] = await pairOf();
    b.onPeerRequest = (_request, respond) => {
      expect(() => respond(new Uint8Array(bytesMax + 1))).toThrow(`the limit is ${bytesMax}`);
      respond(new Uint8Array(bytesMax));
    };
    expect(await ask(a, b, Uint8Array.of(1), { moreFollow, timeoutMs: 30_000 })).toHaveLength(bytesMax);
  });

  test("still gets a response after an invalid one", async () => {
    const [a, b] = await pairOf();
    b.onPeerRequest = (request, respond) => {
      expect(() => respond("text" as never)).toThrow(invalid("the response must be a Uint8Array"));
      respond(request);
    };
    expect(await ask(a, b, Uint8Array.of(1), { timeoutMs: 30_000 })).toEqual(Uint8Array.of(1));
  });
});

describe("a callback that throws", () => {
  const failure = new Error("from the application");

  test("a stream that wraps only `data` sees every byte of a network without a pool", async () => {
    const offered: unknown[] = [];
    const watched = (stream: ByteStream): ByteStream => {
      const attach = stream.attach.bind(stream);
      stream.attach = (handlers) => {
        offered.push(handlers.transientData);
        attach(handlers);
      };
      return stream;
    };
    const listen: Sockets["listen"] = (address, handlers) =>
      nodeSockets.listen(address, { ...handlers, accepted: (stream) => handlers.accepted(watched(stream)) });
    await pairOf({ sockets: { ...nodeSockets, listen } });
    expect(new Set(offered)).toEqual(new Set([undefined]));
  });

  test("ends the connection that was being read, instead of leaving a gap in it", async () => {
    const uncaught: unknown[] = [];
    // Stands in for a process that survives uncaught exceptions.
    const surviving = (stream: ByteStream): ByteStream => {
      const attach = stream.attach.bind(stream);
      stream.attach = (handlers) => {
        const data = (bytes: Uint8Array) => {
          try {
            handlers.data(bytes);
          } catch (error) {
            uncaught.push(error);
          }
        };
        attach({ ...handlers, data });
      };
      return stream;
    };
    const listen: Sockets["listen"] = (address, handlers) =>
      nodeSockets.listen(address, { ...handlers, accepted: (stream) => handlers.accepted(surviving(stream)) });
    const [a, b] = await pairOf({ sockets: { ...nodeSockets, listen } });
    b.onRaft = () => {
      throw failure;
    };
    for (const round of [1, 2]) a.network.raft.send(heartbeat(1, 2, round));
    await eventually(() => b.raft.length > 0);
    a.network.raft.send(heartbeat(1, 2, 3));
    await eventually(() => b.connections.some(({ error }) => error?.cause === failure));
    expect(uncaught[0]).toBe(failure);
    expect(b.raft).not.toContainEqual(heartbeat(1, 2, 2));
  });

  test("does not interrupt setPeers", async () => {
    const [a, b] = await pairOf();
    a.onConnection = () => {
      throw failure;
    };
    expect(() => a.network.setPeers(new Map())).toThrow(AggregateError);
    for (const channel of ["raft", "replication"] as const) {
      expect([a.isUp(2, channel, "outgoing"), a.isUp(2, channel, "incoming")]).toEqual([false, false]);
    }
    await eventually(() => !b.isUp(1, "replication", "incoming"));
  });

  test("does not interrupt a handshake if it is the logger", async () => {
    const b = await nodeOf({ nodeId: 2, peers: new Map([[1, { host, port: 1 }]]) });
    const deferred: (() => void)[] = [];
    const up: string[] = [];
    const network = new TcpPeerNetwork({
      ...VALID,
      peers: new Map([[2, b.address]]),
      handlers: { onConnection: ({ channel }) => up.push(channel) },
      timers: { set: () => () => {}, defer: (callback) => deferred.push(callback) },
      logger: () => {
        throw failure;
      },
    });
    network.start();
    await eventually(() => up.length === 2);
    expect(deferred.shift()).toThrow(failure);
    await network.close();
  });
});
