import { type GroupProtocol, type JoinRequest, type JoinResult, NO_BYTES, type SyncResult } from "./group-messages.ts";
import type { StoredMember } from "./group-metadata.ts";

/** The coordinator's state for one member of a classic group. */
export class GroupMember {
  readonly memberId: string;
  /** Not null for a static member. */
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly protocolType: string;
  sessionTimeoutMs: number;
  rebalanceTimeoutMs: number;
  protocols: readonly GroupProtocol[];
  assignment: Uint8Array = NO_BYTES;
  /** True until its first JoinGroup completes. Until then the client does not know that it is a member. */
  isNew = false;
  /** Monotonic time at which the session expires; Infinity if no heartbeat is expected. */
  sessionDeadlineMs = Number.POSITIVE_INFINITY;
  /** Set only by {@link Membership}, which counts the waiting members. */
  awaitingJoin: ((response: JoinResult) => void) | null = null;
  awaitingSync: ((response: SyncResult) => void) | null = null;

  constructor(options: {
    memberId: string;
    groupInstanceId: string | null;
    clientId: string;
    clientHost: string;
    protocolType: string;
    sessionTimeoutMs: number;
    rebalanceTimeoutMs: number;
    protocols: readonly GroupProtocol[];
    assignment?: Uint8Array;
  }) {
    this.memberId = options.memberId;
    this.groupInstanceId = options.groupInstanceId;
    this.clientId = options.clientId;
    this.clientHost = options.clientHost;
    this.protocolType = options.protocolType;
    this.sessionTimeoutMs = options.sessionTimeoutMs;
    this.rebalanceTimeoutMs = options.rebalanceTimeoutMs;
    this.protocols = options.protocols;
    if (options.assignment !== undefined) this.assignment = options.assignment;
  }

  static joining(request: JoinRequest, memberId: string): GroupMember {
    return new GroupMember({ ...request, memberId, protocols: ownProtocols(request.protocols) });
  }

  /** Restores a member from its record, which lists only the protocol that the group had chosen. */
  static stored(member: StoredMember, protocol: { type: string; name: string }): GroupMember {
    return new GroupMember({
      ...member,
      protocolType: protocol.type,
      protocols: [{ name: protocol.name, metadata: member.subscription }],
    });
  }

  /** Returns a copy with the new member id of a restarted static member. */
  renamed(memberId: string): GroupMember {
    return new GroupMember({ ...this, memberId, groupInstanceId: this.groupInstanceId });
  }

  get isStatic(): boolean {
    return this.groupInstanceId !== null;
  }

  /** Whether the member is waiting for a response, in which case its session does not expire. */
  get isAwaitingResponse(): boolean {
    return !this.isNew && (this.awaitingJoin !== null || this.awaitingSync !== null);
  }

  supports(protocolName: string): boolean {
    return this.protocols.some((protocol) => protocol.name === protocolName);
  }

  /** Returns the member's metadata for a protocol, or empty bytes if it does not support the protocol. */
  metadata(protocolName: string | null): Uint8Array {
    return this.protocols.find((protocol) => protocol.name === protocolName)?.metadata ?? NO_BYTES;
  }

  /** Whether these protocols and their metadata equal the member's current ones. */
  hasSameProtocols(protocols: readonly GroupProtocol[]): boolean {
    return sameProtocols(uniqueProtocols(protocols), this.protocols);
  }
}

export function sameProtocols(some: readonly GroupProtocol[], others: readonly GroupProtocol[]): boolean {
  return (
    some.length === others.length &&
    some.every(({ name, metadata }, i) => name === others[i]!.name && sameBytes(metadata, others[i]!.metadata))
  );
}

/** Copies the protocols, so that the group does not retain request frames. */
export function ownProtocols(protocols: readonly GroupProtocol[]): readonly GroupProtocol[] {
  return uniqueProtocols(protocols).map(({ name, metadata }) => ({ name, metadata: metadata.slice() }));
}

/** Removes duplicates, which would count twice in the protocol vote. */
function uniqueProtocols(protocols: readonly GroupProtocol[]): readonly GroupProtocol[] {
  const names = new Set<string>();
  return protocols.filter(({ name }) => !names.has(name) && names.add(name));
}

function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
