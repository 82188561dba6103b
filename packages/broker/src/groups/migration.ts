/** Converts the state of a running group between the classic protocol and the consumer protocol (KIP-848). */
import type { TopicId } from "../metadata/index.ts";
import type { ConsumerGroup } from "./consumer/consumer-group.ts";
import {
  type ClassicSubscription,
  readAssignment,
  readSubscription,
  writeAssignment,
} from "./consumer/embedded-protocol.ts";
import { NO_PARTITIONS, type Partitions } from "./consumer/owned-partitions.ts";
import { StoredConsumerGroup } from "./consumer/stored-consumer-group.ts";
import type { Group } from "./group.ts";
import type { GroupMetadata } from "./group-metadata.ts";
import type { GroupOptions } from "./group-options.ts";
import type { FormerMember } from "./rebalance.ts";
import { CONSUMER_PROTOCOL_TYPE } from "./subscriptions.ts";
import type { TopicNames } from "./topic-names.ts";

/** Assignors that do not depend on user data in assignments, although librdkafka puts some there. */
const STANDARD_ASSIGNORS: ReadonlySet<string> = new Set(["range", "roundrobin", "sticky", "cooperative-sticky"]);

/** A classic member and the partitions that it may be consuming. */
interface Claim extends ClassicSubscription {
  readonly memberId: string;
  readonly assigned: Partitions;
}

/**
 * Returns the consumer protocol state of a classic group, or the reason why it cannot be converted. The members stay in
 * their generation, and the group epoch is the next one, so each of them rejoins.
 */
export function upgraded(group: Group, options: GroupOptions, topics: TopicNames): StoredConsumerGroup | string {
  const claims = group.state === "Empty" ? [] : (upgradeProblem(group, options) ?? claimsOf(group, topics));
  if (typeof claims === "string") return claims;
  const { generationId } = group;
  const stored = new StoredConsumerGroup();
  stored.epoch = generationId === 0 ? 0 : generationId + 1;
  const targets = ownersOf(claims);
  for (const { memberId, metadata } of claims) {
    const target = targets.get(memberId)!;
    const since = (partitions: ReadonlySet<number>) => new Map([...partitions].map((i) => [i, generationId]));
    const assigned = new Map([...target].map(([topicId, partitions]) => [topicId, since(partitions)]));
    const epochs = { memberEpoch: generationId, previousMemberEpoch: generationId };
    const assignment = { ...epochs, state: "stable" as const, assigned, revoking: NO_PARTITIONS };
    stored.members.set(memberId, { metadata, target, assignment });
  }
  return stored;
}

/** Returns why no classic member may join or rejoin a running consumer protocol group, or null. */
export function classicJoinProblem(options: GroupOptions): string | null {
  return options.migrationPolicy === "disabled" ? "group.consumer.migration.policy is disabled" : null;
}

/** Whether only classic members remain, and the settings allow the group to become a classic group. */
export function shouldDowngrade(group: ConsumerGroup, options: GroupOptions): boolean {
  const { migrationPolicy: policy, groupSizeMax } = options;
  const isAllowed = policy === "bidirectional" || policy === "downgrade";
  return isAllowed && group.hasOnlyClassicMembers && group.size <= groupSizeMax;
}

/**
 * Returns the classic state of a group that has no consumer protocol members. It has no leader, so it starts with a
 * rebalance, even on another coordinator.
 */
export function downgraded(
  group: ConsumerGroup,
  topics: TopicNames,
  stampMs: number,
): { stored: GroupMetadata; formerMembers: ReadonlyMap<string, FormerMember> } {
  const formerMembers = new Map<string, FormerMember>();
  const protocolName = group.sharedClassicProtocol;
  const members = [...group.members].map(({ memberId, metadata, assignment }) => {
    const { protocols, sessionTimeoutMs } = metadata.classic!;
    const { instanceId: groupInstanceId, clientId, clientHost, rebalanceTimeoutMs } = metadata;
    formerMembers.set(memberId, { epoch: assignment.memberEpoch, protocols });
    return {
      memberId,
      groupInstanceId,
      clientId,
      clientHost,
      rebalanceTimeoutMs,
      sessionTimeoutMs,
      subscription: protocols.find(({ name }) => name === protocolName)!.metadata,
      assignment: writeAssignment(assignment.assigned, protocols, topics),
    };
  });
  const protocolType = members.length === 0 ? null : CONSUMER_PROTOCOL_TYPE;
  const generation = { generationId: group.epoch, leaderId: null, stateSinceMs: stampMs };
  return { stored: { ...generation, protocolType, protocolName, members }, formerMembers };
}

function upgradeProblem(group: Group, options: GroupOptions): string | null {
  const { migrationPolicy: policy, consumers } = options;
  if (policy !== "bidirectional" && policy !== "upgrade") return `group.consumer.migration.policy is ${policy}`;
  if (group.protocolType !== CONSUMER_PROTOCOL_TYPE) return `its protocol type is "${group.protocolType}"`;
  const isTooLarge = [...group.members].length > consumers.sizeMax;
  return isTooLarge ? `it has more members than group.consumer.max.size (${consumers.sizeMax})` : null;
}

function claimsOf(group: Group, topics: TopicNames): Claim[] | string {
  const claims: Claim[] = [];
  for (const member of group.members) {
    // A member whose first JoinGroup is pending owns nothing and may not know its id. It joins again.
    if (member.isNew) continue;
    const { memberId } = member;
    const subscription = readSubscription(member, topics);
    if (typeof subscription === "string") return `member ${memberId} cannot be converted: ${subscription}`;
    const assignment = readAssignment(member.assignment, topics);
    if (assignment === undefined) return `the assignment of member ${memberId} is not in the consumer format`;
    if (assignment.hasUserData && !STANDARD_ASSIGNORS.has(group.protocolName ?? "")) {
      return `the user data of its custom assignor "${group.protocolName}" would be lost`;
    }
    claims.push({ memberId, ...subscription, assigned: assignment.partitions });
  }
  return claims;
}

/**
 * Gives each partition to one member. A cooperative member may still consume a partition that the last assignment
 * omits, so it keeps what it reported as owned, unless another member has a more recent claim.
 */
function ownersOf(claims: readonly Claim[]): ReadonlyMap<string, Partitions> {
  const owners = new Map(claims.map(({ memberId }) => [memberId, new Map<TopicId, Set<number>>()]));
  const taken = new Map<TopicId, Set<number>>();
  const add = (to: Map<TopicId, Set<number>>, topicId: TopicId, partition: number) =>
    to.getOrInsertComputed(topicId, () => new Set<number>()).add(partition);
  for (const source of ["assigned", "owned"] as const) {
    for (const claim of claims.toSorted((one, other) => other.generationId - one.generationId)) {
      for (const [topicId, partitions] of claim[source]) {
        for (const partition of partitions) {
          if (taken.get(topicId)?.has(partition)) continue;
          add(taken, topicId, partition);
          add(owners.get(claim.memberId)!, topicId, partition);
        }
      }
    }
  }
  return owners;
}
