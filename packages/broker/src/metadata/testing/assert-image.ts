/**
 * Checks the invariants of a metadata image, for tests and simulations:
 *
 * - Replicas are distinct registered nodes. The ISR is a non-empty subset of them. All node lists are in replica order.
 * - A leader is an unfenced ISR member. An ISR of more than one has no fenced node, and none with a full disk unless
 *   all are full.
 * - A failed replica is never the leader, nor in an ISR of more than one.
 * - An unproven replica is in the ISR or ELR, and is never the leader.
 * - So an offline partition has an ISR of one, which is fenced, failed, unproven or has lost its data directory, and no
 *   ELR member is live and proven.
 * - An ELR is a non-empty set of non-failed replicas outside the ISR. With a leader, it exists only if the ISR is
 *   smaller than `min.insync.replicas` or has an unproven member.
 * - An unclean election is pending only without a leader, with offers from some but not all live replicas.
 * - A reassignment adds or removes a replica. With a leader, its target is not yet fully in sync.
 * - Node configurations are non-empty and belong to a registered node or the cluster. Election settings are
 *   cluster-wide only.
 * - Topics are indexed by id and by name. Partitions are numbered without gaps.
 *
 * Between successive images, indexes, epochs and producer ids never decrease, the leader never changes within a leader
 * epoch, and a partition never changes within a partition epoch.
 */

import { AGREED_CONFIGS } from "../../config/agreed-configs.ts";
import { electionConfigs, electionContext } from "../apply/election-configs.ts";
import { leastInSync } from "../apply/eligible-replicas.ts";
import { metricNameOf } from "../apply/topic-name.ts";
import { awaitsOffers, isElectable, uncleanCandidates } from "../apply/unclean-election.ts";
import { storedTopic, storedTopics } from "../deleted-topics.ts";
import {
  ALL_NODES,
  type MetadataImage,
  NO_LEADER,
  type NodeRegistration,
  type PartitionImage,
  type TopicImage,
} from "../image.ts";

/** Throws an error that names the invariant if the image violates one. */
export function assertImage(image: MetadataImage): void {
  check(image.topics.size === image.topicIdByName.size, "as many topics as names");
  check(image.topics.size === image.topicNameByMetricName.size, "as many topics as names in metrics");
  for (const [nodeId, node] of image.nodes) {
    check(node.nodeId === nodeId, `node ${nodeId} under its own id`);
    check(node.nodeEpoch <= image.appliedIndex, `node ${nodeId} registered by an applied entry`);
    check(image.desiredRoles.get(nodeId)?.role !== "removed", `node ${nodeId} is registered and not removed`);
  }
  for (const [nodeId, configs] of image.nodeConfigs) {
    check(nodeId === ALL_NODES || image.nodes.has(nodeId), `configurations of node ${nodeId}, which is registered`);
    check(configs.size > 0, `the configurations of node ${nodeId} are not empty`);
    const isAgreed = nodeId === ALL_NODES || !AGREED_CONFIGS.some((name) => configs.has(name));
    check(isAgreed, `node ${nodeId} has no election settings of its own`);
  }
  for (const [groupId, group] of image.groupConfigs) {
    check(group.groupId === groupId, `the configurations of group ${groupId} under its own id`);
    check(group.configs.size > 0, `the configurations of group ${groupId} are not empty`);
  }
  check(image.deletedTopics?.size !== 0, "no empty map of deleted topics");
  for (const [topicId, { name, deleted }] of image.deletedTopics ?? []) {
    check(deleted !== undefined && !image.topics.has(topicId), `topic ${name} is marked as deleted`);
  }
  for (const [topicId, topic] of image.topics) {
    check(topic.deleted === undefined, `topic ${topic.name} is not marked as deleted`);
    check(topic.topicId === topicId && image.topicIdByName.get(topic.name) === topicId, `topic ${topic.name} indexed`);
    check(image.topicNameByMetricName.get(metricNameOf(topic.name)) === topic.name, `topic ${topic.name} in metrics`);
  }
  for (const topic of storedTopics(image)) {
    check(topic.partitions.length > 0, `topic ${topic.name} has partitions`);
    for (const [index, partition] of topic.partitions.entries()) {
      check(partition.partition === index, `partitions of ${topic.name} without gaps`);
      assertPartition(image, partition, `${topic.name}-${index}`);
      assertEligible(image, partition, topic);
      assertUnclean(image, partition, topic);
    }
  }
}

