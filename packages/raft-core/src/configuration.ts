import { isBytes } from "./arguments.ts";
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
  /** The addresses of the members that have one, by ascending node id. Absent if there are none. */
  readonly addresses?: readonly MemberAddress[];
}

/** How the application reaches a member. The group records it and does not interpret it. */
export interface MemberAddress {
  readonly node: NodeId;
  /** 1 to 512 printable ASCII characters, without spaces. */
  readonly address: string;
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

/** Returns a member's address, or undefined if it has none or is not a member. */
export function addressOf({ addresses }: Configuration, id: NodeId): string | undefined {
  return addresses?.find(({ node }) => node === id)?.address;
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
  const { identities, addresses } = configuration;
  if (!areOfMembers(configuration, identities) || !areOfMembers(configuration, addresses)) return false;
  if (identities?.some(({ identity }) => typeof identity !== "string" || !IDENTITY.test(identity))) return false;
  if (addresses?.some(({ address }) => typeof address !== "string" || !ADDRESS.test(address))) return false;
  return isJoint(configuration) || (learnersNext.length === 0 && !autoLeave);
}

/** Whether a list is absent, or not empty and names members in ascending order. */
function areOfMembers(configuration: Configuration, list: readonly { readonly node: NodeId }[] | undefined): boolean {
  if (list === undefined) return true;
  const members = membersOf(configuration);
  return list.length > 0 && list.every(({ node }, at) => members.includes(node) && node > (list[at - 1]?.node ?? 0));
}

// The layout is a version byte, a flags byte (bit 0: auto-leave), and four lists (voters, outgoing, learners, learners
// next), each a count followed by its ids. Numbers are base-128 varints, least significant group first. Version 2 adds
// a fifth list, the witnesses. Version 3 also adds the identities: a count, then the node, length and characters of
// each. Version 4 adds the addresses in the same form, after possibly zero identities. The lowest sufficient version is
// always used, so that older nodes and logs agree on the bytes.

/**
 * Encodes a configuration as the data of a log entry or a snapshot.
 *
 * @throws TypeError if the configuration has members and violates an invariant.
 */
export function encodeConfiguration(configuration: Configuration): Uint8Array {
  const isEmpty = [...listsOf(configuration), configuration.witnesses].every((list) => list.length === 0);
  if (!isEmpty && !isValid(configuration))
    throw new TypeError(`invalid configuration ${JSON.stringify(configuration)}`);
  const { witnesses, identities, addresses, autoLeave } = configuration;
  const lists = listsOf(configuration);
  const version = addresses !== undefined ? 4 : identities !== undefined ? 3 : witnesses.length > 0 ? 2 : 1;
  const bytes: number[] = [version, autoLeave ? 1 : 0];
  for (const list of version === 1 ? lists : [...lists, witnesses]) {
    pushVarint(bytes, list.length);
    for (const id of list) pushVarint(bytes, id);
  }
  if (version >= 3) pushTexts(bytes, identities?.map(({ node, identity }) => [node, identity]) ?? []);
  if (version === 4) pushTexts(bytes, addresses?.map(({ node, address }) => [node, address]) ?? []);
  return Uint8Array.from(bytes);
}

/** Decodes a configuration. Returns undefined if the bytes are invalid; never throws. */
export function decodeConfiguration(bytes: Uint8Array): Configuration | undefined {
  const version = isBytes(bytes) ? bytes[0] : undefined;
  if (version === undefined || version < 1 || version > 4) return undefined;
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
  const identities = version >= 3 ? readTexts(bytes, cursor) : [];
  const addresses = version === 4 ? readTexts(bytes, cursor) : [];
  if (identities === undefined || addresses === undefined) return undefined;
  if ((version === 3 && identities.length === 0) || (version === 4 && addresses.length === 0)) return undefined;
  const configuration: Configuration = {
    ...{ voters, votersOutgoing, learners, learnersNext, witnesses, autoLeave: bytes[1] === 1 },
    ...(identities.length > 0 && { identities: identities.map(([node, identity]) => ({ node, identity })) }),
    ...(addresses.length > 0 && { addresses: addresses.map(([node, address]) => ({ node, address })) }),
  };
  return cursor.at === bytes.length && isValid(configuration) ? configuration : undefined;
}

type Ids = readonly NodeId[];

interface Cursor {
  at: number;
}

/** A member's identity or address. */
type Text = readonly [node: NodeId, text: string];

const IDENTITY = /^[!-~]{1,64}$/;
const ADDRESS = /^[!-~]{1,512}$/;
const TEXT_LENGTH_MAX = 512;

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

function pushTexts(bytes: number[], texts: readonly Text[]): void {
  pushVarint(bytes, texts.length);
  for (const [node, text] of texts) {
    pushVarint(bytes, node);
    pushVarint(bytes, text.length);
    for (let at = 0; at < text.length; at++) bytes.push(text.charCodeAt(at));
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

function readTexts(bytes: Uint8Array, cursor: Cursor): Text[] | undefined {
  const count = readVarint(bytes, cursor);
  if (count === undefined || count > 3 * MEMBERS_MAX) return undefined;
  const texts: Text[] = [];
  for (let at = 0; at < count; at++) {
    const node = readVarint(bytes, cursor);
    const length = readVarint(bytes, cursor);
    if (node === undefined || length === undefined) return undefined;
    if (length > Math.min(TEXT_LENGTH_MAX, bytes.length - cursor.at)) return undefined;
    texts.push([node, String.fromCharCode(...bytes.subarray(cursor.at, cursor.at + length))]);
    cursor.at += length;
  }
  return texts;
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
