/**
 * Rules for members that use the classic protocol inside a consumer protocol group. The member epoch serves as their
 * generation. A JoinGroup reports the owned partitions and advances the member by one step, a SyncGroup returns the
 * result, and a Heartbeat makes it rejoin when another step is possible.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import type { GenerationMember, JoinRequest, SyncRequest } from "../group-messages.ts";
import { CONSUMER_PROTOCOL_TYPE } from "../subscriptions.ts";
import type { ConsumerMember, Roster } from "./consumer-member.ts";
import type { Sender } from "./identify.ts";
import { hasPartition } from "./owned-partitions.ts";

/** Returns why the member cannot join, or null. A downgrade needs an assignor that all classic members support. */
export function protocolProblem(roster: Roster, { protocolType, protocols }: JoinRequest): string | null {
  if (protocolType !== CONSUMER_PROTOCOL_TYPE) return `its protocol type is "${protocolType}", not "consumer"`;
  const isShared = protocols.some(({ name }) => roster.allClassicSupport(name));
  return isShared ? null : "it has no assignor in common with the other classic members";
}

/** Classifies the sender of a JoinGroup, or returns an error code. */
export function identifyJoining(
  roster: Roster,
  { memberId, groupInstanceId }: JoinRequest,
): Exclude<Sender, { kind: "rejected" }> | number {
  if (memberId === "") {
    const predecessor = groupInstanceId === null ? undefined : roster.findInstance(groupInstanceId);
    return predecessor === undefined ? { kind: "newMember" } : { kind: "successor", predecessor };
  }
  // Ids issued with MEMBER_ID_REQUIRED are not tracked, so a dynamic member may join with any unused id.
  if (groupInstanceId === null && !roster.has(memberId)) return { kind: "newMember" };
  const member = findClassic(roster, memberId, groupInstanceId);
  return typeof member === "number" ? member : { kind: "member", member };
}

/** Returns the sender of a Heartbeat or SyncGroup, or an error code. */
export function identifyInGeneration(roster: Roster, from: GenerationMember): ConsumerMember | number {
  const member = findClassic(roster, from.memberId, from.groupInstanceId);
  if (typeof member === "number") return member;
  return member.assignment.memberEpoch === from.generationId ? member : errorCodes.ILLEGAL_GENERATION;
}

/** Returns 0 if the member may receive its assignment, otherwise an error code. */
export function checkSync({ metadata, assignment }: ConsumerMember, request: SyncRequest, epoch: number): number {
  const { protocolType, protocolName } = request;
  const isConsistent =
    (protocolType === null || protocolType === CONSUMER_PROTOCOL_TYPE) &&
    (protocolName === null || metadata.classic!.protocols.some(({ name }) => name === protocolName));
  if (!isConsistent) return errorCodes.INCONSISTENT_GROUP_PROTOCOL;
  // A revoking member stays in its epoch, and learns from the assignment what it has to revoke.
  const isOutdated = assignment.memberEpoch < epoch && assignment.state !== "revoking";
  return isOutdated ? errorCodes.REBALANCE_IN_PROGRESS : errorCodes.NONE;
}

/** Whether the member has to rejoin. A waiting member rejoins once, when all its new partitions are free. */
export function mustRejoin({ assignment, target }: ConsumerMember, roster: Roster, epoch: number): boolean {
  if (assignment.memberEpoch < epoch || assignment.state === "revoking") return true;
  if (assignment.state === "stable") return false;
  return [...target].every(([topicId, partitions]) =>
    [...partitions].every((i) => hasPartition(assignment.assigned, topicId, i) || roster.isFree(topicId, i)),
  );
}

function findClassic(roster: Roster, memberId: string, instanceId: string | null): ConsumerMember | number {
  const member = instanceId === null ? roster.find(memberId) : roster.findInstance(instanceId);
  if (member === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
  if (member.memberId !== memberId) return errorCodes.FENCED_INSTANCE_ID;
  return member.isClassic ? member : errorCodes.UNKNOWN_MEMBER_ID;
}
