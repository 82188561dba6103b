import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { type Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import type { Metadata, SetDiskFull } from "../../metadata/index.ts";
import { propose } from "../../metadata/index.ts";
import type { Clock, Logger } from "../../ports.ts";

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
  readonly scope: Scope;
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
  readonly #rejoining: TaskSlot;
  readonly #reporting: TaskSlot;
  /** The value that the image should have. */
  #diskFull = false;
  #rejoinDelayMs = REJOIN_DELAY_MS_MIN;
  /** When the desired value last changed to "not full". */
  #rejoinedMs = Number.NEGATIVE_INFINITY;

  constructor(options: DiskReportOptions) {
    const { scope, metadata } = options;
    this.#options = options;
    this.#rejoining = new TaskSlot(scope);
    this.#reporting = new TaskSlot(scope);
    scope.onEnd(metadata.onChange(() => this.#reconcile()));
  }

  /** Called when the disk becomes full or has free space again. */
  changed(diskFull: boolean): void {
    if (!diskFull) return this.#rejoining.start(this.#rejoin());
    this.#rejoining.cancel();
    if (!this.#diskFull) this.#backOff();
    this.#diskFull = true;
    this.#reconcile();
  }

  #backOff(): void {
    const isStable = this.#options.clock.monotonicMs() - this.#rejoinedMs >= BACKOFF_RESET_MS;
    this.#rejoinDelayMs = isStable ? REJOIN_DELAY_MS_MIN : Math.min(2 * this.#rejoinDelayMs, REJOIN_DELAY_MS_MAX);
  }

  *#rejoin(): Task {
    yield* sleep(this.#rejoinDelayMs);
    this.#diskFull = false;
    this.#rejoinedMs = this.#options.clock.monotonicMs();
    this.#reconcile();
  }

  #reconcile(): void {
    this.#reporting.startIfIdle(this.#report());
  }

  *#report(): Task {
    const { metadata, logger } = this.#options;
    for (let command = this.#nextCommand(); command !== null; command = this.#nextCommand()) {
      const { error, message } = yield* propose(metadata, command, { timeoutMs: PROPOSAL_TIMEOUT_MS });
      // Another process has registered as this node and now reports the disk state.
      if (error === errorCodes.STALE_BROKER_EPOCH) return;
      if (error === errorCodes.NONE) this.#log(command.diskFull);
      else {
        logger.warn("cannot report to the controller whether the disk is full; retrying", { error, reason: message });
        yield* sleep(RETRY_MS);
      }
    }
  }

  /** Returns null if there is nothing to report. */
  #nextCommand(): SetDiskFull | null {
    const { nodeId, incarnation, metadata } = this.#options;
    const { nodes } = metadata.image;
    const node = nodes.get(nodeId);
    if (node?.incarnation !== incarnation) return null;
    const { nodeEpoch, diskFull: reported = false } = node;
    return reported === this.#diskFull ? null : { kind: "setDiskFull", nodeId, nodeEpoch, diskFull: this.#diskFull };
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
