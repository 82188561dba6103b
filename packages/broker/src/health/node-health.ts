/**
 * Applies the health rules to what one node knows. `chronik status` and the console receive the result through
 * DescribeLogDirs, and the metrics count it, so all three show the same.
 */

import type { NodeId } from "@chronik/raft-core";
import type { DropNote } from "@chronik/wal/internal";
import type { BackupService, BackupStatus } from "../backup/index.ts";
import { canVote } from "../controller/index.ts";
import type { Finding } from "../finding.ts";
import type { ImageDelta, TopicImage } from "../metadata/index.ts";
import type { Partition, StorageFinding } from "../partitions/index.ts";
import type { Clock } from "../ports.ts";
import { checkDisk, type DiskState } from "./disk-rules.ts";
import { checkLinks } from "./link-rules.ts";
import { describeLosses, FURTHER_LOSSES, hasUnacknowledgedLoss } from "./loss-rules.ts";
import { checkMoves, MoveWatch, type MoveWatchOptions } from "./move-watch.ts";
import { checkOtherCluster, checkSize, checkVoters, noQuorum, toleratedFailures } from "./quorum-rules.ts";
import { RiskCheck, type RiskInputs } from "./risks.ts";
import {
  checkDrops,
  describeCorruption,
  describeFault,
  describeLowJournalDisk,
  describePause,
  type LocalNode,
} from "./storage-rules.ts";
import { topicRules } from "./topic-rules.ts";
import { checkLostMarkers, checkTransactions } from "./transaction-rules.ts";
import { checkUpgrade } from "./upgrade-rules.ts";

/** Bounds a report to about 100 KB. */
const FINDINGS_PER_KIND_MAX = 10;
/** Number of partitions checked between yields. */
const PARTITIONS_PER_PIECE = 1024;

export interface NodeHealthOptions extends LocalNode, MoveWatchOptions {
  readonly partitions: () => readonly Partition[];
  readonly voters: () => readonly NodeId[];
  /** Whether this node knows a leader of the metadata quorum. */
  readonly hasLeader: () => boolean;
  /** Returns the connected nodes of another cluster with the same id. Default: none. */
  readonly nodesOfOtherCluster?: () => readonly NodeId[];
  /** Returns for how long replication with a node has been impossible. Default: 0. */
  readonly linkDownMs?: (node: NodeId) => number;
  /** `transaction.max.timeout.ms` */
  readonly transactionTimeoutMsMax: number;
  /** Returns the options with the cluster's values of the shared settings. */
  readonly configured: () => RiskInputs["options"];

  readonly clock: Clock;
  /** Returns the findings that other subsystems declare. */
  readonly subsystemFindings: () => Iterable<Finding>;
  /** Null if backup is off. */
  readonly backup: Pick<BackupService, "status"> | null;
  /** See `RiskInputs.abandonedPoint`. Default: null. */
  readonly abandonedPoint?: () => RiskInputs["abandonedPoint"];
  /** Whether the replica waits for disk space. */
  readonly awaitsDiskSpace: (partition: Partition) => boolean;
  /** Whether the journal has its own device, which is low on space. Default: false. */
  readonly isJournalDiskLow?: () => boolean;
  /** Default: a healthy disk. */
  readonly diskState?: DiskState;
  readonly corruption: () => readonly StorageFinding[];
  /** Default: none. */
  readonly dropNotes?: () => readonly DropNote[];
  /** See `readLostMarkers`. */
  readonly lostMarkers: () => unknown;
}

export interface HealthReport {
  /** The applied index of the metadata. Clients take cluster-wide findings from the most current report. */
  readonly metadataIndex: number;
  readonly voters: readonly NodeId[];
  readonly toleratedFailures: number;
  readonly findings: readonly Finding[];
  readonly backup: Pick<BackupStatus, "location" | "ageMs" | "ageMsMax"> | null;
}

export class NodeHealth {
  readonly #options: NodeHealthOptions;
  readonly #moves: MoveWatch;
  readonly #startedMs: number;

  constructor(options: NodeHealthOptions) {
    this.#options = options;
    this.#moves = new MoveWatch(options);
    this.#startedMs = options.clock.monotonicMs();
  }

