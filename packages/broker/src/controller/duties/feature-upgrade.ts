/**
 * Finalizes an upgrade: raises the cluster's feature level once every node supports a higher one, and either a request
 * needs it or the delay has passed, unless the operator holds the level. Runs only on the Raft leader. Raising the
 * level is irreversible; until then, every node can be downgraded.
 *
 * An older release stops at the entry that raises the level, even if applying it would have no effect. The decision
 * therefore cannot be left to the apply step, and the entry must not be resent or forwarded like other proposals, which
 * could place it after a hold. The leader appends it directly, at a moment when it has applied its whole log.
 *
 * The delay is measured with the monotonic clocks of successive leaders, each of which adds to the stored time. No wall
 * clock can therefore shorten it, and time during which the cluster is down does not count.
 *
 * A rollback restarts the delay, although an older release leaves the stored time as it is. The leader records each
 * registration whose process supports the level. The last registration of an older release can only be replaced under
 * an upgraded leader, which first finds that it is not recorded.
 */

import type { MessageLoop, NodeId } from "@chronik/raft-core";
import { nextTurn, type Task } from "@chronik/wal/internal";
import type { ConfigChange, MetadataCommand, MetadataLog, PendingUpgrade } from "../../metadata/index.ts";
import {
  ALL_NODES,
  CLEAR_UPGRADE_STATE,
  encodeProposal,
  FEATURE_LEVEL,
  hasUpgradeState,
  isHeld,
  pendingUpgrade,
  raiseRequest,
  setPendingUpgrade,
  sharingWouldStopWrites,
  waitForImage,
} from "../../metadata/index.ts";
import type { Clock, Logger } from "../../ports.ts";
import { commonLevel } from "../quorum/supported-levels.ts";

const CHECK_INTERVAL_MS = 250;
/** The elapsed time is stored this many times per delay. A change of the leader loses at most one interval. */
const STORES_PER_DELAY = 1000;
const STORE_INTERVAL_MS_MIN = 1000;

export interface FeatureUpgradeOptions {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  /** `feature.level.finalize.delay.ms` */
  readonly delayMs: number;
  readonly metadata: Pick<MetadataLog, "image" | "flush" | "onChange">;
  readonly loop: Pick<MessageLoop, "status" | "propose">;
  /** The feature level that each node supports; null if it is unknown. */
  readonly supportedLevels: () => ReadonlyMap<NodeId, number | null>;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
}

export function* finalizeUpgrades(options: FeatureUpgradeOptions): Task {
  const { metadata } = options;
  const upgrade = new FeatureUpgrade(options);
  for (;;) {
    yield* waitForImage(metadata, () => upgrade.hasWork);
    // The caller may be inside the Raft message loop.
    yield* nextTurn();
    metadata.flush();
    const checked = metadata.image;
    upgrade.check();
    yield* waitForImage(metadata, (image) => image !== checked, CHECK_INTERVAL_MS);
  }
}

/** Tracks a pending upgrade for as long as this node is the controller. */
class FeatureUpgrade {
  readonly #options: FeatureUpgradeOptions;
  /** The raise that this leader has appended and not yet reported. */
  #appended: { readonly level: number; readonly reason: string } | null = null;
  /** When this leader last stored the elapsed time, or took over. */
  #storedAtMs: number;
  /** Whether the stored state is obsolete. Remembered because the registration that shows it is soon replaced. */
  #mustClear = false;
  #hasReportedHold = false;

  constructor(options: FeatureUpgradeOptions) {
    this.#options = options;
    this.#storedAtMs = options.clock.monotonicMs();
  }

  get hasWork(): boolean {
    const { image } = this.#options.metadata;
    return image.featureLevel < FEATURE_LEVEL || hasUpgradeState(image) || this.#appended !== null;
  }

