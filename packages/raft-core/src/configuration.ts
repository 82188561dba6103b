import type { NodeId } from "./entry.ts";

/**
 * The members of a group (thesis, chapter 4). Each list of node ids is sorted and free of duplicates.
 *
 * Invariants: there is at least one voter; learners are not voters; `learnersNext` is a subset of `votersOutgoing`;
 * unless the configuration is joint (`votersOutgoing` is not empty), `learnersNext` is empty and `autoLeave` is false.
 * Witnesses are voters that are not being demoted, and make up at most half of each voter set. Every majority therefore
 * includes a full member, which has the data of each committed entry even if the leader that wrote it is removed.
 */
export interface Configuration {
  /** The voters. In a joint configuration, C_new. */
  readonly voters: readonly NodeId[];
  /** C_old while the configuration is joint; else empty. */
  readonly votersOutgoing: readonly NodeId[];
  /** Members that receive the log but count toward no quorum (thesis, section 4.2.1). */
  readonly learners: readonly NodeId[];
  /** Voters of C_old that become learners when it is left. */
  readonly learnersNext: readonly NodeId[];
  /** Those of `voters` and `votersOutgoing` that keep indexes and terms and no payloads, and never lead. */
  readonly witnesses: readonly NodeId[];
  /** Whether the leader leaves the joint configuration automatically once it is committed. */
  readonly autoLeave: boolean;
  /** The identities of the members that have one, by ascending node id. Absent if there are none. */
  readonly identities?: readonly MemberIdentity[];
}

/**
 * Identifies a member's storage, like the directory ids of KIP-853. A node that returns with the same id but different
 * storage has lost its votes and acknowledged entries. The group only records identities, starting when the member
 * first counts. The application must drop messages from a sender whose identity differs from {@link identityOf}.
 */
export interface MemberIdentity {
  readonly node: NodeId;
  /** 1 to 64 printable ASCII characters, without spaces. */
  readonly identity: string;
}

/**
 * The configuration of a joining node that does not know the members yet. It waits for a leader and does not campaign.
 */
export const NO_MEMBERS: Configuration = {
  voters: [],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  witnesses: [],
  autoLeave: false,
};

/** Maximum length of a member list. It bounds the memory that a peer's message can make this node allocate. */
export const MEMBERS_MAX = 1024;

/** Whether the node has a vote, in either half of a joint configuration. */
export function isVoter(configuration: Configuration, id: NodeId): boolean {
  return configuration.voters.includes(id) || configuration.votersOutgoing.includes(id);
}

export function isWitness(configuration: Configuration, id: NodeId): boolean {
  return configuration.witnesses.includes(id);
}

/** Returns a member's storage identity, or undefined if it has none or is not a member. */
export function identityOf({ identities }: Configuration, id: NodeId): string | undefined {
  return identities?.find(({ node }) => node === id)?.identity;
}

export function isJoint(configuration: Configuration): boolean {
  return configuration.votersOutgoing.length > 0;
}

/** Returns all nodes that receive the log, in ascending order. */
export function membersOf(configuration: Configuration): readonly NodeId[] {
  return sorted(new Set([...configuration.voters, ...configuration.votersOutgoing, ...configuration.learners]));
}

export function sorted(ids: Iterable<NodeId>): NodeId[] {
  return [...ids].sort((a, b) => a - b);
}

/** Builds a sorted configuration. Returns undefined if it would violate an invariant. */
export function configurationOf(members: {
  voters: Iterable<NodeId>;
  learners?: Iterable<NodeId>;
  witnesses?: Iterable<NodeId>;
}): Configuration | undefined {
  const configuration = {
    voters: sorted(members.voters),
    votersOutgoing: [],
    learners: sorted(members.learners ?? []),
    learnersNext: [],
    witnesses: sorted(members.witnesses ?? []),
    autoLeave: false,
  };
  return isValid(configuration) ? configuration : undefined;
}

/** Checks the invariants of {@link Configuration}. */
export function isValid(configuration: Configuration): boolean {
  const { voters, votersOutgoing, learners, learnersNext, witnesses, autoLeave } = configuration;
  for (const list of [...listsOf(configuration), witnesses]) {
    if (list.length > MEMBERS_MAX) return false;
    if (list.some((id, at) => !Number.isSafeInteger(id) || id <= (at === 0 ? 0 : list[at - 1]!))) return false;
  }
  if (voters.length === 0) return false;
  if (learners.some((id) => isVoter(configuration, id))) return false;
  if (learnersNext.some((id) => !votersOutgoing.includes(id) || voters.includes(id))) return false;
  if (witnesses.some((id) => !isVoter(configuration, id) || learnersNext.includes(id))) return false;
  for (const half of [voters, votersOutgoing]) {
    if (half.filter((id) => witnesses.includes(id)).length * 2 > half.length) return false;
  }
  if (!hasValidIdentities(configuration)) return false;
  return isJoint(configuration) || (learnersNext.length === 0 && !autoLeave);
}

