import {
  ClientError,
  type Cluster,
  isBufferFull,
  isRetriableError,
  RecordSender,
  type SentRecord,
  withGzipFallback,
} from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";

/**
 * Outlasts a failover. The job holds its slot during a write, and each write has a fallback. If handlers block the
 * event loop for this long, a write that has succeeded can time out, and the fallback duplicates it.
 */
export const WRITE_TIMEOUT_MS = 15_000;
/** The timeout of a write that tests whether an unavailable topic has recovered. */
const PROBE_TIMEOUT_MS = 2000;
const PROBE_INTERVAL_MS = 10_000;

/**
 * Whether a failure says nothing about the job. After a change of its password, a worker keeps fetching on its open
 * connections but cannot open another, and would otherwise use up the attempts of every job that fails.
 */
export function isOutage(error: unknown): boolean {
  return (
    isRetriableError(error) ||
    (error instanceof ClientError && error.kafkaCode === errorCodes.SASL_AUTHENTICATION_FAILED)
  );
}

/**
 * Writes dead letters or copies to one topic. After a write has timed out, the following ones fail at once, except for
 * an occasional probe, so that failed jobs do not hold the slots that other jobs need.
 */
export class FailureWriter {
  readonly #cluster: Cluster;
  readonly #topic: string;
  /** By compression and timeout. */
  readonly #senders = new Map<string, RecordSender>();
  /** Null while the topic is available. */
  #outage: { readonly error: unknown; probeAtMs: number } | null = null;

  constructor(cluster: Cluster, topic: string) {
    this.#cluster = cluster;
    this.#topic = topic;
  }

  get isUnavailable(): boolean {
    return this.#outage !== null;
  }

  /** @throws ClientError */
  async write(record: SentRecord): Promise<void> {
    const outage = this.#outage;
    if (outage !== null) {
      if (nodeClock.monotonicMs() < outage.probeAtMs) throw outage.error;
      outage.probeAtMs = Number.POSITIVE_INFINITY;
    }
    const timeoutMs = outage === null ? WRITE_TIMEOUT_MS : PROBE_TIMEOUT_MS;
    try {
      await withGzipFallback(record, (compression) => this.#send(record, compression, timeoutMs));
      this.#outage = null;
    } catch (error) {
      const isUnavailable = isOutage(error) && !isBufferFull(error);
      this.#outage = isUnavailable ? { error, probeAtMs: nodeClock.monotonicMs() + PROBE_INTERVAL_MS } : null;
      throw error;
    }
  }

  async #send(record: SentRecord, compression: "none" | "gzip", deadlineMs: number): Promise<void> {
    const id = `${compression}:${deadlineMs}`;
    const options = { deadlineMs, createsTopic: false };
    const sender = this.#senders.getOrInsertComputed(
      id,
      () => new RecordSender(this.#cluster, this.#topic, compression, options),
    );
    await sender.send(record);
  }
}
