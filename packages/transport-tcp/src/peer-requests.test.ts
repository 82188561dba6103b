import { afterEach, describe, expect, test } from "vitest";
import { eventually } from "../test/eventually.ts";
import { FakeTimers } from "../test/fake-timers.ts";
import { closeAll, nodeOf, serverOf } from "../test/fixtures.ts";
import type { TestNode } from "../test/node-harness.ts";
import { RawPeer, RawServer } from "../test/raw-peer.ts";
import { TransportError } from "./errors.ts";
import { FRAME_TYPE } from "./frame.ts";
import { encodeNextRequest, encodeRequest, encodeResponse } from "./handshake.ts";
import { nodeSockets } from "./node-sockets.ts";
import type { PeerAddress } from "./peer-address.ts";
import type { PeerRequestOptions } from "./peer-requests.ts";

afterEach(closeAll);

const bytes = (text: string) => new TextEncoder().encode(text);
const text = (result: Uint8Array | TransportError) =>
  result instanceof TransportError ? `${result.code}: ${result.message}` : new TextDecoder().decode(result);

function send(
  node: TestNode,
  address: PeerAddress,
  request = "who leads?",
  options: PeerRequestOptions = {},
): Promise<string> {
  return new Promise((resolve) =>
    node.network.ask(address, bytes(request), (result) => resolve(text(result)), options),
  );
}

describe("a peer request", () => {
  test("gets an immediate or delayed response from a node that is not a peer", async () => {
    const receiver = await nodeOf({ nodeId: 1 });
    const sender = await nodeOf({ nodeId: 9 });
    receiver.onPeerRequest = (request, respond) => respond(bytes(`${text(request)} 1`));
    expect(await send(sender, receiver.address)).toBe("who leads? 1");
    receiver.onPeerRequest = (_, respond) => void setImmediate(() => respond(new Uint8Array(100_000)));
    expect(await send(sender, receiver.address)).toHaveLength(100_000);
    expect([receiver.connections, sender.connections, receiver.refusals]).toEqual([[], [], []]);
  });

  test("from another cluster is rejected with the reason", async () => {
    const receiver = await nodeOf({ nodeId: 1, clusterId: "other" });
    const sender = await nodeOf({ nodeId: 9 });
    const where = `127.0.0.1:${receiver.port}`;
    expect(await send(sender, receiver.address)).toBe(
      `refused: no response from ${where} (it belongs to another cluster)`,
    );
    expect(receiver.refusals).toMatchObject([{ direction: "incoming", node: null, reason: "wrongCluster" }]);
  });

  test("fails if nothing listens or the server speaks another protocol", async () => {
    const sender = await nodeOf({ nodeId: 9 });
    expect(await send(sender, { host: "127.0.0.1", port: 1 })).toMatch(/ECONNREFUSED/);
    const server = await serverOf(
      new RawServer((peer) => void peer.write(Buffer.from("HTTP/1.1 400 Bad Request\r\n"))),
    );
    expect(await send(sender, { host: "127.0.0.1", port: server.port })).toMatch(/^protocolViolation: no response/);
  });

  test("times out after the handshake timeout, on both sides", async () => {
    const timers = new FakeTimers();
    const receiver = await nodeOf({ nodeId: 1 });
    const requests: string[] = [];
    receiver.onPeerRequest = (request) => void requests.push(text(request));
    const sender = await nodeOf({ nodeId: 9, timers });
    const result = send(sender, receiver.address);
    await eventually(() => requests.length === 1);
    timers.advance(2000);
    expect(await result).toMatch(/^handshakeTimeout: no response from .* within 2000 ms/);
  });

  test("is dropped without a callback when either side closes", async () => {
    const receiver = await nodeOf({ nodeId: 1 });
    const sender = await nodeOf({ nodeId: 9 });
    let late: (respond: Uint8Array) => void = () => {};
    let hasRequest = false;
    receiver.onPeerRequest = (_, respond) => {
      hasRequest = true;
      late = respond;
    };
    sender.network.ask(receiver.address, bytes("?"), () => expect.unreachable("no callback after close"));
    await eventually(() => hasRequest);
    await sender.network.close();
    late(bytes("too late"));
    sender.network.ask(receiver.address, bytes("?"), () => expect.unreachable("no request after close"));
  });

  test("ignores further frames on its connection", async () => {
    const receiver = await nodeOf({ nodeId: 1 });
    let count = 0;
    receiver.onPeerRequest = () => void count++;
    const client = await RawPeer.connect(receiver.port);
    for (let each = 0; each < 3; each++) client.send(encodeRequest("test", bytes("?")));
    await eventually(() => count > 0);
    client.write(Buffer.alloc(5, 255));
    await eventually(() => client.isClosed);
    expect(count).toBe(1);
  });
});