/** Throws if `after` is not a valid successor of `before`. */
export function assertSuccession(before: MetadataImage, after: MetadataImage): void {
  check(after.appliedIndex > before.appliedIndex, "the applied index grows");
  check(after.nextProducerId >= before.nextProducerId, "producer ids are not reused");
  check(after.featureLevel >= before.featureLevel, "the feature level does not fall");
  for (const [nodeId, node] of before.nodes) {
    const later = after.nodes.get(nodeId);
    const isRemoved = after.desiredRoles.get(nodeId)?.role === "removed";
    check(later !== undefined || isRemoved, `node ${nodeId} does not vanish`);
    check(later === undefined || later.nodeEpoch >= node.nodeEpoch, `the epoch of node ${nodeId} does not fall`);
  }
  for (const topic of storedTopics(before)) {
    const later = storedTopic(after, topic.topicId);
    if (later === undefined || later === topic) continue;
    for (const [index, partition] of topic.partitions.entries()) {
      const next = later.partitions[index];
      check(next !== undefined, `partition ${topic.name}-${index} does not vanish`);
      assertPartitionSuccession(partition, next, `${topic.name}-${index}`);
    }
  }
}

function assertPartition(image: MetadataImage, partition: PartitionImage, name: string): void {
  const { replicas, isr, leader, awaitsDirectoryId, failed, elr, unproven } = partition;
  check(new Set(replicas).size === replicas.length, `replicas of ${name} are distinct`);
  check(
    replicas.every((nodeId) => image.nodes.has(nodeId)),
    `replicas of ${name} are registered`,
  );
  check(isr.length > 0, `the ISR of ${name} is not empty`);
  check(
    isr.every((nodeId, index) => replicas.indexOf(nodeId) > replicas.indexOf(isr[index - 1] ?? NO_LEADER)),
    `the ISR of ${name} is a subset of its replicas in their order`,
  );
  check(failed === undefined || failed.length > 0, `no empty list of failed replicas of ${name}`);
  const failedSet = new Set(failed);
  check(
    String(replicas.filter((nodeId) => failedSet.has(nodeId))) === String(failed ?? []),
    `the failed replicas of ${name} are a subset of its replicas in their order`,
  );
  assertReassignment(partition, name);
  const doubtable = replicas.filter((nodeId) => isr.includes(nodeId) || elr?.includes(nodeId));
  check(unproven === undefined || unproven.length > 0, `no empty list of unproven replicas of ${name}`);
  check(
    String(doubtable.filter((nodeId) => unproven?.includes(nodeId))) === String(unproven ?? []),
    `the unproven replicas of ${name} are those of its ISR and ELR, in their order`,
  );
  check(partition.leaderEpoch >= 0 && partition.partitionEpoch >= partition.leaderEpoch, `the epochs of ${name}`);
  const members = isr.map((nodeId) => image.nodes.get(nodeId)!);
  if (isr.length > 1) {
    check(!members.some(isFenced), `no fenced node in the ISR of ${name}`);
    const full = members.filter(({ diskFull, diskStalled }) => diskFull || diskStalled);
    check(
      full.length === 0 || full.length === members.length,
      `the ISR of ${name} does not mix full or stalled disks with others`,
    );
    check(!isr.some((nodeId) => failedSet.has(nodeId)), `no failed replica in the ISR of ${name}`);
  }
  if (leader !== NO_LEADER) {
    check(isr.includes(leader), `the leader of ${name} is in sync`);
    check(!isFenced(image.nodes.get(leader)!), `the leader of ${name} is not fenced`);
    check(!failedSet.has(leader), `the leader of ${name} has not failed`);
    check(!unproven?.includes(leader), `the leader of ${name} is proven`);
    check(awaitsDirectoryId === undefined, `${name} has a leader and awaits no directory`);
    return;
  }
  check(isr.length === 1, `${name} is offline with one node in sync`);
  const lost = awaitsDirectoryId !== undefined && members[0]!.directoryId !== awaitsDirectoryId;
  const isDoubted = unproven?.includes(isr[0]!) === true;
  check(isFenced(members[0]!) || failedSet.has(isr[0]!) || isDoubted || lost, `${name} is offline for a reason`);
}