  check(): void {
    const { metadata, logger, supportedLevels } = this.#options;
    const { image } = metadata;
    const { featureLevel } = image;
    if (this.#appended?.level === featureLevel) {
      const message = "the cluster's feature level was raised; nodes cannot be downgraded below it";
      logger.info(message, { featureLevel, reason: this.#appended.reason });
      this.#appended = null;
    }
    const levels = supportedLevels();
    this.#mustClear ||= this.#isObsolete(levels);
    if (this.#mustClear) return this.#clear();
    const common = commonLevel(levels);
    const pending = pendingUpgrade(image);
    const reason = common > featureLevel ? this.#whyRaise(common, pending) : null;
    if (reason !== null && !isHeld(image)) return this.#raise(common, reason);
    if (common > featureLevel && isHeld(image)) this.#reportHold(common);
    if (common > (pending?.level ?? featureLevel)) this.#begin(common);
    else if (pending !== null) this.#update(pending);
  }

  /** Whether the stored upgrade is finalized, or a node may have run an older release since it began. */
  #isObsolete(levels: ReadonlyMap<NodeId, number | null>): boolean {
    const { image } = this.#options.metadata;
    if (!hasUpgradeState(image)) return false;
    const pending = pendingUpgrade(image);
    const level = (pending ?? raiseRequest(image))?.level;
    if (level === undefined) return true;
    return [...image.nodes.values()].some(
      ({ nodeId, nodeEpoch }) => !pending?.nodeEpochs.includes(nodeEpoch) && (levels.get(nodeId) ?? 0) < level,
    );
  }

  #clear(): void {
    if (this.#store(CLEAR_UPGRADE_STATE)) this.#mustClear = false;
  }

  /** Returns null if the cluster should stay at its level. */
  #whyRaise(level: number, pending: PendingUpgrade | null): string | null {
    const { metadata, delayMs } = this.#options;
    const request = raiseRequest(metadata.image);
    if (request !== null && request.level <= level) return request.reason;
    const elapsedMs = pending?.level === level ? this.#elapsedMs(pending) : 0;
    if (elapsedMs < delayMs || sharingWouldStopWrites(metadata.image)) return null;
    return `feature.level.finalize.delay.ms=${delayMs} has passed`;
  }

  #elapsedMs({ elapsedMs }: PendingUpgrade): number {
    return elapsedMs + Math.floor(this.#options.clock.monotonicMs() - this.#storedAtMs);
  }

  #begin(level: number): void {
    const { metadata, delayMs, logger } = this.#options;
    if (!this.#storePending(level, 0) || isHeld(metadata.image)) return;
    const message =
      "all nodes are upgraded; the upgrade can be rolled back until a new feature is used, " +
      "chronik features finalize is run, or feature.level.finalize.delay.ms has passed";
    logger.info(message, { featureLevel: metadata.image.featureLevel, supported: level, delayMs });
  }

  #update(pending: PendingUpgrade): void {
    const { metadata, delayMs } = this.#options;
    const elapsedMs = this.#elapsedMs(pending);
    const intervalMs = Math.max(STORE_INTERVAL_MS_MIN, delayMs / STORES_PER_DELAY);
    const isDue = pending.elapsedMs < delayMs && elapsedMs - pending.elapsedMs >= intervalMs;
    const hasNewNode = [...metadata.image.nodes.values()].some((node) => !pending.nodeEpochs.includes(node.nodeEpoch));
    if (isDue || hasNewNode || pending.delayMs !== delayMs) this.#storePending(pending.level, elapsedMs);
  }

  /** Every current registration must be known to support the level. */
  #storePending(level: number, elapsedMs: number): boolean {
    const { metadata, delayMs, clock } = this.#options;
    const nodeEpochs = Array.from(metadata.image.nodes.values(), ({ nodeEpoch }) => nodeEpoch);
    if (!this.#store([setPendingUpgrade({ level, elapsedMs, delayMs, nodeEpochs })])) return false;
    this.#storedAtMs = clock.monotonicMs();
    return true;
  }

  #reportHold(supported: number): void {
    const { metadata, logger } = this.#options;
    if (this.#hasReportedHold) return;
    this.#hasReportedHold = true;
    const message = "all nodes are upgraded, but the feature level is held; run chronik features finalize to raise it";
    logger.info(message, { featureLevel: metadata.image.featureLevel, supported });
  }

  #raise(level: number, reason: string): void {
    // The connection to a machine that has lost power stays open for a while.
    if ([...this.#options.loop.status().peers.values()].some(({ recentActive }) => !recentActive)) return;
    if (this.#append({ kind: "setFeatureLevel", level })) this.#appended = { level, reason };
  }

  #store(changes: readonly ConfigChange[]): boolean {
    return this.#append({ kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes });
  }

  /** Appends the command only if it directly follows the image on which the decision was based. */
  #append(command: MetadataCommand): boolean {
    const { nodeId, incarnation, loop } = this.#options;
    const { ready, applied, lastIndex } = loop.status();
    if (!ready || applied < lastIndex) return false;
    const requestId = { proposer: nodeId, incarnation: `${incarnation}/level`, sequence: lastIndex };
    return loop.propose([encodeProposal({ requestId, basisIndex: applied, command })]).ok;
  }
}
