/** @module-tag long */

import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Worker, type WorkerOptions } from "node:worker_threads";
import { encodeBatch } from "@chronik/kafka-protocol";
import type { PeerCredentials } from "@chronik/security";
import { type ConnectionEvent, clusterKey, TcpPeerNetwork } from "@chronik/transport-tcp";
import { socketsCompliance } from "@chronik/transport-tcp/testing";
import { BufferPool } from "@chronik/wal/internal";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { startFromSource } from "../../../test/source-worker.ts";
import { WINDOW_BYTES_MAX } from "../network/read-window.ts";
import { ThreadSockets } from "./thread-sockets.ts";
import { VerifiedBatches } from "./verified-batches.ts";

vi.setConfig({ testTimeout: 60_000 });
const eventually = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 5 });
const keyed = (secret: string) => ({ keys: [clusterKey(secret, "c")], credentialName: "the.secret", plaintext: false });
const KEYED = keyed("the secret of this test");
const startWorker = await startFromSource(new URL("./peer-worker.ts", import.meta.url));

function open(credentials: PeerCredentials | null, start: (options: WorkerOptions) => Worker = startWorker) {
  const lines: string[] = [];
  const note = (message: string) => void lines.push(message);
  const workers: Worker[] = [];
  const [buffers, verified] = [new BufferPool(), new VerifiedBatches()];
  const sockets = new ThreadSockets({
    security: { follow: (follower) => follower(credentials) },
    buffers,
    verified,
    freeBufferBytes: 1 << 23,
    logger: { debug: note, info: note, warn: note, error: note },
    start: (options) => workers[workers.push(start(options)) - 1]!,
  });
  return { sockets, buffers, verified, workers, lines };
}

describe("TCP on threads complies", () => {
  socketsCompliance({ describe, test }, () => {
    const { sockets, lines } = open(null);
    return {
      dialler: sockets,
      acceptor: sockets,
      host: "127.0.0.1",
      until: (condition) => eventually(() => expect(condition()).toBe(true)),
      settle: () => sleep(50),
      async dispose() {
        await sockets.close();
        expect(lines).toEqual([]);
      },
    };
  });
});

async function startNode(nodeId: number, credentials: PeerCredentials | null, start?: typeof startWorker) {
  const rig = open(credentials, start);
  const received: { payload: Uint8Array; isVerified: boolean; release: (() => void) | undefined }[] = [];
  const events: ConnectionEvent[] = [];
  const network = new TcpPeerNetwork({
    clusterId: "c",
    nodeId,
    listen: { host: "127.0.0.1", port: 0 },
    sockets: rig.sockets,
    buffers: rig.buffers,
    handlers: {
      onConnection: (event) => void events.push(event),
      onReplicationMessage(_, message, release) {
        if (message.kind !== "batches") return;
        received.push({ payload: message.payload, isVerified: rig.verified.has(message.payload), release });
      },
    },
  });
  onTestFinished(async () => {
    await network.close();
    await rig.sockets.close();
    expect(rig.workers.map(({ threadId }) => threadId)).toEqual(rig.workers.map(() => -1));
  });
  const { port } = await network.listen();
  const send = (payload: Uint8Array) => {
    const offsets = { baseOffset: 0, highWatermark: 0, logStartOffset: 0 };
    const key = { topicId: "ab".repeat(16), partition: 0, leaderEpoch: 0, session: 1 };
    return eventually(() =>
      expect(network.replication.send(2, { kind: "batches", ...key, ...offsets, payload })).toBe(true),
    );
  };
  return { ...rig, network, port, received, events, send };
}

/** Node 1 dials node 2. */
async function startPair(first: PeerCredentials | null, second = first, start?: typeof startWorker) {
  const [one, two] = [await startNode(1, first, start), await startNode(2, second)];
  one.network.setPeers(new Map([[2, { host: "127.0.0.1", port: two.port }]]));
  two.network.setPeers(new Map([[1, { host: "127.0.0.1", port: one.port }]]));
  one.network.start();
  return { one, two };
}

const batchOf = (sizeBytes: number, fill: number) =>
  Buffer.from(
    encodeBatch({ records: [{ timestamp: 1, key: null, value: Buffer.alloc(sizeBytes, fill), headers: [] }] }),
  );

