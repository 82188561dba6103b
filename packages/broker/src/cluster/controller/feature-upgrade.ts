/**
 * Finalizes a rolling upgrade: raises the cluster's feature level once every node supports a higher one. Runs only on
 * the Raft leader.
 *
 * An offline node blocks the upgrade, because the version that it will restart with is unknown. Raising the level is
 * irreversible; until then, every node can be downgraded.
 */
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import { FEATURE_LEVEL } from "../../metadata/feature-level.ts";
import type { Metadata } from "../../metadata/ports.ts";
import type { Logger, Timers } from "../../ports.ts";

const CHECK_INTERVAL_MS = 1000;
const PROPOSAL_TIMEOUT_MS = 5000;

export interface FeatureUpgradeOptions {
  readonly nodeId: NodeId;
  readonly metadata: Metadata;
  /** All nodes that read the metadata log, possibly including this one. */
  readonly members: () => Iterable<NodeId>;
  /** The feature level that another node supports; undefined while it is offline. */
  readonly levelOf: (nodeId: NodeId) => number | undefined;
  readonly timers: Timers;
  readonly logger: Logger;
}

export class FeatureUpgrade {
  readonly #options: FeatureUpgradeOptions;
  #timer: TimerHandle | null = null;

  constructor(options: FeatureUpgradeOptions) {
    this.#options = options;
  }

  /** Called when this node becomes the Raft leader. */
  start(): void {
    this.stop();
    this.#check();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  /** Checks periodically until the cluster is at this version's feature level. */
  #check(): void {
    const { metadata, timers } = this.#options;
    if (metadata.image.featureLevel >= FEATURE_LEVEL) return;
    const level = this.#commonLevel();
    if (level > metadata.image.featureLevel) this.#raiseLevel(level);
    this.#timer = timers.set(CHECK_INTERVAL_MS, () => this.#check());
  }

  /** The highest level that all nodes support; 0 before the first registration, which sets the level itself. */
  #commonLevel(): number {
    const { nodeId, members, metadata, levelOf } = this.#options;
    if (metadata.image.nodes.size === 0) return 0;
    let level = FEATURE_LEVEL;
    for (const node of new Set([...members(), ...metadata.image.nodes.keys()])) {
      if (node !== nodeId) level = Math.min(level, levelOf(node) ?? 0);
    }
    return level;
  }

  #raiseLevel(level: number): void {
    const { metadata, logger } = this.#options;
    const fields = { featureLevel: level };
    metadata.propose({ kind: "setFeatureLevel", level }, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      if (error === 0)
        logger.info("the cluster's feature level was raised; nodes cannot be downgraded below it", fields);
      else logger.warn("raising the cluster's feature level failed; retrying", { ...fields, reason: message });
    });
  }
}
