import { FrameReader } from "@chronik/client";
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
import type { VirtualProcess } from "../sandbox/virtual-process.ts";
import type { ProcessEvent } from "./journal.ts";

/** The requests that count as side effects, at which faults strike. */
const WRITES: ReadonlySet<number> = new Set(
  [produce, offsetCommit, addPartitionsToTxn, addOffsetsToTxn, txnOffsetCommit, endTxn, shareAcknowledge].map(
    ({ key }) => key,
  ),
);

export interface KafkaStreamInit {
  readonly stream: ByteStream;
  readonly node: number;
  readonly process: VirtualProcess;
  /** Called before each write request. The process may be killed here. */
  readonly onEffect: () => void;
  /** Called for each response to a write request. Returns whether to drop it. */
  readonly losesResponse: () => boolean;
  readonly record: (event: ProcessEvent) => void;
}

/** A process's connection to a broker. It passes whole frames on, records them, and lets faults act on them. */
export class KafkaStream implements ByteStream {
  readonly #init: KafkaStreamInit;
  readonly #requests = new FrameReader();
  readonly #responses = new FrameReader();
  /** Request frames by correlation id. */
  readonly #inFlight = new Map<number, Uint8Array>();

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
    const { stream, node, losesResponse, record } = this.#init;
    const data = (bytes: Uint8Array) => {
      for (const frame of this.#responses.push(bytes)) {
        const correlationId = viewOf(frame).getInt32(0);
        const request = this.#inFlight.get(correlationId)!;
        this.#inFlight.delete(correlationId);
        const isLost = WRITES.has(apiKeyOf(request)) && losesResponse();
        record({ kind: "response", node, frame, request, isLost });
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

  write(buffers: readonly Uint8Array[]): void {
    const { stream, node, process, onEffect, record } = this.#init;
    for (const frame of buffers.flatMap((bytes) => this.#requests.push(bytes))) {
      const apiKey = apiKeyOf(frame);
      if (apiKey === saslHandshake.key) {
        process.escape(
          "tried to authenticate with SASL",
          "The simulated cluster has no TLS or SASL. Leave them out of the client's options in the simulation.",
        );
      }
      if (WRITES.has(apiKey)) onEffect();
      if (process.isDead) return;
      this.#inFlight.set(viewOf(frame).getInt32(4), frame);
      record({ kind: "request", node, frame });
      stream.write([withLength(frame)], () => {});
    }
  }

  end(): void {
    this.#init.stream.end();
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
