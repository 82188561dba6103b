/**
 * Unclean elections: choosing a leader that may lack acknowledged records, because no complete replica can lead. They
 * happen only if the topic enables them (`unclean.leader.election.enable`) or on request (ElectLeaders, KIP-460).
 *
 * The live replica with the longest log wins, comparing the last epoch and then the end offset, as Raft does. Each
 * replica reports these in an offer command. Logs do not change without a leader, so an offer is valid as long as its
 * process runs. The winner is elected by the command that adds the last offer or removes the last missing candidate.
 *
 * Failed replicas are candidates too: each offers the intact prefix of its log,
 * or an empty log if it can read nothing. A failed replica that offers an empty log is never elected.
 */

import type { NodeId } from "@chronik/raft-core";
import { ownTopicConfig } from "../../config/index.ts";
import { NO_LEADER, type PartitionImage, type ReplicaOffer, type TopicImage, type UncleanElections } from "../image.ts";
import { withLoss } from "../log-losses.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import type { ElectionContext } from "./eligible-replicas.ts";
import { awaitsComparison, electByComparison, further } from "./unproven-replicas.ts";

/** A command's effect on a partition's unclean election. */
export interface UncleanUpdate {
  readonly requestsUnclean?: boolean;
  readonly offer?: ReplicaOffer;
  /** This node's log has failed, so what it offered earlier no longer holds. */
  readonly withdrawsOffer?: NodeId;
}

/**
 * Value of `awaitsDirectoryId` that matches no data directory. It is set before the last ISR member rebuilds its failed
 * log from the intact prefix. Otherwise a restart would clear the failure, and the shortened log would be elected as
 * if it were complete.
 */
export const NO_COMPLETE_DIRECTORY = "none";

/** Returns the replicas whose offers an unclean election waits for. */
export function uncleanCandidates(
  { replicas, failed }: PartitionImage,
  { nodes, featureLevel }: Pick<ElectionContext, "nodes" | "featureLevel">,
): readonly NodeId[] {
  const live = replicas.filter((nodeId) => nodes.get(nodeId)?.fenced === false);
  if (!followsOldRule({ featureLevel }, "excludesFailedReplicas")) return live;
  return live.filter((nodeId) => !failed?.includes(nodeId));
}

/** Whether the replica that made this offer may win an unclean election. */
export function isElectable({ failed }: PartitionImage, { nodeId, endOffset }: ReplicaOffer): boolean {
  return endOffset > 0 || !failed?.includes(nodeId);
}

const NONE: UncleanElections = { requested: false, offers: [], last: null };

/** Whether the partition is waiting for log offers, for an unclean election or a comparison after a crash. */
export function awaitsOffers(
  partition: Pick<PartitionImage, "leader" | "unclean" | "unproven">,
  configs: TopicImage["configs"],
): boolean {
  return awaitsComparison(partition) || awaitsUnclean(partition, configs);
}

/** Whether the partition has no leader and an unclean election is enabled or requested. */
export function awaitsUnclean(
  { leader, unclean }: Pick<PartitionImage, "leader" | "unclean">,
  configs: TopicImage["configs"],
): boolean {
  if (leader !== NO_LEADER) return false;
  return unclean?.requested === true || ownTopicConfig("unclean.leader.election.enable", configs) === true;
}

/**
 * Evaluates the offers: elects a complete replica if a comparison finds one, otherwise holds an unclean election if
 * allowed.
 *
 * @param clean The partition after the clean update. If it has a leader, there is nothing to elect.
 */
export function electUncleanly(
  before: PartitionImage,
  clean: PartitionImage,
  update: UncleanUpdate,
  context: ElectionContext,
): PartitionImage {
  const { nodes, configs } = context;
  const { requested, offers, last } = before.unclean ?? NONE;
  const candidates = clean.leader === NO_LEADER ? uncleanCandidates(clean, context) : [];
  // A request ends when there is no candidate: it must not elect a replica that returns much later.
  const pending = {
    requested: (requested || update.requestsUnclean === true) && candidates.length > 0,
    offers: [],
    last,
  };
  const waiting = { leader: clean.leader, unclean: pending, ...(clean.unproven && { unproven: clean.unproven }) };
  if (!awaitsOffers(waiting, configs)) return withElections(before, clean, pending);

  const valid = offers.filter(({ nodeId }) => nodeId !== update.withdrawsOffer);
  const known = update.offer === undefined ? valid : [...valid, update.offer];
  const currentOffers = candidates.flatMap(
    (nodeId) => known.findLast((one) => one.nodeId === nodeId && one.nodeEpoch === nodes.get(nodeId)?.nodeEpoch) ?? [],
  );
  const compared = electByComparison(clean, currentOffers, context);
  if (compared !== null) return withElections(before, compared, { ...NONE, last });
  if (!awaitsUnclean(waiting, configs)) return withElections(before, clean, { ...pending, offers: currentOffers });
  if (currentOffers.length < candidates.length) {
    return withElections(before, withFailedLogReleased(before, clean, candidates), {
      ...pending,
      offers: currentOffers,
    });
  }
  const electable = currentOffers.filter((offer) => isElectable(clean, offer));
  if (electable.length === 0) {
    // The request ends. The offers stay if they are still wanted, so that the replicas do not repeat them.
    const ended = { ...NONE, last };
    const isWanted = awaitsOffers({ ...waiting, unclean: ended }, configs);
    return withElections(before, clean, isWanted ? { ...ended, offers: currentOffers } : ended);
  }
  SIMULATION: globalThis.chronikSometimes?.("a leader is elected that may lack what was acknowledged");
  const winner = electable.reduce(further);
  const { nodeId } = winner;
  const { awaitsDirectoryId: _, elr: __, unproven: ___, failed: failedBefore = [], ...rest } = clean;
  const failed = failedBefore.filter((replica) => replica !== nodeId);
  const led = {
    ...rest,
    ...(failed.length > 0 && { failed }),
    isr: [nodeId],
    leader: nodeId,
    leaderEpoch: before.leaderEpoch + 1,
    partitionEpoch: before.partitionEpoch + 1,
  };
  return withLoss(led, winner, context.featureLevel);
}

/** Sets {@link NO_COMPLETE_DIRECTORY} if the last ISR member has failed and is a candidate. */
function withFailedLogReleased(
  before: PartitionImage,
  clean: PartitionImage,
  candidates: readonly NodeId[],
): PartitionImage {
  const last = clean.isr[0]!;
  if (
    !candidates.includes(last) ||
    !clean.failed?.includes(last) ||
    clean.awaitsDirectoryId === NO_COMPLETE_DIRECTORY
  ) {
    return clean;
  }
  return { ...clean, awaitsDirectoryId: NO_COMPLETE_DIRECTORY, partitionEpoch: before.partitionEpoch + 1 };
}

/** Sets the election state. Returns the same object if it is unchanged. */
function withElections(before: PartitionImage, clean: PartitionImage, elections: UncleanElections): PartitionImage {
  if (isSame(before.unclean ?? NONE, elections)) return clean;
  const { unclean: _, ...rest } = clean;
  const isNone = isSame(elections, NONE) && elections.last === null;
  return { ...rest, partitionEpoch: before.partitionEpoch + 1, ...(isNone ? {} : { unclean: elections }) };
}

/** Ignores `last`, which only an election changes. */
function isSame(one: UncleanElections, other: UncleanElections): boolean {
  if (one.requested !== other.requested || one.offers.length !== other.offers.length) return false;
  return one.offers.every((offer, index) => offer === other.offers[index]);
}
