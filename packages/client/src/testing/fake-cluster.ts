import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import type { Address } from "@chronik/common";
import { FrameReader } from "@chronik/common/wire";
import {
  type AnyApi,
  apis,
  apiVersions,
  decodeRequest,
  decodeRequestBody,
  encodeResponse,
  initProducerId,
  metadata,
  produce,
  type RequestOf,
} from "@chronik/kafka-protocol";
import { onTestFinished } from "vitest";
import { type ClientSettings, PLAINTEXT } from "../client-settings.ts";
import { Cluster } from "../cluster.ts";

/** Returns the body of a response, or null to send none. */
type Handler = (request: never) => object | null;

/** A broker on a real socket, whose responses a test controls. */
export interface FakeNode extends Address {
  readonly nodeId: number;
  readonly handlers: Map<AnyApi, Handler>;
  readonly sockets: Set<Socket>;
  readonly received: AnyApi[];
  isFrozen: boolean;
}

/** Brokers whose topics have one partition, which node 1 leads. They accept every write. */
export class FakeCluster {
  readonly nodes: FakeNode[] = [];
  clusterId = "own";
  producerIds = 0;

  static async start(count: number): Promise<FakeCluster> {
    const cluster = new FakeCluster();
    for (let nodeId = 1; nodeId <= count; nodeId++) await cluster.#add(nodeId);
    return cluster;
  }

  /** Returns a client that is closed when the test ends. */
  client(servers: readonly Address[] = this.nodes, settings: Partial<ClientSettings> = {}): Cluster {
    const client = new Cluster(servers, { ...PLAINTEXT, ...settings });
    onTestFinished(() => client.close());
    return client;
  }

  metadata({ topics }: RequestOf<typeof metadata>): object {
    const partitions = [{ partitionIndex: 0, leaderId: 1 }];
    return {
      clusterId: this.clusterId,
      controllerId: this.nodes.length,
      brokers: this.nodes.map(({ nodeId, host, port }) => ({ nodeId, host, port })),
      topics: topics?.map(({ name }) => ({ name, partitions })) ?? [],
    };
  }

  async #add(nodeId: number): Promise<void> {
    const apiKeys = [...apis.values()].map((api) => {
      return { apiKey: api.key, minVersion: api.versionMin, maxVersion: api.versionMax };
    });
    const handlers = new Map<AnyApi, Handler>([
      [apiVersions, () => ({ apiKeys })],
      [metadata, (request) => this.metadata(request)],
      [initProducerId, () => ({ producerId: ++this.producerIds })],
      [produce, () => produced({})],
    ]);
    const server = createServer((socket) => serve(node, socket)).listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const node: FakeNode = {
      nodeId,
      host: "127.0.0.1",
      port,
      handlers,
      sockets: new Set(),
      received: [],
      isFrozen: false,
    };
    this.nodes.push(node);
    onTestFinished(() => {
      server.close();
      for (const socket of node.sockets) socket.destroy();
    });
  }
}

/** Returns a Produce response for one partition. */
export function produced(partition: object): object {
  return { responses: [{ name: "t", partitionResponses: [partition] }] };
}

function serve(node: FakeNode, socket: Socket): void {
  const frames = new FrameReader();
  node.sockets.add(socket);
  socket.on("close", () => node.sockets.delete(socket));
  socket.on("error", () => socket.destroy());
  socket.on("data", (bytes: Buffer) => {
    for (const frame of node.isFrozen ? [] : frames.push(bytes)) {
      const header = decodeRequest(frame);
      const { apiVersion: version, correlationId } = header;
      const api = header.api!;
      node.received.push(api);
      const body = node.handlers.get(api)!(decodeRequestBody(api, frame, header) as never);
      if (body !== null) socket.write(Buffer.concat(encodeResponse({ api, version, correlationId, body } as never)));
    }
  });
}
