/**
 * Finalizes a rolling upgrade: raises the cluster's feature level once every node supports a higher one, unless the
 * operator holds it. Runs only on the Raft leader. Raising the level is irreversible; until then, every node can be
 * downgraded.
 *
 * An older release stops at the entry that raises the level, even if applying it would have no effect. The decision
 * therefore cannot be left to the apply step, and the entry must not be resent or forwarded like other proposals, which
 * could place it after a hold. The leader appends it directly, at a moment when it has applied its whole log.
 */
import type { MessageLoop, NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import type { MetadataLog } from "../../metadata/index.ts";
import { encodeProposal, FEATURE_LEVEL, isHeld } from "../../metadata/index.ts";
import type { Logger, Timers } from "../../ports.ts";

const CHECK_INTERVAL_MS = 250;

export interface FeatureUpgradeOptions {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  readonly metadata: Pick<MetadataLog, "image" | "flush">;
  readonly loop: Pick<MessageLoop, "status" | "propose">;
  /** The feature level that each node supports; null if it is unknown. */
  readonly supportedLevels: () => ReadonlyMap<NodeId, number | null>;
  readonly timers: Timers;
  readonly logger: Logger;
}

export class FeatureUpgrade {
  readonly #options: FeatureUpgradeOptions;
  #timer: TimerHandle | null = null;
  /** The level that this leader has appended and not yet reported. */
  #appended: number | null = null;
  #hasReportedHold = false;

  constructor(options: FeatureUpgradeOptions) {
    this.#options = options;
  }

  /** Called when this node becomes the Raft leader. */
  start(): void {
    this.stop();
    this.#checkLater();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#appended = null;
    this.#hasReportedHold = false;
  }

  /** Checks periodically until the cluster is at this version's feature level. */
  #checkLater(): void {
    const { metadata, timers } = this.#options;
    if (metadata.image.featureLevel < FEATURE_LEVEL) this.#timer = timers.set(CHECK_INTERVAL_MS, () => this.#check());
  }

  #check(): void {
    const { metadata, logger } = this.#options;
    // First, because the calls below can end the leadership, which cancels the timer.
    this.#checkLater();
    metadata.flush();
    const { featureLevel } = metadata.image;
    if (this.#appended === featureLevel) {
      logger.info("the cluster's feature level was raised; nodes cannot be downgraded below it", { featureLevel });
      this.#appended = null;
    }
    const level = this.#commonLevel();
    if (level <= featureLevel) return;
    if (!isHeld(metadata.image)) return this.#raiseLevel(level);
    if (this.#hasReportedHold) return;
    this.#hasReportedHold = true;
    const message = "all nodes are upgraded, but the feature level is held; run chronik features finalize to raise it";
    logger.info(message, { featureLevel, supported: level });
  }

  /** The highest level that all nodes support; 0 before the first registration, which sets the level itself. */
  #commonLevel(): number {
    const { metadata, supportedLevels } = this.#options;
    if (metadata.image.nodes.size === 0) return 0;
    return Math.min(FEATURE_LEVEL, ...Array.from(supportedLevels().values(), (level) => level ?? 0));
  }

  #raiseLevel(level: number): void {
    const { nodeId, incarnation, loop } = this.#options;
    const { ready, applied, lastIndex, peers } = loop.status();
    if (!ready || applied < lastIndex) return;
    // The connection to a machine that has lost power stays open for a while.
    if ([...peers.values()].some(({ recentActive }) => !recentActive)) return;
    const requestId = { proposer: nodeId, incarnation: `${incarnation}/level`, sequence: lastIndex };
    const entry = encodeProposal({ requestId, basisIndex: applied, command: { kind: "setFeatureLevel", level } });
    if (loop.propose([entry]).ok) this.#appended = level;
  }
}