  imageChanged({ partitionsChanged, topicsCreated, nodesChanged }: ImageDelta): void {
    const isMoving = ({ reassignment }: Partition["image"]) => reassignment !== undefined;
    // A node that returns can unblock a move without changing its partition.
    const mayHaveMove =
      partitionsChanged.some(({ after }) => isMoving(after)) ||
      topicsCreated.some(({ partitions }) => partitions.some(isMoving)) ||
      (nodesChanged.length > 0 && this.#options.partitions().some(({ image }) => isMoving(image)));
    if (mayHaveMove) this.#moves.wake();
  }

  get toleratedFailures(): number {
    // Only a leader can fence a node, so without one the flags are stale.
    if (!this.#options.hasLeader()) return 0;
    const image = this.#options.image();
    return toleratedFailures(this.#options.voters(), (node) => canVote(image, node));
  }

  /**
   * Yields all findings, and null periodically so that the caller can do other work.
   *
   * @param mayDescribe Whether a note about many topics may name one. Default: it names none.
   */
  *findings(mayDescribe: (topic: string) => boolean = () => false): Iterable<Finding | null> {
    const options = this.#options;
    const image = options.image();
    if (!options.hasLeader()) yield noQuorum(options.self, options.voters());
    else if (options.linkDownMs !== undefined) yield* checkLinks(options.self, image, options.linkDownMs);
    yield* checkOtherCluster(options.self, options.nodesOfOtherCluster?.() ?? [], image);
    for (const finding of options.corruption()) yield describeCorruption(finding, options);
    if (options.diskState !== undefined) yield* checkDisk(options.self, options.diskState);
    if (options.isJournalDiskLow?.()) yield describeLowJournalDisk(options);
    if (options.dropNotes !== undefined) yield* checkDrops(options.self, options.dropNotes);
    yield* checkLostMarkers(options.self, options.lostMarkers);
    const uptimeMs = options.clock.monotonicMs() - this.#startedMs;
    const limits = { nowMs: options.clock.nowMs(), uptimeMs, timeoutMsMax: options.transactionTimeoutMsMax };
    for (const partition of options.partitions()) {
      yield* checkTransactions(partition, limits);
      if (options.awaitsDiskSpace(partition)) yield describePause(partition, options);
      if (partition.fault !== null) yield describeFault(partition, partition.fault, options);
    }
    yield* options.subsystemFindings();
    yield* this.#moves.check();
    yield* checkSize(image);
    yield* checkUpgrade(image);
    // The first node of a machine has its lowest id, and is the one that should vote.
    const liveFirst = [...image.nodes.values()].sort(
      (a, b) => Number(a.fenced) - Number(b.fenced) || a.nodeId - b.nodeId,
    );
    yield* checkVoters(options.voters(), liveFirst);
    const checkTopic = topicRules(image, options.configured());
    const risks = new RiskCheck({
      options: options.configured(),
      image,
      nodes: liveFirst,
      abandonedPoint: options.abandonedPoint?.() ?? null,
      mayDescribe,
    });
    const withLosses: TopicImage[] = [];
    let checked = 0;
    for (const topic of image.topics.values()) {
      yield* checkTopic(topic);
      yield* checkMoves(image, topic);
      risks.add(topic);
      if (hasUnacknowledgedLoss(topic)) withLosses.push(topic);
      checked += topic.partitions.length;
      if (checked < PARTITIONS_PER_PIECE) continue;
      checked = 0;
      yield null;
    }
    yield* describeLosses(withLosses);
    for (const risk of risks.findings()) yield ofNode(risk, options.self);
  }

  /**
   * Returns the first findings of each kind, and a count of the others.
   *
   * @param mayDescribe Whether the client may describe a topic.
   */
  report(mayDescribe: (topic: string) => boolean = () => true): HealthReport {
    const findings: Finding[] = [];
    const groups = new Map<string, { readonly first: Finding; count: number }>();
    for (const finding of this.findings(mayDescribe)) {
      if (finding === null) continue;
      // Notes must not displace problems. Visible topics must not displace hidden ones in a kind that has no count.
      const isHidden = finding.kind === "outOfSync" && !mayDescribe(finding.topic!);
      const key = `${finding.kind} ${finding.isProblem} ${finding.isLocal} ${isHidden}`;
      if (!groups.has(key)) groups.set(key, { first: finding, count: 0 });
      if (++groups.get(key)!.count <= FINDINGS_PER_KIND_MAX) findings.push(finding);
    }
    for (const { first, count } of groups.values()) {
      const { kind, isProblem, isLocal } = first;
      // Clients count these themselves, and need the findings only to learn of topics that are hidden from them.
      if (count <= FINDINGS_PER_KIND_MAX || kind === "outOfSync") continue;
      const where = isLocal ? ` on node ${this.#options.self}` : "";
      const message = `${count - FINDINGS_PER_KIND_MAX} more of kind ${kind}${where}`;
      const remedy = kind === "lostRecords" ? FURTHER_LOSSES : { advice: "resolve those shown, and check again" };
      findings.push({ kind, isProblem, isLocal, topic: null, commands: [], message, ...remedy });
    }
    const { image, voters } = this.#options;
    return {
      metadataIndex: image().appliedIndex,
      voters: voters(),
      toleratedFailures: this.toleratedFailures,
      findings,
      backup: this.#options.backup?.status() ?? null,
    };
  }
}

/** Adds the node to a note about its own configuration. Clients merge the notes that differ only in this suffix. */
export function ofNode(finding: Finding, self: NodeId): Finding {
  return finding.isLocal ? { ...finding, message: `${finding.message} (node ${self})` } : finding;
}
