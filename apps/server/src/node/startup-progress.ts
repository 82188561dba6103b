import type { DiskStall, LogFields, Logger, NodeStanding } from "@chronik/broker";

/** The startup steps, in order. */
export const STARTUP_STEPS = [
  "configuration and data directory",
  "recovery of journals and partition logs",
  "raft message loop",
  "peer receiver",
  "waiting for a controller",
  "registration",
  "Kafka listener",
] as const;

/** Tracks the startup progress, for the log and the readiness check. */
export class StartupProgress {
  readonly #standing: () => NodeStanding | null;
  readonly #logger: Logger;
  readonly #diskFull: () => boolean;
  readonly #blocker: () => string | null;
  readonly #diskStall: () => DiskStall | null;
  /** Called after each step and at shutdown. */
  onStep: (message: string) => void = () => {};
  #done = 0;
  #stopping = false;

  /**
   * @param blocker Returns why startup is stuck, if known.
   * @param standing Returns null before recovery.
   */
  constructor(
    logger: Logger,
    diskFull: () => boolean,
    blocker: () => string | null = () => null,
    standing: () => NodeStanding | null = () => null,
    diskStall: () => DiskStall | null = () => null,
  ) {
    this.#logger = logger;
    this.#diskFull = diskFull;
    this.#blocker = blocker;
    this.#standing = standing;
    this.#diskStall = diskStall;
  }

  /** The node's replication and quorum status. Null while it serves no clients. */
  get standing(): NodeStanding | null {
    return this.isReady ? this.#standing() : null;
  }

  /** True even with a full disk, because the node still serves reads and a restart would not help. */
  get isReady(): boolean {
    return this.#done === STARTUP_STEPS.length && !this.#stopping;
  }

  /**
   * Whether other nodes have taken over because the disk has stalled. A node that none can replace stays ready: it
   * still serves reads, and if all disks stall, a load balancer must not drop every node.
   */
  get isFailedOver(): boolean {
    return this.#diskStall()?.isFailedOver === true;
  }

  /** A short description: "ready", "stopping", or the current step. */
  get description(): string {
    if (this.#stopping) return "stopping";
    const step = STARTUP_STEPS[this.#done];
    if (step !== undefined) {
      const blocker = this.#blocker();
      const why = blocker === null ? "" : `: ${blocker}`;
      return `startup ${this.#done + 1}/${STARTUP_STEPS.length}: ${step}${why}`;
    }
    const stall = this.#diskStall();
    if (stall !== null) return `${stall.isFailedOver ? "" : "ready for fetch requests only: "}${stall.description}`;
    return this.#diskFull()
      ? "ready for fetch requests only: the disk is full, and produce requests fail until it has free space"
      : "ready";
  }

  /** Completes the current step and logs it. */
  completed(message: string, fields?: LogFields): void {
    this.#done++;
    this.#logger.info(`startup ${this.#done}/${STARTUP_STEPS.length} ${message}`, fields);
    this.onStep(message);
  }

  /** Restarts the sequence after step 1, keeping the data directory. */
  again(): void {
    this.#done = 1;
  }

  stopping(): void {
    this.#stopping = true;
    this.onStep("the node is stopping");
  }
}
