import { type Cluster, type Config, isRetriableError, readConfigs, within } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { DEAD_LETTER_TOPIC } from "@chronik/kafka-protocol/internal";
import type { BackoffOptions } from "./types.ts";

/** What a worker needs to know about its share group to handle failed jobs. */
export interface GroupSettings {
  readonly deliveryLimit: number;
  readonly backoff: BackoffOptions | null;
  /** Null unless the group has a dead-letter topic to which it copies records. */
  readonly deadLetterTopic: string | null;
  /** Whether the group has chosen to keep no failed jobs. Without a choice, the broker may keep them by default. */
  readonly discards: boolean;
}

/** The default of Chronik and of Kafka. */
export const DEFAULT_DELIVERY_LIMIT = 5;

const AGE_MS_MAX = 1000;
/** Longer, because brokers log every denied request. */
const REJECTED_AGE_MS_MAX = 60_000;
const READ_TIMEOUT_MS = 2000;

/** Reads a group's settings on demand. Without them, a worker still works, but leaves dead letters to the broker. */
export class GroupSettingsCache {
  /** Null until the settings have been read. */
  latest: GroupSettings | null = null;
  readonly #cluster: Cluster;
  readonly #group: string;
  readonly #onError: (error: unknown) => void;
  #reading: Promise<void> = Promise.resolve();
  /** Infinite while a read is in flight. */
  #expiresAtMs = Number.NEGATIVE_INFINITY;
  #hasFailed = false;

  constructor(cluster: Cluster, group: string, onError: (error: unknown) => void) {
    this.#cluster = cluster;
    this.#group = group;
    this.#onError = onError;
  }

  /** Updates {@link latest} unless it is recent. Never rejects. */
  refresh(): Promise<void> {
    if (nodeClock.monotonicMs() >= this.#expiresAtMs) this.#reading = this.#read();
    return this.#reading;
  }

  /** Like {@link refresh}, but sees every change made before the call, unless reads are failing. */
  async reload(): Promise<void> {
    // The read in flight may have preceded a change. The callers that wait for it share the next one.
    if (!this.#hasFailed) await this.#reading;
    if (!this.#hasFailed && this.#expiresAtMs < Number.POSITIVE_INFINITY) this.#reading = this.#read();
    return this.refresh();
  }

  async #read(): Promise<void> {
    this.#expiresAtMs = Number.POSITIVE_INFINITY;
    let ageMsMax = AGE_MS_MAX;
    try {
      const configs = await within(READ_TIMEOUT_MS, readConfigs(this.#cluster, { type: "group", name: this.#group }));
      this.latest = toSettings(configs);
      this.#hasFailed = false;
    } catch (error) {
      this.#hasFailed = true;
      if (!isRetriableError(error)) ageMsMax = REJECTED_AGE_MS_MAX;
      this.#onError(error);
    }
    this.#expiresAtMs = nodeClock.monotonicMs() + ageMsMax;
  }
}

function toSettings(all: readonly Config[]): GroupSettings {
  const configs = new Map(all.map(({ name, value }) => [name, value?.trim()]));
  const copiesRecords = configs.get("errors.deadletterqueue.copy.record.enable")?.toLowerCase() === "true";
  const deadLetterTopic = (copiesRecords && configs.get(DEAD_LETTER_TOPIC)) || null;
  const type = configs.get("share.release.backoff.mode");
  // Brokers list the backoff settings only if the group sets them.
  const delay = Number(configs.get("share.release.backoff.ms") ?? 2000);
  const maxDelay = Number(configs.get("share.release.backoff.max.ms") ?? 60_000);
  return {
    deliveryLimit: Number(configs.get("share.delivery.count.limit") ?? DEFAULT_DELIVERY_LIMIT),
    backoff: type === "fixed" || type === "exponential" ? { type, delay, maxDelay } : null,
    deadLetterTopic,
    discards:
      deadLetterTopic === null && all.some(({ name, source }) => name === DEAD_LETTER_TOPIC && source === "group"),
  };
}
