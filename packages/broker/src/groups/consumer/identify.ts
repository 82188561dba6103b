import { errorCodes } from "@chronik/kafka-protocol";
import type { ConsumerMember, Roster } from "./consumer-member.ts";
import { failedHeartbeat, type HeartbeatRequest, type HeartbeatResult } from "./heartbeat-messages.ts";
import { LEAVE_STATIC_MEMBER_EPOCH } from "./member.ts";
import { areAmong } from "./owned-partitions.ts";

/** Classification of a heartbeat's sender. */
export type Sender =
  | { readonly kind: "member"; readonly member: ConsumerMember }
  | { readonly kind: "newMember" }
  /** A restarted static member (KIP-345), which inherits its predecessor's assignment. */
  | { readonly kind: "successor"; readonly predecessor: ConsumerMember }
  | { readonly kind: "rejected"; readonly response: HeartbeatResult };

const NEW_MEMBER: Sender = { kind: "newMember" };

/** Classifies the sender of a heartbeat that does not leave the group. */
export function identify(roster: Roster, request: HeartbeatRequest): Sender {
  const { memberId, memberEpoch, instanceId } = request;
  const member = instanceId === null ? roster.find(memberId) : roster.findInstance(instanceId);
  if (member === undefined) return memberEpoch === 0 ? NEW_MEMBER : rejected(errorCodes.UNKNOWN_MEMBER_ID);
  if (member.memberId === memberId && member.isClassic) return rejected(errorCodes.UNKNOWN_MEMBER_ID);
  if (member.memberId === memberId)
    return isFenced(member, request) ? fenced(member, memberEpoch) : { kind: "member", member };
  if (memberEpoch > 0) return rejected(errorCodes.FENCED_INSTANCE_ID);
  // A static member of the classic protocol shuts down without leaving.
  const isReleased = member.isClassic || member.assignment.memberEpoch === LEAVE_STATIC_MEMBER_EPOCH;
  if (isReleased) return { kind: "successor", predecessor: member };
  return rejected(errorCodes.UNRELEASED_INSTANCE_ID, `the instance id is in use by member ${member.memberId}`);
}

/**
 * Whether the member must drop its partitions and rejoin. The previous epoch is accepted, because the response with the
 * current epoch may have been lost. A rejoining member owns nothing.
 */
function isFenced({ assignment }: ConsumerMember, { memberEpoch, owned }: HeartbeatRequest): boolean {
  if (memberEpoch === 0 || memberEpoch === assignment.memberEpoch) return false;
  const isBefore = memberEpoch < assignment.memberEpoch && memberEpoch === assignment.previousMemberEpoch;
  return !isBefore || owned === null || !areAmong(owned, assignment.assigned);
}

function fenced({ assignment }: ConsumerMember, memberEpoch: number): Sender {
  const message =
    `member epoch ${memberEpoch} does not match the current epoch ` + `${assignment.memberEpoch}; rejoin the group`;
  return rejected(errorCodes.FENCED_MEMBER_EPOCH, message);
}

function rejected(errorCode: number, message: string | null = null): Sender {
  return { kind: "rejected", response: failedHeartbeat(errorCode, message) };
}
