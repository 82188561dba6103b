import { createServer, type Socket } from "node:net";
import { FrameReader } from "@chronik/common/wire";
import {
  apis,
  decodeRequest,
  decodeRequestBody,
  encodeResponse,
  errorCodes,
  type ProduceRequest,
  readBatchHeader,
} from "@chronik/kafka-protocol";
import { afterEach, expect, it } from "vitest";
import { Brokers } from "../brokers.ts";
import { Kip890Client } from "./kip890-client.ts";

type Reply = object | "hang up";

let close: (() => void) | undefined;
afterEach(() => close?.());

/** A broker that leads and coordinates everything. `respond` overrides its responses, which succeed by default. */
async function setup(respond: (api: string, count: number) => Reply | undefined) {
  const requests: { api: string; body: object }[] = [];
  const server = createServer((socket) => {
    socket.on("error", () => {});
    const frames = new FrameReader();
    socket.on("data", (bytes: Buffer) => {
      for (const frame of frames.push(bytes)) serve(socket, frame);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as { port: number };
  const brokers = new Brokers({ bootstrapServers: [`127.0.0.1:${port}`] });
  close = () => {
    brokers.close();
    server.close();
  };
  const node = { nodeId: 1, host: "127.0.0.1", port };

  function serve(socket: Socket, frame: Uint8Array): void {
    const header = decodeRequest(frame);
    const api = apis.get(header.apiKey)!;
    const body = decodeRequestBody(api, frame, header);
    requests.push({ api: api.name, body });
    const count = requests.filter((request) => request.api === api.name).length;
    const reply = respond(api.name, count) ?? DEFAULTS[api.name]!(node);
    if (reply === "hang up") return void socket.destroy();
    const { apiVersion: version, correlationId } = header;
    socket.write(Buffer.concat(encodeResponse({ api, version, correlationId, body: reply as never })));
  }
  const options = { topic: "t", inputTopic: "inputs", id: "x" };
  const sent = (name: string) => requests.filter(({ api }) => api === name).map(({ body }) => body);
  return { client: () => Kip890Client.open(brokers, options), sent };
}

type Node = { readonly nodeId: number; readonly host: string; readonly port: number };

const DEFAULTS: Readonly<Record<string, (node: Node) => object>> = {
  ApiVersions: () => ({
    apiKeys: [...apis.values()].map((api) => ({ apiKey: api.key, minVersion: 0, maxVersion: api.versionMax })),
  }),
  FindCoordinator: (node) => ({ ...node, errorCode: 0 }),
  Metadata: (node) => ({
    brokers: [node],
    topics: [
      { name: "t", errorCode: 0, partitions: [{ partitionIndex: 0, leaderId: 1, replicaNodes: [], isrNodes: [] }] },
    ],
  }),
  InitProducerId: () => ({ producerId: 7, producerEpoch: 0 }),
  Produce: () => produced(errorCodes.NONE),
  TxnOffsetCommit: () => ({ topics: [{ name: "inputs", partitions: [{ partitionIndex: 0, errorCode: 0 }] }] }),
  EndTxn: () => ({ errorCode: 0, producerId: 7, producerEpoch: 1 }),
};

function produced(errorCode: number) {
  return { responses: [{ name: "t", partitionResponses: [{ index: 0, errorCode, baseOffset: 0 }] }] };
}

/** Returns the epoch and sequence of each batch that was sent. */
function batches(requests: readonly object[]) {
  return requests.map((request) => {
    const { records } = (request as ProduceRequest).topicData[0]!.partitionData[0]!;
    const read = readBatchHeader(records!, 0);
    return read.ok ? [read.header.producerEpoch, read.header.baseSequence] : read.problem;
  });
}

it("adopts the epoch from EndTxn, and retries a request unchanged if it got no response", async () => {
  const { client, sent } = await setup((api, count) => {
    if (api === "InitProducerId" && count === 1) return { errorCode: errorCodes.CONCURRENT_TRANSACTIONS };
    if (api === "Produce" && count === 2) return produced(errorCodes.NOT_LEADER_OR_FOLLOWER);
    return api === "EndTxn" && count === 1 ? "hang up" : undefined;
  });
  const producer = await client();
  await producer.send(0, "a");
  await producer.send(0, "b");
  await producer.commitOffset(1);
  await producer.end("commit");
  await producer.send(0, "c");
  expect(batches(sent("Produce"))).toEqual([
    [0, 0],
    [0, 1],
    [0, 1],
    [1, 0],
  ]);
  expect(sent("EndTxn")).toMatchObject([
    { producerEpoch: 0, committed: true },
    { producerEpoch: 0, committed: true },
  ]);
  expect(sent("TxnOffsetCommit")).toMatchObject([{ topics: [{ partitions: [{ committedOffset: 1 }] }] }]);
});

it("fails immediately when it is fenced", async () => {
  const { client } = await setup((api) =>
    api === "Produce" ? produced(errorCodes.INVALID_PRODUCER_EPOCH) : undefined,
  );
  await expect((await client()).send(0, "a")).rejects.toThrow("Produce: INVALID_PRODUCER_EPOCH");
});