function hasValidIdentities(configuration: Configuration): boolean {
  const { identities } = configuration;
  if (identities === undefined) return true;
  const members = membersOf(configuration);
  return (
    identities.length > 0 &&
    identities.every(({ node }, at) => members.includes(node) && (at === 0 || node > identities[at - 1]!.node)) &&
    identities.every(({ identity }) => IDENTITY.test(identity))
  );
}

/**
 * Encodes a configuration. The layout is a version byte, a flags byte (bit 0: auto-leave), and four lists (voters,
 * outgoing, learners, learners next), each a count followed by its ids. Numbers are base-128 varints, least significant
 * group first. Version 2 adds a fifth list, the witnesses. Version 3 also adds the identities: a count, then the node,
 * length and characters of each. The lowest sufficient version is always used, so that older nodes and logs agree on
 * the bytes.
 */
export function encodeConfiguration(configuration: Configuration): Uint8Array {
  const { witnesses, identities, autoLeave } = configuration;
  const lists = listsOf(configuration);
  const version = identities !== undefined ? 3 : witnesses.length > 0 ? 2 : 1;
  const bytes: number[] = [version, autoLeave ? 1 : 0];
  for (const list of version === 1 ? lists : [...lists, witnesses]) {
    pushVarint(bytes, list.length);
    for (const id of list) pushVarint(bytes, id);
  }
  if (identities !== undefined) pushIdentities(bytes, identities);
  return Uint8Array.from(bytes);
}

/** Decodes a configuration. Returns undefined if the bytes are invalid; never throws. */
export function decodeConfiguration(bytes: Uint8Array): Configuration | undefined {
  const version = bytes[0];
  if (version === undefined || version < 1 || version > 3) return undefined;
  if (bytes[1] === undefined || bytes[1] > 1) return undefined;
  const cursor = { at: 2 };
  const lists: Ids[] = [];
  for (let list = 0; list < (version === 1 ? 4 : 5); list++) {
    const ids = readIds(bytes, cursor);
    if (ids === undefined) return undefined;
    lists.push(ids);
  }
  const [voters = [], votersOutgoing = [], learners = [], learnersNext = [], witnesses = []] = lists;
  // Each configuration has exactly one encoding.
  if (version === 2 && witnesses.length === 0) return undefined;
  const identities = version === 3 ? readIdentities(bytes, cursor) : undefined;
  if (version === 3 && identities === undefined) return undefined;
  const members = { voters, votersOutgoing, learners, learnersNext, witnesses, autoLeave: bytes[1] === 1 };
  const configuration = identities === undefined ? members : { ...members, identities };
  return cursor.at === bytes.length && isValid(configuration) ? configuration : undefined;
}

type Ids = readonly NodeId[];

interface Cursor {
  at: number;
}

const IDENTITY = /^[!-~]{1,64}$/;

/** The lists that every encoding version has. */
function listsOf(configuration: Configuration): readonly Ids[] {
  return [configuration.voters, configuration.votersOutgoing, configuration.learners, configuration.learnersNext];
}

function pushVarint(bytes: number[], value: number): void {
  while (value >= 128) {
    bytes.push((value % 128) | 128);
    value = Math.floor(value / 128);
  }
  bytes.push(value);
}

function pushIdentities(bytes: number[], identities: readonly MemberIdentity[]): void {
  pushVarint(bytes, identities.length);
  for (const { node, identity } of identities) {
    pushVarint(bytes, node);
    pushVarint(bytes, identity.length);
    for (let at = 0; at < identity.length; at++) bytes.push(identity.charCodeAt(at));
  }
}

function readIds(bytes: Uint8Array, cursor: Cursor): Ids | undefined {
  const count = readVarint(bytes, cursor);
  if (count === undefined || count > MEMBERS_MAX) return undefined;
  const ids: NodeId[] = [];
  for (let at = 0; at < count; at++) {
    const id = readVarint(bytes, cursor);
    if (id === undefined) return undefined;
    ids.push(id);
  }
  return ids;
}

function readIdentities(bytes: Uint8Array, cursor: Cursor): MemberIdentity[] | undefined {
  const count = readVarint(bytes, cursor);
  if (count === undefined || count > 3 * MEMBERS_MAX) return undefined;
  const identities: MemberIdentity[] = [];
  for (let at = 0; at < count; at++) {
    const node = readVarint(bytes, cursor);
    const length = readVarint(bytes, cursor);
    if (node === undefined || length === undefined || length > bytes.length - cursor.at) return undefined;
    const characters = bytes.subarray(cursor.at, cursor.at + length);
    identities.push({ node, identity: String.fromCharCode(...characters.subarray(0, 65)) });
    cursor.at += length;
  }
  return identities;
}

function readVarint(bytes: Uint8Array, cursor: Cursor): number | undefined {
  let value = 0;
  let unit = 1;
  for (;;) {
    const byte = bytes[cursor.at++];
    if (byte === undefined || unit > Number.MAX_SAFE_INTEGER) return undefined;
    value += (byte % 128) * unit;
    if (byte < 128) return Number.isSafeInteger(value) ? value : undefined;
    unit *= 128;
  }
}
