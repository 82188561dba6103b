import type { Socket } from "node:net";
import { fetch, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import { decodeResponse, encodeRequest } from "../../../packages/chaos-cli/src/wire.ts";
import { type Listener, openSocket } from "./exchange.ts";

export const FETCH = { api: fetch, version: 11 };
const MIB = 1024 * 1024;
/** The defaults of Kafka's Java consumer. */
const LIMITS = { maxWaitMs: 500, minBytes: 1, maxBytes: 50 * MIB, isolationLevel: 0 };
const PARTITION_BYTES_MAX = MIB;
const RESPONSE_BYTES_MAX = LIMITS.maxBytes + 2 * MIB;

export interface Position {
  readonly partition: number;
  readonly fetchOffset: number;
}

type FetchedPartitions = ResponseOf<typeof fetch>["responses"][number]["partitions"];

export function encodeFetch(topic: string, positions: readonly Position[]): Buffer {
  const partitions = positions.map((position) => ({ ...position, partitionMaxBytes: PARTITION_BYTES_MAX }));
  const body: RequestInputOf<typeof fetch> = { ...LIMITS, topics: [{ topic, partitions }] };
  return encodeRequest(FETCH, body);
}

/** A consumer's connection with one request in flight. It copies nothing, so that its own cost is negligible. */
export class FetchConnection implements Disposable {
  readonly #buffer = Buffer.allocUnsafe(RESPONSE_BYTES_MAX);
  #received = 0;
  #socket!: Socket;
  #pending: PromiseWithResolvers<Buffer> | undefined;
  #failure: Error | undefined;

  static async open(listener: Listener): Promise<FetchConnection> {
    const connection = new FetchConnection();
    await connection.#connect(listener);
    return connection;
  }

  /** The records in the result are valid until the next fetch. @throws Error if the connection breaks. */
  async fetch(topic: string, positions: readonly Position[]): Promise<FetchedPartitions> {
    if (this.#failure !== undefined) throw this.#failure;
    this.#pending = Promise.withResolvers();
    this.#socket.write(encodeFetch(topic, positions));
    return decodeResponse(FETCH, await this.#pending.promise).responses[0]?.partitions ?? [];
  }

  [Symbol.dispose](): void {
    this.#socket.destroy();
  }

  async #connect(listener: Listener): Promise<void> {
    this.#socket = await openSocket(listener, {
      buffer: () => this.#buffer.subarray(this.#received),
      callback: (length) => {
        this.#onBytes(length);
        return true;
      },
    });
    this.#socket.on("error", (error) => {
      this.#failure = error;
    });
    this.#socket.on("close", () => {
      this.#failure ??= new Error("the server closed a consumer's connection");
      this.#pending?.reject(this.#failure);
    });
  }

  #onBytes(length: number): void {
    this.#received += length;
    if (this.#received < 4) return;
    const end = 4 + this.#buffer.readUInt32BE(0);
    if (end > this.#buffer.length) {
      this.#socket.destroy(new Error(`a fetch response of ${end} bytes exceeds the fetch's limit`));
    } else if (this.#received === end) {
      this.#received = 0;
      this.#pending?.resolve(this.#buffer.subarray(4, end));
    }
  }
}
