import { errorCodes } from "@chronik/kafka-protocol";
import type { TopicId } from "../../metadata/index.ts";
import type { GenerationMember } from "../group-messages.ts";
import type { Roster } from "./consumer-member.ts";

/** Result of validating a commit: one error code for all offsets, or a function that returns one per partition. */
export type CommitVerdict = number | ((topicId: TopicId, partition: number) => number);

/**
 * Validates an OffsetCommit. While a group has members, only they may commit. A member may commit with an older epoch
 * for partitions that it has owned since that epoch (KIP-1251).
 */
export function commitVerdict(
  roster: Roster,
  from: GenerationMember & { readonly knowsGroupIdNotFound: boolean },
): CommitVerdict {
  // The request versions that support this protocol are those that support GROUP_ID_NOT_FOUND.
  const usesConsumerProtocol = roster.find(from.memberId)?.isClassic === false;
  if (usesConsumerProtocol && !from.knowsGroupIdNotFound) return errorCodes.UNSUPPORTED_VERSION;
  return verdict(roster, from);
}

/** Validates a TxnOffsetCommit. A request without a member, as before version 3, is always accepted. */
export function transactionalCommitVerdict(roster: Roster, from: GenerationMember): CommitVerdict {
  const isNamed = from.generationId >= 0 || from.memberId !== "" || from.groupInstanceId !== null;
  return isNamed ? verdict(roster, from) : errorCodes.NONE;
}

function verdict(roster: Roster, { memberId, generationId }: GenerationMember): CommitVerdict {
  if (generationId < 0 && roster.size === 0) return errorCodes.NONE;
  const member = roster.find(memberId);
  if (member === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
  const { memberEpoch, assigned, revoking } = member.assignment;
  if (generationId === memberEpoch) return errorCodes.NONE;
  const stale = member.isClassic ? errorCodes.ILLEGAL_GENERATION : errorCodes.STALE_MEMBER_EPOCH;
  if (generationId > memberEpoch) return stale;
  return (topicId, partition) => {
    const since = assigned.get(topicId)?.get(partition) ?? revoking.get(topicId)?.get(partition);
    return since !== undefined && since <= generationId ? errorCodes.NONE : stale;
  };
}
