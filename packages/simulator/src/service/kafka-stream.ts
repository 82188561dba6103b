import { FrameReader } from "@chronik/common/wire";
import {
  addOffsetsToTxn,
  addPartitionsToTxn,
  endTxn,
  offsetCommit,
  produce,
  saslHandshake,
  shareAcknowledge,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import type { ByteStream, StreamHandlers } from "@chronik/transport-tcp";
import { systemError } from "../network/environment.ts";
import { ADVICE } from "../sandbox/socket-advice.ts";
import type { Caller } from "./caller.ts";

/** The requests that count as side effects, at which faults strike. */
const WRITES: ReadonlyMap<number, string> = new Map(
  [produce, offsetCommit, addPartitionsToTxn, addOffsetsToTxn, txnOffsetCommit, endTxn, shareAcknowledge].map(
    ({ key, name }) => [key, name],
  ),
);

/** The API key, the version and the correlation id. */
const HEADER_BYTES_MIN = 8;

export interface KafkaStreamInit {
  readonly stream: ByteStream;
  readonly node: number;
  readonly caller: Caller;
}

/** A process's connection to a broker. It passes whole frames on, records them, and lets faults act on them. */
export class KafkaStream implements ByteStream {
  readonly #init: KafkaStreamInit;
  readonly #requests = new FrameReader();
  readonly #responses = new FrameReader();
  /** Request frames in the order of their responses. */
  readonly #inFlight: Uint8Array[] = [];
  #hasWritten = false;

  constructor(init: KafkaStreamInit) {
    this.#init = init;
  }

  get remoteHost(): string {
    return this.#init.stream.remoteHost;
  }

  get remotePort(): number {
    return this.#init.stream.remotePort;
  }

  attach(handlers: StreamHandlers): void {
    const { stream, node, caller } = this.#init;
    const data = (bytes: Uint8Array) => {
      for (const frame of this.#responses.push(bytes)) {
        const correlationId = viewOf(frame).getInt32(0);
        // Any requests before it had acks=0, and get no response.
        const index = this.#inFlight.findIndex((each) => viewOf(each).getInt32(4) === correlationId);
        const request = this.#inFlight.splice(0, index + 1).at(-1)!;
        const isLost = WRITES.has(apiKeyOf(request)) && caller.fault(["lostResponses"], true) !== undefined;
        caller.record({ kind: "response", node, frame, request, isLost });
        if (isLost) {
          stream.destroy();
          handlers.failed(systemError("ECONNRESET", "read"));
          return;
        }
        handlers.data(withLength(frame));
      }
    };
    stream.attach({ ...handlers, data });
  }

  write(buffers: readonly Uint8Array[], written: () => void): void {
    const { stream, node, caller } = this.#init;
    const { process } = caller;
    const frames = this.#framesOf(buffers);
    if (frames === null) process.escape(`sent data that is not a Kafka request to broker ${node}`, ADVICE.onlyKafka);
    for (const frame of frames ?? []) {
      const apiKey = apiKeyOf(frame);
      if (apiKey === saslHandshake.key) process.escape("tried to authenticate with SASL", ADVICE.noSecurity);
      const api = WRITES.get(apiKey);
      if (api !== undefined && !process.isDead) caller.onEffect({ kind: "kafka", api });
      process.whenRunning(() => {
        this.#inFlight.push(frame);
        caller.record({ kind: "request", node, frame });
        stream.write([withLength(frame)], () => {});
      });
    }
    process.whenRunning(() => stream.write([], written));
  }

  end(): void {
    this.#init.caller.process.whenRunning(() => this.#init.stream.end());
  }

  destroy(): void {
    this.#init.stream.destroy();
  }

  pause(): void {
    this.#init.stream.pause();
  }

  resume(): void {
    this.#init.stream.resume();
  }

  /** Returns the requests that these bytes complete, or null if the bytes belong to another protocol. */
  #framesOf(buffers: readonly Uint8Array[]): Uint8Array[] | null {
    // A client's first request is small. Text or a TLS record would read as the length of a huge one.
    if (!this.#hasWritten && buffers[0]?.[0] !== 0) return null;
    this.#hasWritten = true;
    try {
      const frames = buffers.flatMap((bytes) => this.#requests.push(bytes));
      return frames.every(({ length }) => length >= HEADER_BYTES_MIN) ? frames : null;
    } catch (error) {
      if (error instanceof RangeError) return null;
      throw error;
    }
  }
}

function viewOf(frame: Uint8Array): DataView {
  return new DataView(frame.buffer, frame.byteOffset, frame.length);
}

function apiKeyOf(request: Uint8Array): number {
  return viewOf(request).getInt16(0);
}

function withLength(frame: Uint8Array): Uint8Array {
  const bytes = Buffer.allocUnsafe(4 + frame.length);
  bytes.writeInt32BE(frame.length);
  bytes.set(frame, 4);
  return bytes;
}
