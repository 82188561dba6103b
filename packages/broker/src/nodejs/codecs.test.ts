import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compressorFor, nodeDecompression } from "@chronik/common/compression";
import {
  type AnyApi,
  decodeResponse,
  encodeBatch,
  encodeRequest,
  errorCodes,
  listOffsets,
  metadata,
  produce,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type RunningBroker, startBroker } from "./start-broker.ts";

let dataDir: string;
let broker: RunningBroker;
beforeAll(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "chronik-broker-"));
  broker = await startBroker({ dataDir });
});
afterAll(async () => {
  await broker.stop();
  rmSync(dataDir, { recursive: true });
});

/** Sends one request on a new connection. KafkaJS has only gzip. */
async function send<Api extends AnyApi>(api: Api, version: number, body: RequestInputOf<Api>) {
  const socket = connect(Number(broker.bootstrapServer.split(":")[1]), "127.0.0.1");
  socket.write(Buffer.concat(encodeRequest({ api, version, correlationId: 1, clientId: "test", body: body as never })));
  let received = Buffer.alloc(0);
  while (received.length < 4 || received.length < 4 + received.readInt32BE()) {
    received = Buffer.concat([received, ...(await once(socket, "data"))]);
  }
  socket.destroy();
  return decodeResponse({ api, version, frame: received.subarray(4) }).body as ResponseOf<Api>;
}

describe.each(["gzip", "snappy", "lz4", "zstd"] as const)("startBroker with %s", (codec) => {
  const value = Buffer.from("the same sentence over and over, ".repeat(100));
  const records = [1000, 2000, 3000].map((timestamp) => ({ timestamp, key: null, value }));

  async function produceWith(compress: (bytes: Uint8Array) => Uint8Array): Promise<number | undefined> {
    const compression = { ...nodeDecompression, compress: (_: string, bytes: Uint8Array) => compress(bytes) };
    const partitionData = [{ index: 0, records: encodeBatch({ records, compression: { codec, with: compression } }) }];
    const response = await send(produce, 9, { acks: -1, timeoutMs: 5000, topicData: [{ name: codec, partitionData }] });
    return response.responses[0]?.partitionResponses[0]?.errorCode;
  }

  beforeAll(() =>
    vi.waitFor(async () => {
      const { topics } = await send(metadata, 9, { topics: [{ name: codec }], allowAutoTopicCreation: true });
      expect(topics[0]?.partitions[0]?.leaderId).toBe(1);
    }, 5000),
  );

  it("accepts a batch, and finds a record inside it by its timestamp", async () => {
    expect(await produceWith(await compressorFor({ codec, level: 3 }))).toBe(errorCodes.NONE);
    const topics = [{ name: codec, partitions: [{ partitionIndex: 0, timestamp: 1500 }] }];
    const response = await send(listOffsets, 8, { replicaId: -1, topics });
    expect(response.topics[0]?.partitions[0]).toMatchObject({ errorCode: 0, offset: 1, timestamp: 2000 });
  });

  it("rejects a batch whose compressed records are truncated", async () => {
    const compress = await compressorFor({ codec, level: 3 });
    expect(await produceWith((bytes) => compress(bytes).subarray(0, -10))).toBe(errorCodes.INVALID_RECORD);
  });
});
