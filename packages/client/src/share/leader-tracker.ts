import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { Cluster, Destination } from "../cluster.ts";
import { keyOf } from "../topics/partitions.ts";
import { Backoff, pause } from "./backoff.ts";
import { idOf, type SharePartition } from "./record-lock.ts";

export interface LedPartition extends SharePartition {
  /** -1 if the partition has no leader. */
  readonly leaderId: number;
  readonly leaderEpoch: number;
}

export interface LeaderTrackerOptions {
  readonly topics: readonly string[];
  readonly signal: AbortSignal;
  readonly onUpdate: () => void;
  readonly onError: (error: Error) => void;
}

const REFRESH_MS = 10_000;
const REFRESH_MS_MIN = 100;

/** Keeps the topic ids and partition leaders of the subscribed topics up to date. */
export class LeaderTracker {
  /** The partitions by id. */
  partitions: ReadonlyMap<string, LedPartition> = new Map();
  readonly #cluster: Cluster;
  readonly #options: LeaderTrackerOptions;
  #stale = new AbortController();
  #brokers: readonly number[] = [];
  #source: Destination = "any";

  constructor(cluster: Cluster, options: LeaderTrackerOptions) {
    this.#cluster = cluster;
    this.#options = options;
  }

  /** Refreshes the metadata until the signal is aborted. */
  async run(): Promise<void> {
    const { signal, onError } = this.#options;
    const failures = new Backoff(onError);
    signal.addEventListener("abort", () => this.refresh());
    while (!signal.aborted) {
      this.#stale = new AbortController();
      try {
        await this.#load();
        failures.reset();
        await pause(REFRESH_MS_MIN, signal);
        await pause(REFRESH_MS, this.#stale.signal);
      } catch (error) {
        if (signal.aborted) return;
        this.refresh();
        await pause(failures.fail(error), signal);
      }
      // Once per attempt, so that no broker is skipped.
      if (this.#stale.signal.aborted)
        this.#source = this.#brokers[this.#brokers.indexOf(this.#source as number) + 1] ?? "any";
    }
  }

  /** Refreshes the metadata soon, and from another broker, because one may be down or report outdated leaders. */
  refresh(): void {
    this.#stale.abort();
  }

  async #load(): Promise<void> {
    const { brokers, topics } = await this.#cluster.describe(this.#options.topics, false, this.#source);
    this.#brokers = brokers.map(({ nodeId }) => nodeId);
    const partitions = new Map<string, LedPartition>();
    for (const { name, topicId, partitions: own } of topics) {
      for (const { partitionIndex: partition, leaderId, leaderEpoch } of own) {
        const id = idOf(topicId, partition);
        const known = this.partitions.get(id);
        const isOutdated = known !== undefined && known.leaderEpoch > leaderEpoch;
        partitions.set(id, isOutdated ? known : { topic: name!, topicId, partition, leaderId, leaderEpoch });
      }
    }
    this.partitions = partitions;
    this.#options.onUpdate();
    for (const { name, errorCode } of topics) {
      if (errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) {
        throw new ClientError("NOT_NOW", `topic ${name} does not exist`, { kafkaCode: errorCode });
      }
      if (errorCode !== errorCodes.NONE) throw this.#cluster.responseError(metadata, `topic ${name}`, errorCode);
    }
    const offline = [...partitions.values()].find(({ leaderId }) => leaderId < 0);
    if (offline !== undefined) throw new ClientError("NOT_NOW", `${keyOf(offline)} has no leader: is a node down?`);
  }
}