describe("peer requests with moreFollow", () => {
  const often = { moreFollow: true } as const;

  /** Counts the connections that come in for a node. */
  async function countedNode() {
    const receiver = await nodeOf({ nodeId: 1 });
    receiver.onPeerRequest = (request, respond) => respond(request);
    const connections: RawPeer[] = [];
    const relay = await serverOf(
      new RawServer((from) => {
        connections.push(from);
        const to = nodeSockets.connect(receiver.address);
        to.attach({
          connected: () => {},
          data: (data) => from.write(data),
          ended: () => from.socket.end(),
          failed: () => from.socket.destroy(),
          closed: () => from.socket.destroy(),
        });
        from.socket.on("data", (data: Buffer) => to.write([data], () => {}));
        from.socket.on("close", () => to.destroy());
      }),
    );
    return { asked: receiver, connections, address: { host: "127.0.0.1", port: relay.port } };
  }

  test("share a connection and may be large, including the first", async () => {
    const { connections, address } = await countedNode();
    const sender = await nodeOf({ nodeId: 9 });
    const large = "?".repeat(300_000);
    for (const request of [large, "short", large]) expect(await send(sender, address, request, often)).toBe(request);
    expect(connections).toHaveLength(1);
    const responses = await Promise.all(["a", "b", "c"].map((request) => send(sender, address, request, often)));
    expect(responses).toEqual(["a", "b", "c"]);
    expect(connections).toHaveLength(3);
  });

  test("work with an older version that handles one request per connection", async () => {
    const old = await serverOf(
      new RawServer((peer) => {
        peer.socket.once("data", () => {
          peer.send(encodeResponse(bytes("old")));
          peer.socket.end();
        });
      }),
    );
    const sender = await nodeOf({ nodeId: 9 });
    const address = { host: "127.0.0.1", port: old.port };
    for (let each = 0; each < 2; each++) expect(await send(sender, address, "?", often)).toBe("old");
    expect(old.peers).toHaveLength(2);
  });

  test("reconnect to a restarted node", async () => {
    const receiver = await nodeOf({ nodeId: 1 });
    receiver.onPeerRequest = (_, respond) => respond(bytes("first"));
    const sender = await nodeOf({ nodeId: 9 });
    expect(await send(sender, receiver.address, "?", often)).toBe("first");
    await receiver.network.close();
    const again = await nodeOf({ nodeId: 1, port: receiver.port });
    again.onPeerRequest = (_, respond) => respond(bytes("second"));
    // Only the next request may notice that the old connection has closed.
    const responses = [
      await send(sender, receiver.address, "?", often),
      await send(sender, receiver.address, "?", often),
    ];
    expect(responses[1]).toBe("second");
  });

  test("lose their connection after an idle period or a timeout", async () => {
    const timers = new FakeTimers();
    const { asked: receiver, connections, address } = await countedNode();
    const sender = await nodeOf({ nodeId: 9, timers, limits: { pingIntervalMs: 10, pingTimeoutMs: 100_000 } });
    expect(await send(sender, address, "?", often)).toBe("?");
    for (let tick = 0; tick < 61; tick++) timers.advance(10);
    await eventually(() => connections[0]!.isClosed);
    receiver.onPeerRequest = () => {};
    const late = send(sender, address, "?", { ...often, timeoutMs: 50 });
    await eventually(() => connections[1]?.frames.length === 1);
    timers.advance(50);
    expect(await late).toMatch(/^handshakeTimeout: no response from .* within 50 ms/);
  });

  test("are sequential: a second one before the response closes the connection", async () => {
    const receiver = await nodeOf({ nodeId: 1 });
    let count = 0;
    receiver.onPeerRequest = () => void count++;
    const client = await RawPeer.connect(receiver.port);
    client.send(encodeRequest("test", bytes("?"), { moreFollow: true }));
    client.send(encodeNextRequest(bytes("?")));
    await eventually(() => client.isClosed);
    expect([count, client.types.includes(FRAME_TYPE.response)]).toEqual([1, false]);
  });

  test("are dropped when either side closes", async () => {
    const receiver = await nodeOf({ nodeId: 1 });
    receiver.onPeerRequest = (_, respond) => respond(bytes("!"));
    const sender = await nodeOf({ nodeId: 9 });
    expect(await send(sender, receiver.address, "?", often)).toBe("!");
    receiver.onPeerRequest = () => void receiver.network.close();
    expect(await send(sender, receiver.address, "?", often)).toMatch(/^connectionLost: no response/);
  });
});
