import type { TopicId } from "../../metadata/index.ts";
import type { Partitions } from "../consumer/owned-partitions.ts";

export interface ShareMemberMetadata {
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly topicNames: readonly string[];
}

export interface ShareAssignment {
  readonly memberEpoch: number;
  /** Still accepted, because the response with the current epoch may have been lost. */
  readonly previousMemberEpoch: number;
  readonly assigned: Partitions;
}

/** The partitions for which a group has, or may have, state in `__share_group_state`. */
export interface StatePartitions {
  /** The name of each topic that the group uses. A topic that is being replaced has no partitions below. */
  readonly names: ReadonlyMap<TopicId, string>;
  /** The partitions that a topic had when the group first used it, until they are initialized. */
  readonly initializing: Partitions;
  /** Only these partitions are assigned. */
  readonly initialized: Partitions;
  readonly deleting: ReadonlySet<TopicId>;
}

/** A decoded record of a share group. A null value is a tombstone. */
export type ShareGroupRecord =
  | GroupRecord<"shareGroup", { readonly epoch: number }>
  | GroupRecord<"shareTargetEpoch", { readonly epoch: number }>
  | GroupRecord<"sharePartitions", StatePartitions>
  | MemberRecord<"shareMember", ShareMemberMetadata>
  | MemberRecord<"shareTarget", Partitions>
  | MemberRecord<"shareAssignment", ShareAssignment>;

interface GroupRecord<Kind extends string, Value> {
  readonly kind: Kind;
  readonly groupId: string;
  readonly value: Value | null;
}

interface MemberRecord<Kind extends string, Value> extends GroupRecord<Kind, Value> {
  readonly memberId: string;
}

export function isShareRecord(record: { readonly kind: string }): record is ShareGroupRecord {
  return record.kind.startsWith("share");
}

export interface StoredShareMember {
  /** Null in what remains of a removed member after a partial write. */
  metadata: ShareMemberMetadata | null;
  target: Partitions | null;
  assignment: ShareAssignment | null;
}

/** State of a share group, built from its committed records. A field is null if its record is missing. */
export class StoredShareGroup {
  epoch: number | null = null;
  targetEpoch: number | null = null;
  partitions: StatePartitions | null = null;
  readonly members = new Map<string, StoredShareMember>();

  get isEmpty(): boolean {
    return this.epoch === null && this.targetEpoch === null && this.partitions === null && this.members.size === 0;
  }

  apply(record: ShareGroupRecord): void {
    if (record.kind === "shareGroup") this.epoch = record.value?.epoch ?? null;
    else if (record.kind === "shareTargetEpoch") this.targetEpoch = record.value?.epoch ?? null;
    else if (record.kind === "sharePartitions") this.partitions = record.value;
    else this.#applyToMember(record);
  }

  #applyToMember(record: Extract<ShareGroupRecord, { memberId: string }>): void {
    const member = this.members.get(record.memberId) ?? { metadata: null, target: null, assignment: null };
    if (record.kind === "shareMember") member.metadata = record.value;
    else if (record.kind === "shareTarget") member.target = record.value;
    else member.assignment = record.value;
    if ((member.metadata ?? member.target ?? member.assignment) === null) this.members.delete(record.memberId);
    else this.members.set(record.memberId, member);
  }
}

/** Applies a record to the stored groups, and removes a group with its last record. */
export function applyShareRecord(groups: Map<string, StoredShareGroup>, record: ShareGroupRecord): void {
  const group = groups.get(record.groupId) ?? new StoredShareGroup();
  group.apply(record);
  if (group.isEmpty) groups.delete(record.groupId);
  else groups.set(record.groupId, group);
}
