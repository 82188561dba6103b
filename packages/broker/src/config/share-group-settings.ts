/** The settings of one share group: its configurations over the node's defaults, within the node's limits. */
export interface ShareGroupSettings {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly recordLockDurationMs: number;
  readonly deliveryCountLimit: number;
  /** Maximum number of in-flight records per partition. */
  readonly recordLocksMax: number;
  readonly allowsRenew: boolean;
  readonly isReadCommitted: boolean;
  /** Where a partition without a start offset begins. */
  readonly offsetReset: "earliest" | "latest" | { readonly durationMs: number };
  /** The delay before a released record is delivered again (KIP-1395). */
  readonly releaseBackoff: {
    readonly mode: "off" | "fixed" | "exponential";
    readonly ms: number;
    readonly msMax: number;
  };
  /** Null if failed records are only archived. */
  readonly deadLetters: { readonly topic: string; readonly copiesRecord: boolean } | null;
}