function assertReassignment({ replicas, isr, leader, reassignment }: PartitionImage, name: string): void {
  if (reassignment === undefined) return;
  const { adding, removing } = reassignment;
  check(adding.length + removing.length > 0, `the reassignment of ${name} changes something`);
  check(!adding.some((nodeId) => removing.includes(nodeId)), `no replica of ${name} is both added and removed`);
  for (const part of [adding, removing]) {
    const inOrder = replicas.filter((nodeId) => part.includes(nodeId));
    check(String(inOrder) === String(part), `the added and removed nodes of ${name} are replicas, in their order`);
  }
  const staying = replicas.filter((nodeId) => !removing.includes(nodeId));
  check(staying.length > 0, `${name} keeps a replica`);
  const isOver = leader !== NO_LEADER && staying.every((nodeId) => isr.includes(nodeId));
  if (reassignment.needsVerification) check(removing.length > 0, `${name} is verified only for a removal`);
  else check(!isOver, `the reassignment of ${name} is not over`);
}

function assertEligible(image: MetadataImage, partition: PartitionImage, topic: TopicImage): void {
  const { name } = topic;
  const { replicas, isr, leader, failed, elr, unproven } = partition;
  if (elr === undefined) return;
  const at = `the ELR of ${name}-${partition.partition}`;
  check(
    elr.length > 0 && String(replicas.filter((nodeId) => elr.includes(nodeId))) === String(elr),
    `${at} is in order`,
  );
  check(!elr.some((nodeId) => isr.includes(nodeId)), `${at} is outside of the ISR`);
  check(!elr.some((nodeId) => failed?.includes(nodeId)), `no member of ${at} has failed`);
  if (leader === NO_LEADER)
    check(
      elr.every((nodeId) => isFenced(image.nodes.get(nodeId)!) || unproven?.includes(nodeId)),
      `no member of ${at} could lead`,
    );
  else {
    const isSmall = isr.length < (leastInSync(partition, electionContext(image, topic)) ?? 0);
    check(isSmall || isr.some((nodeId) => unproven?.includes(nodeId)), `${at} is needed`);
  }
}

function assertUnclean(image: MetadataImage, partition: PartitionImage, topic: TopicImage): void {
  const { name } = topic;
  const { unclean } = partition;
  if (unclean === undefined) return;
  const at = `${name}-${partition.partition}`;
  const { requested, offers, last } = unclean;
  check(requested || offers.length > 0 || last !== null, `no empty unclean election of ${at}`);
  check(last === null || last.leaderEpoch <= partition.leaderEpoch, `the last unclean election of ${at} is over`);
  if (!requested && offers.length === 0) return;
  check(awaitsOffers(partition, electionConfigs(image, topic)), `an unclean election of ${at} is wanted`);
  const live = uncleanCandidates(partition, image);
  const isCompared = partition.unproven !== undefined && !requested;
  const isOpen = offers.length < live.length || !offers.some((offer) => isElectable(partition, offer));
  check(isCompared || isOpen, `the unclean election of ${at} is not decided`);
  for (const { nodeId, nodeEpoch } of offers) {
    check(
      live.includes(nodeId) && image.nodes.get(nodeId)?.nodeEpoch === nodeEpoch,
      `the offers for ${at} are current`,
    );
  }
}

function assertPartitionSuccession(before: PartitionImage, after: PartitionImage, name: string): void {
  if (differsOnlyInRemoteStorage(before, after)) return;
  const hasLeft = before.replicas.some((nodeId) => !after.replicas.includes(nodeId));
  const isEpochOver = after.leaderEpoch > before.leaderEpoch || after.leader === NO_LEADER;
  check(!hasLeft || isEpochOver, `a replica of ${name} leaves with the end of an epoch`);
  const joined = after.isr.filter((nodeId) => !before.replicas.includes(nodeId));
  check(joined.length === 0, `a new replica of ${name} is not in sync yet`);
  check(after.partitionEpoch === before.partitionEpoch + 1, `the partition epoch of ${name} grows by one`);
  const epochGrowth = after.leaderEpoch - before.leaderEpoch;
  check(epochGrowth === 0 || epochGrowth === 1, `the leader epoch of ${name} grows by one at most`);
  check(after.leader === before.leader || epochGrowth === 1, `another leader of ${name} has another epoch`);
}

/** Such a change keeps the partition epoch, so that it does not invalidate a change of the ISR that is in flight. */
function differsOnlyInRemoteStorage(before: PartitionImage, after: PartitionImage): boolean {
  if (after === before) return true;
  const fields = Object.keys({ ...before, ...after }) as (keyof PartitionImage)[];
  const changed = fields.filter((field) => before[field] !== after[field]);
  return changed.length > 0 && changed.every((field) => field === "sealed" || field === "tieredStartOffset");
}

function isFenced(node: NodeRegistration): boolean {
  return node.fenced;
}

function check(holds: boolean, invariant: string): asserts holds {
  if (!holds) throw new Error(`metadata image: ${invariant}: does not hold`);
}
