import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Address } from "../address.ts";
import { encodeProduceRequest, readBaseOffset } from "../produce.ts";
import { decodeCommittedFetch, encodeCommittedFetch } from "../transactions/committed-fetch.ts";
import { within } from "../wait-for.ts";
import { exchange } from "../wire.ts";

const VALUE_BYTES = 1000;
const PAUSE_MS = 20;
/** Kafka's default `request.timeout.ms`. Beyond it, a client counts as starved rather than slow. */
const TIMEOUT_MS = 30_000;

/** A well-behaved client that repeatedly produces and fetches a record, and measures the round trip. */
export class ProbeClient {
  readonly #socket: Socket;
  readonly #topic: string;
  readonly #request: Buffer;

  constructor(broker: Address, topic: string) {
    this.#topic = topic;
    this.#request = encodeProduceRequest(topic, VALUE_BYTES);
    this.#socket = connect(broker).setNoDelay();
    // `exchange` reports errors.
    this.#socket.on("error", () => {});
  }

  /** Returns each round trip in milliseconds. @throws Error if a record is rejected or cannot be fetched. */
  async measure(forMs: number, signal: AbortSignal): Promise<number[]> {
    const times: number[] = [];
    const endMs = performance.now() + forMs;
    for (let startMs = performance.now(); startMs < endMs; startMs = performance.now()) {
      await within({ what: "a record to be produced and fetched", timeoutMs: TIMEOUT_MS }, this.#roundTrip());
      times.push(performance.now() - startMs);
      await sleep(PAUSE_MS);
      signal.throwIfAborted();
    }
    return times;
  }

  close(): void {
    this.#socket.destroy();
  }

  async #roundTrip(): Promise<void> {
    const offset = readBaseOffset(await exchange(this.#socket, this.#request, TIMEOUT_MS));
    const fetched = await exchange(this.#socket, encodeCommittedFetch(this.#topic, 0, offset), TIMEOUT_MS);
    const { errorCode, records } = decodeCommittedFetch(fetched, offset);
    if (errorCode !== 0 || records[0]?.offset !== offset) {
      throw new Error(`could not fetch record ${offset} (error ${errorCode})`);
    }
  }
}
