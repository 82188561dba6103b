import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  encodeBatch,
  fetch,
  metadata,
  produce,
  stampBaseOffset,
  stampPartitionLeaderEpoch,
} from "@chronik/kafka-protocol";
import { BufferPool } from "@chronik/wal/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { SocketClient } from "../testing/socket-client.ts";
import { startBroker } from "./start-broker.ts";

/** As many as one read of a log returns. */
const BATCH_COUNT = 16;

it("a stalled consumer gets its own bytes, while other requests reuse a few buffers", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "chronik-broker-"));
  const allocate = vi.fn((sizeBytes: number) => new Uint8Array(sizeBytes));
  const broker = await startBroker({ dataDir, ports: { buffers: new BufferPool({ allocate }) } });
  onTestFinished(async () => {
    await broker.stop();
    rmSync(dataDir, { recursive: true });
  });
  const port = Number(broker.bootstrapServer.split(":")[1]);
  using active = new SocketClient(port);
  await vi.waitFor(async () => {
    const { topics } = await active.ask(metadata, { topics: [{ name: "t" }], allowAutoTopicCreation: true }, 9);
    expect(topics[0]?.partitions[0]?.leaderId).toBe(1);
  }, 10_000);
  const stored: Uint8Array[] = [];
  const append = async () => {
    const value = new Uint8Array(250_000).fill(stored.length);
    const records = encodeBatch({ records: [{ timestamp: Date.now(), key: null, value }] });
    const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
    await active.ask(produce, { acks: -1, timeoutMs: 30_000, topicData }, 9);
    stampBaseOffset(records, 0, stored.length);
    stampPartitionLeaderEpoch(records, 0, 0);
    stored.push(records);
  };
  const request = (client: SocketClient, fetchOffset: number) => {
    const topics = [{ topic: "t", partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 8 << 20 }] }];
    const response = client.send(fetch, { maxWaitMs: 0, minBytes: 1, maxBytes: 8 << 20, topics }, 11);
    return async () => Buffer.from((await response()).responses[0]!.partitions[0]!.records!);
  };
  while (stored.length < BATCH_COUNT) await append();

  // More than the kernel buffers for a client that does not read.
  using idle = new SocketClient(port);
  const stalled = request(idle, 0);
  const churn = async () => {
    for (let round = 0; round < 40; round++) {
      await append();
      for (const offset of [stored.length - 1, stored.length - BATCH_COUNT]) {
        expect((await request(active, offset)()).equals(Buffer.concat(stored.slice(offset)))).toBe(true);
      }
    }
  };
  await churn();
  allocate.mockClear();
  await churn();
  // 120 requests. A response may still be unconfirmed when the next request arrives.
  expect(allocate.mock.calls.filter(([sizeBytes]) => sizeBytes > 100_000).length).toBeLessThan(10);

  const late = await stalled();
  expect(late.length).toBeGreaterThanOrEqual(BATCH_COUNT * 250_000);
  expect(late.equals(Buffer.concat(stored).subarray(0, late.length))).toBe(true);
}, 120_000);