describe.each([
  ["plaintext", null],
  ["TLS", KEYED],
])("a peer network with %s", (_, credentials) => {
  test("vouches only for intact batches, and keeps each payload until it is released", async () => {
    const { one, two } = await startPair(credentials);
    const corrupt = Buffer.concat([batchOf(40_000, 1), batchOf(40_000, 2)]);
    corrupt[60_000]! ^= 1;
    const invalid = [corrupt, batchOf(90_000, 3).subarray(0, -1), batchOf(100, 4).fill(0, 80)];
    const intact = Array.from({ length: 20 }, (_, at) => Buffer.concat([batchOf(300_000, at), batchOf(10, at)]));
    const sent = [...invalid, ...intact];
    for (const payload of sent) await one.send(payload);
    await eventually(() => expect(two.received.length).toBe(sent.length));

    expect(two.received.map(({ payload }, at) => sent[at]!.equals(payload))).toEqual(sent.map(() => true));
    expect(two.received.slice(0, invalid.length).map(({ isVerified }) => isVerified)).toEqual([false, false, false]);
    const { payload, release } = two.received.find(({ isVerified }) => isVerified)!;
    expect(two.verified.has(payload)).toBe(false);
    release!();
    await eventually(() => expect(payload.buffer.byteLength).toBe(0));
  });

  test("reconnects after either thread has died", async () => {
    const { one, two } = await startPair(credentials);
    for (const [index, node] of [one, two].entries()) {
      await one.send(batchOf(10, index));
      await eventually(() => expect(two.received.length).toBe(index + 1));
      one.events.length = 0;
      await node.workers.at(-1)!.terminate();
      const states = () => one.events.filter(({ channel }) => channel === "replication").map(({ state }) => state);
      await eventually(() => expect(states()).toEqual(["down", "up"]));
      expect(node.lines).toEqual(["a peer thread failed; its connections are closed"]);
    }
  });

  test("recognizes a closed port", async () => {
    const { one, two } = await startPair(credentials);
    await two.network.close();
    await eventually(() => expect(one.network.isPortClosed(2)).toBe(true));
  });
});

test.each([
  ["another secret", keyed("the secret of another cluster")],
  ["no secret", null],
])("a node with %s is rejected, and learns why", async (_, credentials) => {
  const { one, two } = await startPair(credentials, KEYED);
  await eventually(() => expect(one.network.distrust).not.toBeNull());
  expect(two.events).toEqual([]);
});

test("a thread that cannot start is tried again", async () => {
  let attempts = 0;
  const { one, two } = await startPair(null, null, (options) => {
    if (++attempts <= 2) throw new Error("no thread");
    return attempts <= 3 ? new Worker("throw new Error('no code')", { eval: true }) : startWorker(options);
  });
  await one.send(batchOf(10, 1));
  await eventually(() => expect(two.received.length).toBe(1));
});

/** Accepts one plain connection, and counts its bytes. */
async function acceptOne(onData: () => void = () => {}) {
  const { sockets } = open(null);
  const port = Promise.withResolvers<number>();
  const seen = { bytes: 0 };
  const data = ({ length }: Uint8Array) => {
    seen.bytes += length;
    onData();
  };
  const listener = sockets.listen(
    { host: "127.0.0.1", port: 0 },
    {
      listening: port.resolve,
      failed: port.reject,
      accepted: (stream) =>
        stream.attach({ data, connected() {}, ended: () => stream.destroy(), failed() {}, closed() {} }),
    },
  );
  const address = { host: "127.0.0.1", port: await port.promise };
  onTestFinished(() => new Promise<void>((resolve) => listener.close(resolve)));
  return { address, seen };
}

test("the start of a large frame is delivered if its rest is late, so that a slow link is not silent", async () => {
  const { address, seen } = await acceptOne();
  const socket = connect(address);
  await once(socket, "connect");
  socket.write(Buffer.from([0, 0, 0, 0, 0, 1, 0, 0, 7]));
  await eventually(() => expect(seen.bytes).toBe(9));
  socket.destroy();
});

test("a thread stops reading while the event loop is blocked", async () => {
  const sent = new Int32Array(new SharedArrayBuffer(4));
  let sentWhileBlocked: number | undefined;
  const { address } = await acceptOne(() => {
    if (sentWhileBlocked !== undefined) return;
    // Blocks until the sender has stalled.
    while (Atomics.wait(sent, 0, Atomics.load(sent, 0), 500) !== "timed-out");
    sentWhileBlocked = Atomics.load(sent, 0) << 20;
  });
  const flood = `const { address, sent } = require("node:worker_threads").workerData;
    const socket = require("node:net").connect(address);
    const send = () => Atomics.add(sent, 0, 1) < 200 && Atomics.notify(sent, 0) >= 0 && socket.write(Buffer.alloc(1 << 20, 255), send);
    send();`;
  const sender = new Worker(flood, { eval: true, workerData: { address, sent } });
  await eventually(() => expect(sentWhileBlocked).toBeDefined());
  await sender.terminate();
  // The kernel's buffers take some megabytes too.
  expect(sentWhileBlocked).toBeLessThan(WINDOW_BYTES_MAX + (64 << 20));
});
