import { sameProtocols } from "../group-member.ts";
import type { GroupProtocol } from "../group-messages.ts";
import type { OwnedPartitions } from "./owned-partitions.ts";

/** Metadata reported by a member of a consumer protocol group. */
export interface MemberMetadata {
  /** Not null for a static member. */
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly topicNames: readonly string[];
  /** Null if the member subscribes only by topic name. */
  readonly topicRegex: string | null;
  readonly rebalanceTimeoutMs: number;
  /** Name of the preferred assignor, or null. */
  readonly assignor: string | null;
  /** Present if the member uses the classic protocol. */
  readonly classic?: ClassicMetadata;
}

export interface ClassicMetadata {
  readonly sessionTimeoutMs: number;
  /** In the member's order of preference; never empty. */
  readonly protocols: readonly GroupProtocol[];
}

/** Member metadata in a request. Null fields are unchanged since the previous request. */
export interface MemberUpdate {
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number | null;
  readonly topicNames: readonly string[] | null;
  /** An empty string clears the expression. */
  readonly topicRegex: string | null;
  readonly assignor: string | null;
}

/** Metadata of a member that has not reported any yet. */
export const EMPTY_METADATA: MemberMetadata = {
  instanceId: null,
  rackId: null,
  clientId: "",
  clientHost: "",
  topicNames: [],
  topicRegex: null,
  rebalanceTimeoutMs: -1,
  assignor: null,
};

/** Merges the fields of a request into the member's previous metadata. */
export function metadataAfter(request: MemberUpdate, before: MemberMetadata): MemberMetadata {
  return {
    instanceId: request.instanceId ?? before.instanceId,
    rackId: request.rackId ?? before.rackId,
    clientId: request.clientId,
    clientHost: request.clientHost,
    topicNames: request.topicNames ?? before.topicNames,
    topicRegex: request.topicRegex === null ? before.topicRegex : request.topicRegex || null,
    rebalanceTimeoutMs: request.rebalanceTimeoutMs ?? before.rebalanceTimeoutMs,
    assignor: request.assignor ?? before.assignor,
  };
}

export function isSameMetadata(one: MemberMetadata, other: MemberMetadata): boolean {
  const { topicNames: names } = one;
  const haveSameNames =
    names === other.topicNames ||
    (names.length === other.topicNames.length && names.every((name, i) => name === other.topicNames[i]));
  return (
    haveSameNames &&
    one.topicRegex === other.topicRegex &&
    one.assignor === other.assignor &&
    one.rebalanceTimeoutMs === other.rebalanceTimeoutMs &&
    one.instanceId === other.instanceId &&
    one.rackId === other.rackId &&
    one.clientId === other.clientId &&
    one.clientHost === other.clientHost &&
    one.classic?.sessionTimeoutMs === other.classic?.sessionTimeoutMs &&
    sameProtocols(one.classic?.protocols ?? [], other.classic?.protocols ?? [])
  );
}

/**
 * Progress of a member toward its target assignment:
 *
 * - `stable`: it has reached the target;
 * - `revoking`: it must revoke partitions first;
 * - `waiting`: it waits for other members to revoke partitions.
 */
export type MemberState = "stable" | "revoking" | "waiting";

/** A member's current assignment. It still owns the `revoking` partitions until it acknowledges the revocation. */
export interface MemberAssignment {
  /** {@link LEAVE_STATIC_MEMBER_EPOCH} for a static member that has left temporarily. */
  readonly memberEpoch: number;
  /** The member sends this epoch again if the response with the current epoch was lost. */
  readonly previousMemberEpoch: number;
  readonly state: MemberState;
  readonly assigned: OwnedPartitions;
  readonly revoking: OwnedPartitions;
}

/** Special member epochs that leave the group. */
export const LEAVE_GROUP_EPOCH = -1;
export const LEAVE_STATIC_MEMBER_EPOCH = -2;
