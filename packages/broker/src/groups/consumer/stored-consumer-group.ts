import type { MemberAssignment, MemberMetadata } from "./member.ts";
import { NO_PARTITIONS, type Partitions } from "./owned-partitions.ts";

/** A decoded record of a consumer protocol group. A null value is a tombstone. */
export type ConsumerGroupRecord =
  | { readonly kind: "consumerGroup"; readonly groupId: string; readonly value: { readonly epoch: number } | null }
  | { readonly kind: "targetEpoch"; readonly groupId: string; readonly value: { readonly epoch: number } | null }
  | MemberRecord<"member", MemberMetadata>
  | MemberRecord<"target", Partitions>
  | MemberRecord<"assignment", MemberAssignment>;

interface MemberRecord<Kind extends string, Value> {
  readonly kind: Kind;
  readonly groupId: string;
  readonly memberId: string;
  readonly value: Value | null;
}

export interface StoredConsumerMember {
  metadata: MemberMetadata | null;
  /** The target assignment. */
  target: Partitions;
  assignment: MemberAssignment;
}

/** Assignment of a member that has just joined. */
export const NEW_ASSIGNMENT: MemberAssignment = {
  memberEpoch: 0,
  previousMemberEpoch: 0,
  state: "stable",
  assigned: NO_PARTITIONS,
  revoking: NO_PARTITIONS,
};

/** State of a consumer protocol group, built from its committed records. */
export class StoredConsumerGroup {
  /** Null if the group's own record is missing. */
  epoch: number | null = null;
  targetEpoch: number | null = null;
  readonly members = new Map<string, StoredConsumerMember>();

  get isEmpty(): boolean {
    return this.epoch === null && this.targetEpoch === null && this.members.size === 0;
  }

  apply(record: ConsumerGroupRecord): void {
    if (record.kind === "consumerGroup") this.epoch = record.value?.epoch ?? null;
    else if (record.kind === "targetEpoch") this.targetEpoch = record.value?.epoch ?? null;
    else this.#applyToMember(record);
  }

  #applyToMember(record: Extract<ConsumerGroupRecord, { memberId: string }>): void {
    const { memberId } = record;
    const member = this.members.get(memberId) ?? { metadata: null, target: new Map(), assignment: NEW_ASSIGNMENT };
    if (record.kind === "member") member.metadata = record.value;
    else if (record.kind === "target") member.target = record.value ?? new Map();
    else member.assignment = record.value ?? NEW_ASSIGNMENT;
    const isDeleted = member.metadata === null && member.target.size === 0 && member.assignment === NEW_ASSIGNMENT;
    if (isDeleted) this.members.delete(memberId);
    else this.members.set(memberId, member);
  }
}

/**
 * Returns tombstones for all records of the group. The group's own record comes last, so that after a partial write the
 * group still exists and can be deleted again.
 */
export function consumerGroupTombstones(groupId: string, stored: StoredConsumerGroup): ConsumerGroupRecord[] {
  const records = [...stored.members.keys()].flatMap((memberId) => memberTombstones(groupId, memberId));
  if (stored.targetEpoch !== null) records.push({ kind: "targetEpoch", groupId, value: null });
  if (stored.epoch !== null) records.push({ kind: "consumerGroup", groupId, value: null });
  return records;
}

function memberTombstones(groupId: string, memberId: string): ConsumerGroupRecord[] {
  return [
    { kind: "assignment", groupId, memberId, value: null },
    { kind: "target", groupId, memberId, value: null },
    { kind: "member", groupId, memberId, value: null },
  ];
}
