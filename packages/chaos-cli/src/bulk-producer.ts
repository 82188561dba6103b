import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { FrameReader } from "@chronik/common/wire";
import { encodeProduceRequest, readBaseOffset } from "./produce.ts";

/** Enough in-flight requests that the leader never waits for the next one. */
const IN_FLIGHT = 5;
const RECONNECT_MS = 50;

export interface BulkProducerOptions {
  readonly topic: string;
  /** Size of the single record in each request. */
  readonly valueBytes: number;
  /** Returns the address of the first partition's current leader. */
  readonly leader: () => Promise<{ readonly host: string; readonly port: number }>;
}

/**
 * Produces to one partition with acks=all as fast as the cluster acknowledges. Every request is the same buffer, so the
 * client's cost is negligible even if it shares the machine. Failed requests are not retried.
 */
export class BulkProducer {
  readonly #options: BulkProducerOptions;
  readonly #request: Buffer;
  readonly #done: Promise<void>;
  /** Total size of the acknowledged record values. */
  ackedBytes = 0;
  #stopping = false;

  constructor(options: BulkProducerOptions) {
    this.#options = options;
    this.#request = encodeProduceRequest(options.topic, options.valueBytes);
    this.#done = this.#run();
  }

  /** Resolves when no request is in flight. */
  stop(): Promise<void> {
    this.#stopping = true;
    return this.#done;
  }

  async #run(): Promise<void> {
    while (!this.#stopping) {
      try {
        await this.#produce(connect(await this.#options.leader()));
      } catch {
        // The leader died or changed, so look it up again.
        await sleep(RECONNECT_MS);
      }
    }
  }

  /** Produces until stopped. @throws Error if the connection breaks or a request is rejected. */
  #produce(socket: Socket): Promise<void> {
    const ended = new Promise<void>((resolve, reject) => {
      const frames = new FrameReader();
      let inFlight = 0;
      const send = () => {
        for (; inFlight < IN_FLIGHT && !this.#stopping; inFlight++) socket.write(this.#request);
        if (inFlight === 0) resolve();
      };
      socket.on("connect", send);
      socket.on("error", reject);
      socket.on("close", () => reject(new Error("the connection was closed")));
      socket.on("data", (chunk: Buffer) => {
        try {
          for (const frame of frames.push(chunk)) {
            readBaseOffset(frame);
            this.ackedBytes += this.#options.valueBytes;
            inFlight--;
          }
          send();
        } catch (error) {
          reject(error);
        }
      });
    });
    return ended.finally(() => socket.destroy());
  }
}
