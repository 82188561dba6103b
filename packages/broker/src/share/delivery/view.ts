import type { SharePartitionKey } from "../ports.ts";

/** Numbers of records, by what happened to them. */
export class DeliveryCounters {
  /** All deliveries, including repeated ones. */
  acquired = 0;
  /** Deliveries after a record's first. */
  redelivered = 0;
  accepted = 0;
  /** Released by an acknowledgement or by the end of a share session. */
  released = 0;
  rejected = 0;
  lockExpired = 0;
  /** Written to the group's dead-letter topic. */
  deadLettered = 0;
}

/** A share partition that this node leads. */
export interface SharePartitionView {
  readonly key: SharePartitionKey;
  readonly topic: string;
  /** Number of records that members have acquired and not yet acknowledged. */
  readonly inFlightCount: number;
  /** They restart at zero when the leader changes. */
  readonly counters: Readonly<DeliveryCounters>;
}

/** The state of record delivery on one node, for metrics. */
export interface ShareDeliveryView {
  readonly sessionCount: number;
  /** The share partitions that are in use, or recently were. */
  partitions(): Iterable<SharePartitionView>;
}
