import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { FrameReader } from "@chronik/common/wire";
import {
  apiVersions,
  decodeRequest,
  decodeRequestBody,
  encodeResponse,
  metadata,
  type RequestOf,
} from "@chronik/kafka-protocol";
import { describe, expect, it, onTestFinished } from "vitest";
import type { Address } from "./address.ts";
import { fetchClusterMetadata, fetchTopicMetadata } from "./metadata.ts";

/** A manually encoded Metadata v7 response after its correlation id: one broker, and "t" with partitions 1 and 0. */
const RESPONSE = [
  "00000000", // throttle time
  "00000001 00000002 0009 3132372e302e302e31 00002384 ffff", // brokers: node 2 at 127.0.0.1:9092, no rack
  "0003 616263 00000002", // cluster id "abc", controller 2
  "00000001 0000 0001 74 00", // topics: no error, "t", not internal
  "00000002",
  "0005 00000001 ffffffff 00000004 00000002 00000002 00000003 00000001 00000003 00000000",
  "0000 00000000 00000002 00000007 00000002 00000002 00000003 00000001 00000002 00000001 00000003",
];

/** Nodes 3 and 1 are alive, there is no controller, and no topic was requested. */
const NO_TOPICS = [
  "00000000", // throttle time
  "00000002 00000003 0001 61 00002384 ffff 00000001 0001 62 00002385 0001 72", // nodes 3 and 1, the latter in rack "r"
  "0003 616263 ffffffff 00000000",
];

type OnMetadata = (socket: Socket, correlationId: number) => void;

/** Starts a broker that supports Metadata v7 only, and records those requests. */
async function serve(onMetadata: OnMetadata): Promise<Address & { requests: RequestOf<typeof metadata>[] }> {
  const requests: RequestOf<typeof metadata>[] = [];
  const server = createServer((socket) => {
    const frames = new FrameReader();
    socket.on("data", (bytes: Buffer) => {
      for (const frame of frames.push(bytes)) {
        const header = decodeRequest(frame);
        const { apiVersion: version, correlationId } = header;
        if (header.apiKey === apiVersions.key) {
          const body = { apiKeys: [{ apiKey: metadata.key, minVersion: 7, maxVersion: 7 }] };
          socket.write(Buffer.concat(encodeResponse({ api: apiVersions, version, correlationId, body })));
        } else {
          requests.push(decodeRequestBody(metadata, frame, header));
          onMetadata(socket, correlationId);
        }
      }
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return { host: "127.0.0.1", port: (server.address() as AddressInfo).port, requests };
}

function respondWith(hex: readonly string[]): OnMetadata {
  return (socket, correlationId) => {
    const frame = Buffer.concat([Buffer.alloc(8), Buffer.from(hex.join("").replaceAll(" ", ""), "hex")]);
    frame.writeInt32BE(frame.length - 4, 0);
    frame.writeInt32BE(correlationId, 4);
    socket.write(frame);
  };
}

describe("fetchTopicMetadata", () => {
  const options = { topic: "t", timeoutMs: 20_000 };

  it("returns leaders, epochs, replicas and ISR by partition, and creates no topic", async () => {
    const broker = await serve(respondWith(RESPONSE));
    expect(await fetchTopicMetadata(broker, options)).toEqual({
      errorCode: 0,
      partitions: [
        { partition: 0, errorCode: 0, leader: 2, leaderEpoch: 7, replicas: [2, 3], isr: [2] },
        { partition: 1, errorCode: 5, leader: -1, leaderEpoch: 4, replicas: [2, 3], isr: [3] },
      ],
    });
    expect(broker.requests).toMatchObject([{ topics: [{ name: "t" }], allowAutoTopicCreation: false }]);
  });

  it.each<[string, OnMetadata, string]>([
    ["a response without the topic", respondWith(NO_TOPICS), "the response contains no topic"],
    ["a truncated response", respondWith(RESPONSE.slice(0, -1)), "invalid Kafka response"],
    ["a wrong correlation id", (socket) => respondWith(RESPONSE)(socket, 9), "no request has the correlation id 9"],
    ["an invalid length", (socket) => socket.write(Buffer.from("7fffffff", "hex")), "invalid Kafka response"],
    ["an early close", (socket) => socket.end(), "closed the connection"],
  ])("fails on %s", async (_, onMetadata, message) => {
    await expect(fetchTopicMetadata(await serve(onMetadata), options)).rejects.toThrow(message);
  });

  it("fails on a timeout", async () => {
    const silent = await serve(() => {});
    // On a busy machine, the time may already run out during the handshake.
    await expect(fetchTopicMetadata(silent, { topic: "t", timeoutMs: 50 })).rejects.toThrow(/(within|after) 0.05 s/);
  });

  it("fails on a refused connection", async () => {
    const server = createServer();
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    await once(server.close(), "close");
    await expect(fetchTopicMetadata({ host: "127.0.0.1", port }, options)).rejects.toThrow("ECONNREFUSED");
  });
});

it("fetchClusterMetadata returns the live brokers and the controller, and requests no topics", async () => {
  const broker = await serve(respondWith(NO_TOPICS));
  expect(await fetchClusterMetadata(broker, { timeoutMs: 20_000 })).toEqual({ brokerIds: [1, 3], controllerId: -1 });
  expect(broker.requests).toMatchObject([{ topics: [] }]);
});
