import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import type { CommandResult, Metadata, SetDiskFull } from "../../metadata/index.ts";
import { LEVELS } from "../../metadata/index.ts";
import type { Clock, Logger, Timers } from "../../ports.ts";

/**
 * How long the disk must have free space before the node rejoins. Doubles each time the disk fills again soon after.
 */
const REJOIN_DELAY_MS_MIN = 1000;
const REJOIN_DELAY_MS_MAX = 60_000;
/** The backoff resets after the disk has had free space for this long. */
const BACKOFF_RESET_MS = 10 * 60_000;
/** Delay before a failed proposal is retried. */
const RETRY_MS = 1000;
const PROPOSAL_TIMEOUT_MS = 5000;

export interface DiskReportOptions {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  readonly metadata: Metadata;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Number of partitions that this node currently leads. */
  readonly ledCount: () => number;
}

/**
 * Records in the metadata whether this node's disk is full, so that leadership moves to replicas with free space and
 * producers do not wait for this one. It reconciles the local state with the image, so a re-registration (which clears
 * the flag) or a completed upgrade needs no special handling.
 *
 * Invariants:
 * - At most one proposal is in flight.
 * - A full disk is reported immediately, free space only after a delay: a disk that fills repeatedly must not cause
 *   constant leader and ISR changes.
 */
export class DiskReport {
  readonly #options: DiskReportOptions;
  readonly #unsubscribe: () => void;
  /** The value that the image should have. */
  #diskFull = false;
  #rejoinDelayMs = REJOIN_DELAY_MS_MIN;
  /** When the desired value last changed to "not full". */
  #rejoinedMs = Number.NEGATIVE_INFINITY;
  #proposing = false;
  #rejoinTimer: TimerHandle | null = null;
  #retryTimer: TimerHandle | null = null;
  #stopped = false;

  constructor(options: DiskReportOptions) {
    this.#options = options;
    this.#unsubscribe = options.metadata.onChange(() => this.#report());
  }

  /** Called when the disk becomes full or has free space again. */
  changed(diskFull: boolean): void {
    if (this.#stopped) return;
    this.#rejoinTimer?.cancel();
    if (!diskFull) {
      this.#rejoinTimer = this.#options.timers.set(this.#rejoinDelayMs, () => this.#rejoin());
      return;
    }
    if (!this.#diskFull) this.#backOff();
    this.#diskFull = true;
    this.#report();
  }

  stop(): void {
    this.#stopped = true;
    this.#unsubscribe();
    this.#rejoinTimer?.cancel();
    this.#retryTimer?.cancel();
  }

  #backOff(): void {
    const isStable = this.#options.clock.monotonicMs() - this.#rejoinedMs >= BACKOFF_RESET_MS;
    this.#rejoinDelayMs = isStable ? REJOIN_DELAY_MS_MIN : Math.min(2 * this.#rejoinDelayMs, REJOIN_DELAY_MS_MAX);
  }

  #rejoin(): void {
    this.#diskFull = false;
    this.#rejoinedMs = this.#options.clock.monotonicMs();
    this.#report();
  }

  #report(): void {
    if (this.#stopped || this.#proposing || this.#retryTimer !== null) return;
    const { nodeId, incarnation, metadata } = this.#options;
    const { nodes, featureLevel } = metadata.image;
    const node = nodes.get(nodeId);
    if (node?.incarnation !== incarnation || featureLevel < LEVELS.accidents) return;
    const { nodeEpoch, diskFull: reported = false } = node;
    if (reported === this.#diskFull) return;
    this.#proposing = true;
    const command: SetDiskFull = { kind: "setDiskFull", nodeId, nodeEpoch, diskFull: this.#diskFull };
    metadata.propose(command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, (result) => this.#decided(command, result));
  }

  #decided({ diskFull }: SetDiskFull, { error, message }: CommandResult): void {
    this.#proposing = false;
    if (this.#stopped) return;
    if (error === errorCodes.NONE) {
      this.#log(diskFull);
      return this.#report();
    }
    // Another process has registered as this node and now reports the disk state.
    if (error === errorCodes.STALE_BROKER_EPOCH) return;
    const { logger, timers } = this.#options;
    logger.warn("cannot report to the controller whether the disk is full; retrying", { error, reason: message });
    this.#retryTimer = timers.set(RETRY_MS, () => {
      this.#retryTimer = null;
      this.#report();
    });
  }

  #log(diskFull: boolean): void {
    const { logger, ledCount } = this.#options;
    if (!diskFull) {
      SIMULATION: globalThis.chronikSometimes?.("a node comes back whose disk was full");
      return logger.info("the disk has free space again: this node rejoins the ISRs and can lead partitions");
    }
    SIMULATION: globalThis.chronikSometimes?.("a node leaves the ISRs, since its disk is full");
    const partitions = ledCount();
    if (partitions === 0) {
      return logger.warn("the disk is full: this node left the ISRs, and other nodes lead its partitions");
    }
    const cause = "the disk is full, and no other in-sync replica has free space";
    logger.error(`${cause}: produce requests to these partitions fail`, { partitions });
  }
}
