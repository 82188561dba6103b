import type { Decompression } from "@chronik/kafka-protocol";
import type { ShareGroupSettings } from "../../config/index.ts";
import type { Partition } from "../../partitions/index.ts";
import type { Clock, Logger, Timers } from "../../ports.ts";
import type { StalledSharePartition } from "../findings.ts";
import type { DeadLetterWriter, SharePartitionKey, ShareStateStore } from "../ports.ts";
import type { SettingsKey } from "../settings.ts";
import type { StallWatch } from "../stall-watch.ts";
import type { SyncMetadata } from "./metadata-barrier.ts";

/** The dependencies of record delivery on one node. */
export interface DeliveryPorts {
  readonly store: ShareStateStore;
  readonly deadLetters: DeadLetterWriter;
  readonly syncMetadata: SyncMetadata;
  readonly stalls: StallWatch<StalledSharePartition>;
  readonly timers: Timers;
  /** The time that locks, backoff and `by_duration` follow, which tests can advance. */
  readonly clientClock: Clock;
  readonly clientTimers: Pick<Timers, "set">;
  readonly decompression: Decompression;
  readonly logger: Logger;
  /** It is cheap to call again with the same key object. */
  settings(key: SettingsKey): ShareGroupSettings;
}

/** What the parts of one share partition have in common. It is valid while this node leads the partition. */
export interface PartitionContext {
  readonly ports: DeliveryPorts;
  readonly key: SharePartitionKey;
  readonly partition: Partition;
  /** Increases if the epoch is bumped under the same leader. */
  readonly leaderEpoch: number;
  readonly isClosed: boolean;
  /** Discards the share partition. The next fetch loads it again. */
  close(error: number): void;
  /** Schedules the work that follows a change: storing it, waking fetches and setting the expiry timer. */
  changed(): void;
}
