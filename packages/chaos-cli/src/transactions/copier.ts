import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel, type RetryOptions } from "kafkajs";
import type { ClusterAccess } from "../address.ts";
import { Brokers } from "../brokers.ts";
import { kafkaJsSecurity } from "../security/client-settings.ts";
import { waitFor } from "../wait-for.ts";
import { type CopiedPart, formatPart, PART_COUNT, partitionOf } from "./copied-part.ts";
import { KafkaJsClient } from "./kafkajs-client.ts";
import { Kip890Client } from "./kip890-client.ts";
import type { TransactionalClient, TransactionalClientOptions } from "./transactional-client.ts";

/** Retries a request for about a second. Then the transaction is abandoned and the producer reinitializes. */
const RETRY: RetryOptions = { initialRetryTime: 50, maxRetryTime: 50, multiplier: 1, factor: 0, retries: 20 };
const REQUEST_MS_MAX = 2000;
const CONNECT_MS_MAX = 2000;
const RETRY_MS = 50;
/** One in this many transactions is aborted, and the next one copies its input again. */
const ABORT_EVERY = 7;
/** More transactions than any process runs. */
export const ATTEMPTS_PER_PROCESS = 10_000_000;

export interface CopierOptions extends TransactionalClientOptions {
  readonly access: ClusterAccess;
  /** Otherwise it uses KafkaJS. */
  readonly usesKip890: boolean;
  /** From 0. */
  readonly producer: number;
  /** Number of earlier processes of this producer. */
  readonly processCount: number;
}

/** An event that a copier reports. */
export type CopierEvent =
  | {
      readonly kind: "committed";
      readonly input: number;
      readonly attempt: number;
      readonly offsets: readonly number[];
    }
  | { readonly kind: "failed"; readonly error: string }
  | { readonly kind: "stopped"; readonly offset: number };

/**
 * An exactly-once copy loop: each input is copied in a transaction that also commits its offset. After any error the
 * copier reinitializes its transactional id, which completes the open transaction, and resumes from its group's offset.
 */
export class Copier {
  readonly #options: CopierOptions;
  readonly #report: (event: CopierEvent) => void;
  readonly #brokers: Brokers;
  #attempt: number;
  #connections = 0;
  #stopping = false;

  constructor(options: CopierOptions, report: (event: CopierEvent) => void) {
    this.#options = options;
    this.#report = report;
    this.#brokers = new Brokers(options.access);
    this.#attempt = options.processCount * ATTEMPTS_PER_PROCESS;
  }

  /** Stops starting new transactions. */
  stop(): void {
    this.#stopping = true;
  }

  /** Resolves after {@link stop} once the current transaction has completed. */
  async run(): Promise<void> {
    for (;;) {
      const isLast = this.#stopping;
      const offset = await this.#copyLoop();
      if (isLast && offset !== undefined) return this.#report({ kind: "stopped", offset });
    }
  }

  /** Copies until stopped. Resolves to the next input, or to undefined after an error. */
  async #copyLoop(): Promise<number | undefined> {
    let client: TransactionalClient | undefined;
    try {
      client = await this.#open();
      let input = await this.#offset();
      while (!this.#stopping) if (await this.#copy(client, input)) input++;
      return input;
    } catch (error) {
      this.#report({ kind: "failed", error: (error as Error).message });
      await sleep(RETRY_MS);
      return undefined;
    } finally {
      await client?.close();
    }
  }

  async #open(): Promise<TransactionalClient> {
    return this.#options.usesKip890
      ? Kip890Client.open(this.#brokers, this.#options)
      : KafkaJsClient.open(await this.#connect(), this.#options);
  }

  /** Returns true if the transaction was committed, false if it was aborted. */
  async #copy(client: TransactionalClient, input: number): Promise<boolean> {
    const { producer } = this.#options;
    const attempt = this.#attempt++;
    const doomed = attempt % ABORT_EVERY === ABORT_EVERY - 1;
    const offsets: number[] = [];
    for (let part = 0; part < PART_COUNT; part++) {
      const copied: CopiedPart = { producer, input, attempt, part, doomed };
      offsets.push(await client.send(partitionOf(copied), formatPart(copied)));
    }
    await client.commitOffset(input + 1);
    await client.end(doomed ? "abort" : "commit");
    if (!doomed) this.#report({ kind: "committed", input, attempt, offsets });
    return !doomed;
  }

  async #offset(): Promise<number> {
    const { id, inputTopic } = this.#options;
    const limits = { what: "the group's offset", timeoutMs: REQUEST_MS_MAX, pollMs: RETRY_MS };
    return Math.max(0, await waitFor(limits, () => this.#brokers.committedOffset(inputTopic, id)));
  }

  /** Rotates the bootstrap node, because KafkaJS would keep using a suspended one. */
  async #connect(): Promise<Kafka> {
    const { bootstrapServers } = this.#options.access;
    const first = this.#connections++ % bootstrapServers.length;
    return new Kafka({
      ...(await kafkaJsSecurity(this.#options.access)),
      clientId: this.#options.id,
      brokers: [...bootstrapServers.slice(first), ...bootstrapServers.slice(0, first)],
      retry: RETRY,
      requestTimeout: REQUEST_MS_MAX,
      connectionTimeout: CONNECT_MS_MAX,
      logLevel: logLevel.NOTHING,
    });
  }
}
