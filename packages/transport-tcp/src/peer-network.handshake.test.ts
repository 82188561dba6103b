import { afterEach, describe, expect, test } from "vitest";
import { eventually, turns } from "../test/eventually.ts";
import { FakeTimers } from "../test/fake-timers.ts";
import { acceptorOf, closeAll, dialerTo, nodeOf, serverOf } from "../test/fixtures.ts";
import { heartbeat, introduce } from "../test/node-harness.ts";
import { RawPeer, RawServer } from "../test/raw-peer.ts";
import { FRAME_TYPE } from "./frame.ts";
import { decodeRefusal, encodeHello, encodeRefusal, encodeWelcome } from "./handshake.ts";
import { encodeRaftMessage } from "./raft-codec.ts";
import type { RefusalReason } from "./refusal.ts";

afterEach(closeAll);

describe("an acceptor", () => {
  test("welcomes a peer with its own identity", async () => {
    const node = await acceptorOf();
    const peer = await RawPeer.join(node.port, { nodeId: 2, acceptorNodeId: 1, incarnation: 77 });
    await eventually(() => peer.isWelcome);
    expect(node.connections).toEqual([
      {
        node: 2,
        channel: "raft",
        direction: "incoming",
        state: "up",
        incarnation: 77,
        featureLevel: 0,
        directoryId: "",
        directoryStarts: 0,
        error: null,
      },
    ]);
    peer.socket.destroy();
    await eventually(() => !node.isUp(2, "raft", "incoming"));
    expect(node.connections.at(-1)).toMatchObject({ state: "down", error: { code: "connectionLost" } });
  });

  const rejections: [reason: RefusalReason, hello: { clusterId?: string; nodeId: number; acceptorNodeId: number }][] = [
    ["wrongCluster", { clusterId: "other", nodeId: 2, acceptorNodeId: 1 }],
    ["wrongNode", { nodeId: 2, acceptorNodeId: 3 }],
    ["unknownNode", { nodeId: 4, acceptorNodeId: 1 }],
    ["unknownNode", { nodeId: 1, acceptorNodeId: 1 }],
  ];
  test.each(rejections)("rejects with %s: %o", async (reason, hello) => {
    const node = await acceptorOf();
    for (let attempt = 0; attempt < 3; attempt++) {
      const client = await RawPeer.join(node.port, hello);
      client.send(encodeRaftMessage(heartbeat(hello.nodeId, 1)));
      await eventually(() => client.isClosed);
      expect(client.types).toEqual([FRAME_TYPE.refusal]);
      expect(decodeRefusal(client.frames[0]!.header)).toBe(reason);
    }
    expect(node.raft).toEqual([]);
    expect(node.connections).toEqual([]);
    expect(node.refusals).toHaveLength(3);
    expect(node.refusals[0]).toMatchObject({ direction: "incoming", node: hello.nodeId, reason });
    expect(node.logged(/rejected node/)).toHaveLength(1);
    expect(node.network.refusals).toBe(3);
  });

  test("logs a rejection again after the peer has been admitted once", async () => {
    const node = await acceptorOf();
    const join = (acceptorNodeId: number) => RawPeer.join(node.port, { nodeId: 2, acceptorNodeId });
    for (const acceptorNodeId of [3, 3, 1, 3]) {
      const peer = await join(acceptorNodeId);
      await eventually(() => peer.isClosed || peer.isWelcome);
    }
    expect(node.logged(/rejected node 2/)).toHaveLength(2);
  });

  test("does not wait forever for a rejected client to disconnect", async () => {
    const timers = new FakeTimers();
    const node = await acceptorOf({ timers });
    const client = await RawPeer.connect(node.port);
    client.socket.allowHalfOpen = true;
    const identity = {
      clusterId: "other",
      nodeId: 2,
      incarnation: 1,
      featureLevel: 0,
      directoryId: "",
      directoryStarts: 0,
    };
    client.send(encodeHello({ ...identity, channel: "raft", acceptorNodeId: 1 }));
    await eventually(() => client.types.includes(FRAME_TYPE.refusal));
    await turns();
    expect(client.isClosed).toBe(false);
    timers.advance(2000);
    await eventually(() => {
      // The client notices the closed connection only when it writes.
      if (!client.isClosed) client.write(Uint8Array.of(0));
      return client.isClosed;
    });
  });
});

