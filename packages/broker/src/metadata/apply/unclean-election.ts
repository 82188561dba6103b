/**
 * Elections of leaders that may lack what was acknowledged ("unclean"), where nobody who has everything can lead. They happen only where
 * the topic asks for them (`unclean.leader.election.enable`) or somebody does (ElectLeaders, KIP-460).
 *
 * Who leads is the live replica whose log goes furthest: the last epoch first, then the end, as Raft compares logs. Only the replicas know, so
 * each one offers its log, by a command. While nobody leads, logs do not change, so an offer holds for as long as its process does. Once every
 * live replica has made one the best is taken, with the very command that brought the last offer or took away the last one without.
 *
 * From feature level `safeRecovery` on, failed replicas are candidates too: each offers the intact prefix of its log,
 * or an empty log if it can read nothing. A failed replica that offers an empty log is never elected.
 */
import type { NodeId } from "@chronik/raft-core";
import { ownTopicConfig } from "../../config/effective-topic-config.ts";
import { LEVELS } from "../feature-level.ts";
import { NO_LEADER, type PartitionImage, type ReplicaOffer, type TopicImage, type UncleanElections } from "../image.ts";
import type { Surroundings } from "./eligible-replicas.ts";
import { awaitsComparison, electByComparison, further } from "./unproven-replicas.ts";

/** What a command has to do with the unclean election of a partition. */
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
  { nodes, featureLevel }: Pick<Surroundings, "nodes" | "featureLevel">,
): readonly NodeId[] {
  const live = replicas.filter((nodeId) => nodes.get(nodeId)?.fenced === false);
  return featureLevel >= LEVELS.safeRecovery ? live : live.filter((nodeId) => !failed?.includes(nodeId));
}

/** Whether the replica that made this offer may win an unclean election. */
export function isElectable({ failed }: PartitionImage, { nodeId, endOffset }: ReplicaOffer): boolean {
  return endOffset > 0 || !failed?.includes(nodeId);
}

const NONE: UncleanElections = { requested: false, offers: [], last: null };

/** Whether the partition waits for replicas to say how far their logs go: for an unclean election, or to compare them after a crash. */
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
 * What becomes of a partition by the offers of its replicas: a leader that has everything, where a comparison finds one; else by an unclean
 * election, if there is one.
 *
 * @param clean What has become of it without one: where somebody leads then, there is nothing to elect.
 */
export function electUncleanly(
  before: PartitionImage,
  clean: PartitionImage,
  update: UncleanUpdate,
  surroundings: Surroundings,
): PartitionImage {
  const { nodes, configs } = surroundings;
  const { requested, offers, last } = before.unclean ?? NONE;
  const candidates = clean.leader === NO_LEADER ? uncleanCandidates(clean, surroundings) : [];
  // Where there is no candidate a request ends: it must not wait for somebody who comes much later.
  const wish = { requested: (requested || update.requestsUnclean === true) && candidates.length > 0, offers: [], last };
  const waiting = { leader: clean.leader, unclean: wish, ...(clean.unproven && { unproven: clean.unproven }) };
  if (!awaitsOffers(waiting, configs)) return withElections(before, clean, wish);

  const valid = offers.filter(({ nodeId }) => nodeId !== update.withdrawsOffer);
  const known = update.offer === undefined ? valid : [...valid, update.offer];
  const standing = candidates.flatMap(
    (nodeId) => known.findLast((one) => one.nodeId === nodeId && one.nodeEpoch === nodes.get(nodeId)?.nodeEpoch) ?? [],
  );
  const compared = electByComparison(clean, standing, surroundings);
  if (compared !== null) return withElections(before, compared, { ...NONE, last });
  if (!awaitsUnclean(waiting, configs)) return withElections(before, clean, { ...wish, offers: standing });
  if (standing.length < candidates.length) {
    return withElections(before, withFailedLogReleased(before, clean, candidates), { ...wish, offers: standing });
  }
  const electable = standing.filter((offer) => isElectable(clean, offer));
  if (electable.length === 0) {
    // The request ends. The offers stay if they are still wanted, so that the replicas do not repeat them.
    const ended = { ...NONE, last };
    const isWanted = awaitsOffers({ ...waiting, unclean: ended }, configs);
    return withElections(before, clean, isWanted ? { ...ended, offers: standing } : ended);
  }
  SIMULATION: globalThis.chronikSometimes?.("a leader is elected that may lack what was acknowledged");
  const { nodeId, endOffset } = electable.reduce(further);
  const { awaitsDirectoryId: _, elr: __, unproven: ___, failed: failedBefore = [], ...rest } = clean;
  const failed = failedBefore.filter((replica) => replica !== nodeId);
  const leaderEpoch = before.leaderEpoch + 1;
  return {
    ...rest,
    ...(failed.length > 0 && { failed }),
    isr: [nodeId],
    leader: nodeId,
    leaderEpoch,
    partitionEpoch: before.partitionEpoch + 1,
    unclean: { ...NONE, last: { leaderEpoch, endOffset } },
  };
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

/** The partition with these elections; the same object where it has them. */
function withElections(before: PartitionImage, clean: PartitionImage, elections: UncleanElections): PartitionImage {
  if (isSame(before.unclean ?? NONE, elections)) return clean;
  const { unclean: _, ...rest } = clean;
  const isNone = isSame(elections, NONE) && elections.last === null;
  return { ...rest, partitionEpoch: before.partitionEpoch + 1, ...(isNone ? {} : { unclean: elections }) };
}

/** But for the last one, which only an election changes. */
function isSame(one: UncleanElections, other: UncleanElections): boolean {
  if (one.requested !== other.requested || one.offers.length !== other.offers.length) return false;
  return one.offers.every((offer, index) => offer === other.offers[index]);
}
