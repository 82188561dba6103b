import type { ConsumerGroupState, GroupState } from "./group-state.ts";

/**
 * Version-independent requests and results of the classic group protocol. The handlers translate them. Bytes in
 * requests may be views of a frame, so a group copies what it keeps. Bytes in results belong to the group and must not
 * be modified.
 */

/** An assignment protocol that a member supports, with the member's metadata for it. */
export interface GroupProtocol {
  readonly name: string;
  readonly metadata: Uint8Array;
}

export interface JoinRequest {
  readonly groupId: string;
  /** Empty for a member that has no id yet. */
  readonly memberId: string;
  /** Not null for a static member (KIP-345). */
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
  readonly protocolType: string;
  /** In the member's order of preference. */
  readonly protocols: readonly GroupProtocol[];
  /** The client supports MEMBER_ID_REQUIRED (KIP-394). */
  readonly knowsMemberIdRequired: boolean;
  /** The client supports `skipAssignment` (KIP-814). */
  readonly knowsSkipAssignment: boolean;
  /** The client's reason for joining (KIP-800), for logging. */
  readonly reason: string | null;
}

export interface JoinResult {
  readonly errorCode: number;
  readonly memberId: string;
  readonly generationId: number;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  readonly leader: string;
  /** An assignment already exists, and the leader must not compute a new one. */
  readonly skipAssignment: boolean;
  /** For the leader only. */
  readonly members: readonly JoinedMember[];
}

export interface JoinedMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly metadata: Uint8Array;
}

export interface SyncRequest {
  readonly groupId: string;
  readonly generationId: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  /** Null if the client does not send it (KIP-559). */
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  /** From the leader only. */
  readonly assignments: readonly { readonly memberId: string; readonly assignment: Uint8Array }[];
}

export interface SyncResult {
  readonly errorCode: number;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  readonly assignment: Uint8Array;
}

/** Identifies the sender of a request and its generation. */
export interface GenerationMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly generationId: number;
}

export interface LeavingMember {
  /** Empty if an admin client identifies a static member by instance id only. */
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly reason: string | null;
}

export interface LeaveOutcome {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly errorCode: number;
}

/** An entry of a ListGroups response. */
export interface ListedGroup {
  readonly groupId: string;
  /** Empty for a group that never had members. */
  readonly protocolType: string;
  readonly state: GroupState | ConsumerGroupState;
  readonly type: "classic" | "consumer" | "share";
}

export interface GroupDescription {
  readonly state: GroupState;
  readonly generationId: number;
  /** Empty for a group that never had members. */
  readonly protocolType: string;
  /** Empty unless Stable. */
  readonly protocolName: string;
  readonly members: readonly DescribedMember[];
}

export interface DescribedMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly metadata: Uint8Array;
  readonly assignment: Uint8Array;
}

export const NO_BYTES = new Uint8Array(0);

export function failedJoin(errorCode: number, memberId: string): JoinResult {
  return {
    errorCode,
    memberId,
    generationId: -1,
    protocolType: null,
    protocolName: null,
    leader: "",
    skipAssignment: false,
    members: [],
  };
}

export function failedSync(errorCode: number): SyncResult {
  return { errorCode, protocolType: null, protocolName: null, assignment: NO_BYTES };
}
