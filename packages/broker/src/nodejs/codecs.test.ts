import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compressorFor, nodeDecompression } from "@chronik/common/compression";
import { encodeBatch, errorCodes, listOffsets, metadata, produce } from "@chronik/kafka-protocol";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { SocketClient } from "../testing/socket-client.ts";
import { type RunningBroker, startBroker } from "./start-broker.ts";

let dataDir: string;
let broker: RunningBroker;
/** KafkaJS has only gzip. */
let client: SocketClient;
beforeAll(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "chronik-broker-"));
  broker = await startBroker({ dataDir });
  client = new SocketClient(Number(broker.bootstrapServer.split(":")[1]));
});
afterAll(async () => {
  client[Symbol.dispose]();
  await broker.stop();
  rmSync(dataDir, { recursive: true });
});

describe.each(["gzip", "snappy", "lz4", "zstd"] as const)("startBroker with %s", (codec) => {
  const value = Buffer.from("the same sentence over and over, ".repeat(100));
  const records = [1000, 2000, 3000].map((timestamp) => ({ timestamp, key: null, value }));

  async function produceWith(compress: (bytes: Uint8Array) => Uint8Array): Promise<number | undefined> {
    const compression = { ...nodeDecompression, compress: (_: string, bytes: Uint8Array) => compress(bytes) };
    const partitionData = [{ index: 0, records: encodeBatch({ records, compression: { codec, with: compression } }) }];
    const response = await client.ask(
      produce,
      { acks: -1, timeoutMs: 5000, topicData: [{ name: codec, partitionData }] },
      9,
    );
    return response.responses[0]?.partitionResponses[0]?.errorCode;
  }

  beforeAll(() =>
    vi.waitFor(async () => {
      const { topics } = await client.ask(metadata, { topics: [{ name: codec }], allowAutoTopicCreation: true }, 9);
      expect(topics[0]?.partitions[0]?.leaderId).toBe(1);
    }, 5000),
  );

  it("accepts a batch, and finds a record inside it by its timestamp", async () => {
    expect(await produceWith(compressorFor({ codec, level: 3 }))).toBe(errorCodes.NONE);
    const topics = [{ name: codec, partitions: [{ partitionIndex: 0, timestamp: 1500 }] }];
    const response = await client.ask(listOffsets, { replicaId: -1, topics }, 8);
    expect(response.topics[0]?.partitions[0]).toMatchObject({ errorCode: 0, offset: 1, timestamp: 2000 });
  });

  it("rejects a batch whose compressed records are truncated", async () => {
    const compress = compressorFor({ codec, level: 3 });
    expect(await produceWith((bytes) => compress(bytes).subarray(0, -10))).toBe(errorCodes.INVALID_RECORD);
  });
});
