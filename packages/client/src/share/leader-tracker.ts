import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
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

const REFRESH_MS = 5000;
const UNRELIABLE_REFRESH_MS = 1000;
const REFRESH_MS_MIN = 100;

/** Keeps the topic ids and partition leaders of the subscribed topics up to date. */
export class LeaderTracker {
  /** The partitions by id. */
  partitions: ReadonlyMap<string, LedPartition> = new Map();
  readonly #cluster: Cluster;
  readonly #options: LeaderTrackerOptions;
  #stale = new AbortController();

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
        const isReliable = await this.#load();
        failures.reset();
        await pause(REFRESH_MS_MIN, signal);
        await pause(isReliable ? REFRESH_MS : UNRELIABLE_REFRESH_MS, this.#stale.signal);
      } catch (error) {
        if (signal.aborted) return;
        this.refresh();
        await pause(failures.fail(error), signal);
      }
      if (this.#stale.signal.aborted && !signal.aborted) this.#cluster.suspectMetadata();
    }
  }

  /** Refreshes the metadata soon, and from another broker, because one may be down or report outdated leaders. */
  refresh(): void {
    this.#stale.abort();
  }

  /** Returns false if the node that responded may be isolated. */
  async #load(): Promise<boolean> {
    const { topics, isInDoubt } = await this.#cluster.describeLeaders(this.#options.topics);
    const partitions = new Map<string, LedPartition>();
    for (const { name, topicId, partitions: own } of topics) {
      for (const { partitionIndex: partition, leaderId, leaderEpoch } of own) {
        partitions.set(idOf(topicId, partition), { topic: name!, topicId, partition, leaderId, leaderEpoch });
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
    return !isInDoubt;
  }
}
