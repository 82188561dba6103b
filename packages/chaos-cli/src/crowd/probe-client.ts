import { setTimeout as sleep } from "node:timers/promises";
import type { Connection } from "@chronik/client";
import { fetch, produce, type RequestInputOf } from "@chronik/kafka-protocol";
import { baseOffsetOf, PRODUCE, produceRequestOf } from "../produce.ts";
import { committedFetchOf, FETCH, readCommittedFetch } from "../transactions/committed-fetch.ts";
import { within } from "../wait-for.ts";

const VALUE_BYTES = 1000;
const PAUSE_MS = 20;
/** Kafka's default `request.timeout.ms`. Beyond it, a client counts as starved rather than slow. */
const TIMEOUT_MS = 30_000;

/** A well-behaved client that repeatedly produces and fetches a record, and measures the round trip. */
export class ProbeClient {
  readonly #connection: Connection;
  readonly #topic: string;
  readonly #request: RequestInputOf<typeof produce>;

  constructor(connection: Connection, topic: string) {
    this.#connection = connection;
    this.#topic = topic;
    this.#request = produceRequestOf(topic, VALUE_BYTES);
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
    this.#connection.close();
  }

  async #roundTrip(): Promise<void> {
    const offset = baseOffsetOf(
      await this.#connection.request(produce, this.#request, { versionMax: PRODUCE.version }),
    );
    const request = committedFetchOf(this.#topic, 0, offset);
    const fetched = await this.#connection.request(fetch, request, { versionMax: FETCH.version });
    const { errorCode, records } = readCommittedFetch(fetched, offset);
    if (errorCode !== 0 || records[0]?.offset !== offset) {
      throw new Error(`could not fetch record ${offset} (error ${errorCode})`);
    }
  }
}