describe("a dialer", () => {
  test("sends its identity and the expected node on each channel", async () => {
    const server = await serverOf(RawServer.welcoming({ clusterId: "test", nodeId: 2, incarnation: 5 }));
    const node = await dialerTo(server, { incarnation: 99 });
    await eventually(() => node.canReach(2));
    const hellos = [server.hello(0), server.hello(1)];
    expect(new Set(hellos.map(({ channel }) => channel))).toEqual(new Set(["raft", "replication"]));
    expect(hellos[0]).toMatchObject({ clusterId: "test", nodeId: 1, incarnation: 99, acceptorNodeId: 2 });
  });

  test.each([
    ["unsupportedVersion", "it speaks another version of the peer protocol"],
    ["wrongCluster", "it belongs to another cluster"],
    ["wrongNode", "another node listens at that address"],
    ["unknownNode", "it does not know this node as a member of the cluster"],
    [
      "superseded",
      "another process with this node id is connected to it; stop this process, or give it an unused node id",
    ],
  ] as const)("describes rejection %s, logs it once and retries", async (reason, words) => {
    const server = await serverOf(
      new RawServer((peer) => {
        peer.socket.once("data", () => {
          peer.send(encodeRefusal(reason));
          peer.socket.end();
        });
      }),
    );
    const node = await dialerTo(server);
    await eventually(() => server.peers.length >= 6 && node.refusals.length >= 4);
    const where = `127.0.0.1:${server.port}`;
    expect(node.refusals[0]).toEqual({ direction: "outgoing", node: 2, address: where, reason });
    expect(node.network.status()[0]!.error).toMatchObject({
      code: "refused",
      refusal: reason,
      message: `node 2 at ${where} rejected the connection: ${words}`,
    });
    // A joining node may connect before the others know it, and a restarted one before its old connections have closed.
    const level = reason === "unknownNode" || reason === "superseded" ? "info" : "error";
    expect(node.logged(/rejected the connection/).map((record) => [record.level, record.attributes.channel])).toEqual([
      [level, "raft"],
      [level, "replication"],
    ]);
  });

  test("of another cluster is rejected by a real node, and both sides log it", async () => {
    const a = await nodeOf({ nodeId: 1, clusterId: "one" });
    const b = await nodeOf({ nodeId: 2, clusterId: "two" });
    introduce(a, b);
    await eventually(() => a.refusals.length >= 4 && b.refusals.length >= 4);
    expect(a.logged(/rejected the connection: it belongs to another cluster/)).toHaveLength(2);
    expect(a.logged(/rejected node 2 .*wrongCluster/)).toHaveLength(1);
    expect(a.connections).toEqual([]);
  });

  test.each([
    ["another node", { clusterId: "test", nodeId: 3, incarnation: 5 }],
    ["a node of another cluster", { clusterId: "other", nodeId: 2, incarnation: 5 }],
  ])("does not accept %s as its peer", async (_, identity) => {
    const server = await serverOf(RawServer.welcoming(identity));
    const node = await dialerTo(server);
    await eventually(() => server.peers.length >= 4);
    expect(node.connections).toEqual([]);
    expect(node.network.status()[0]!.error).toMatchObject({ code: "protocolViolation" });
  });

  test.each([
    ["garbage", (peer: RawPeer) => peer.write(Buffer.from("HTTP/1.1 400 Bad Request\r\n\r\n"))],
    ["a message", (peer: RawPeer) => peer.send(encodeRaftMessage(heartbeat(2, 1)))],
  ])("disconnects on %s instead of a welcome", async (_, respond) => {
    const server = await serverOf(new RawServer(respond));
    const node = await dialerTo(server);
    await eventually(() => node.network.status()[0]!.error?.code === "protocolViolation" && server.peers.length >= 4);
    expect(node.raft).toEqual([]);
  });

  test("disconnects when messages come from the wrong side", async () => {
    const server = await serverOf(RawServer.welcoming({ clusterId: "test", nodeId: 2, incarnation: 5 }));
    const node = await dialerTo(server);
    await eventually(() => node.canReach(2));
    server.peers[0]!.send(encodeWelcome({ clusterId: "test", nodeId: 2, incarnation: 5 }));
    await eventually(() => node.connections.some(({ error }) => error?.code === "protocolViolation"));
    expect(node.raft).toEqual([]);
  });

  test("gives up on a silent acceptor after the handshake timeout, and tries again", async () => {
    const timers = new FakeTimers();
    const server = await serverOf(new RawServer());
    const node = await dialerTo(server, { timers });
    await eventually(() => server.peers.length === 2);
    await eventually(() => server.peers.every((peer) => peer.types.length === 1));
    timers.advance(1999);
    await turns();
    expect(server.peers.some((peer) => peer.isClosed)).toBe(false);
    timers.advance(1);
    await eventually(() => server.peers.slice(0, 2).every((peer) => peer.isClosed));
    expect(node.network.status()[0]!.error).toMatchObject({
      code: "handshakeTimeout",
      message: `cannot reach node 2 at 127.0.0.1:${server.port} (no response to the handshake within 2000 ms)`,
    });
    timers.advance(1);
    await eventually(() => server.peers.length === 4);
  });

  test("reports a peer that disconnects during the handshake", async () => {
    const server = await serverOf(new RawServer((peer) => peer.socket.destroy()));
    const node = await dialerTo(server);
    await eventually(() => node.network.status()[0]!.error !== null);
    expect(node.network.status()[0]!.error).toMatchObject({ code: "connectionLost" });
  });
});
