/**
 * How nodes find each other. Raft messages flow only between nodes that know each other's storage id. A node therefore
 * exchanges introductions with every member to which it has no connection, and with all of them while it has no leader.
 * That is how an empty node learns that a group has added it, a node that was down learns of a new leader or address,
 * and a removed node learns of its removal.
 */
import { type MessageLoop, NO_NODE } from "@chronik/raft-core";
import { messageOf, RaftNodeError } from "./errors.ts";
import { describeLostDisk, describeLostMajority, LostDisks } from "./lost-disks.ts";
import { type Member, membersIn, type NodeId, type Peer } from "./members.ts";
import type { NodeSettings } from "./options.ts";
import type { Ports } from "./ports.ts";
import type { Replica } from "./replica.ts";
import { ELECTION_TIMEOUT_TICKS } from "./timing.ts";

export const INTRODUCTION_INTERVAL_TICKS = 2;
/** How long a node stays a peer after its introduction, or after it has left the configuration. */
const CONTACT_TICKS = 3 * ELECTION_TIMEOUT_TICKS;
/** Delay of the warning about lost data. Its advice depends on how many other nodes turn out to have lost theirs. */
const LOSS_WARNING_TICKS = 3 * INTRODUCTION_INTERVAL_TICKS;

/** What a node tells others about itself. It is both the request and the response. */
export interface Introduction extends Peer {
  readonly kind: "introduction";
  readonly session: number;
  /** The version of its state machine. Release 0.1 omits it, and has version 1. */
  readonly version?: number;
  /** The level of its group, as far as it knows. Release 0.1 omits it, and has level 1. */
  readonly level?: 1 | 2;
  /** What a node needs in order to join, once this one knows it. */
  readonly entrance?: Entrance | null;
  readonly group: number;
  /** Whether the node has any of the group's log. Until then, it belongs to no group. */
  readonly hasLog: boolean;
  /** Its `bootstrap` option, or the empty string. */
  readonly bootstrap: string;
  /** On an initial voter: the size of the state with which it was opened, once that is known. */
  readonly initialBytes: number | null;
  /** See `InitialState.isUsed`. */
  readonly hasUsedState?: boolean;
  readonly members: readonly Member[];
  readonly membersIndex: number;
  readonly areMembersCommitted: boolean;
  /** The voters that have lost their data, if the others are not a majority. */
  readonly lostMajority: readonly NodeId[];
  readonly lastIndex: number;
  readonly applied: number;
  /** Increases while the node catches up. */
  readonly progress: number;
  /** Why the node cannot store the log or a snapshot, or null. */
  readonly diskProblem: string | null;
}

/** The state with which an initial voter was opened. */
export interface InitialState {
  readonly bytes: number;
  /** Whether it is on disk and has a position, so that it has belonged to a group. */
  readonly isUsed: boolean;
}

export interface Entrance {
  readonly leaderAddress: string;
  /** The state machine's version in effect. */
  readonly version: number;
}

export interface DiscoveryOptions {
  readonly settings: NodeSettings;
  readonly ports: Ports;
  readonly loop: () => MessageLoop;
  readonly replica: Replica;
  readonly progress: () => number;
  readonly diskProblem: () => string | null;
  readonly initial: () => InitialState | null;
  /** Whether this node is creating a group, and so cannot join one. */
  readonly isBootstrapping: () => boolean;
  readonly onRemoved: (members: readonly Member[]) => void;
  readonly onFailure: (error: RaftNodeError) => void;
  readonly onWarning: (warning: RaftNodeError) => void;
}

export class Discovery {
  /** The members according to this node's log. The last change may not be committed. */
  members: readonly Member[] = [];
  /** Set if a group exists that has, or had, a member with this node's id, and this node has none of its log. */
  foundGroup: "invited" | "lostDisk" | "removed" | null = null;
  readonly #options: DiscoveryOptions;
  /** Nodes of this group as they introduced themselves, and former members, by storage id. */
  readonly #contacts = new Map<number, { readonly peer: Peer; readonly atTick: number; readonly version?: number }>();
  readonly #inFlight = new Set<string>();
  readonly #lostDisks = new LostDisks();
  /** The `lostMajority` of the last node with a log that has introduced itself. */
  #reportedLostMajority: readonly NodeId[] = [];
  #loss: { readonly message: string | null; readonly sinceTick: number } = { message: null, sinceTick: 0 };
  /** The highest index of a configuration that is known to include this node. */
  #memberAtIndex: number;
  /** The index of the configuration from which `foundGroup` was last concluded, unless it is an invitation. */
  #foundAtIndex = 0;
  /** Whether this node takes the place of the member whose disk it has lost. See `joiner.ts`. */
  #replacesItself = false;
  #ticks = 0;
  #isStopped = false;

  constructor(options: DiscoveryOptions) {
    this.#options = options;
    this.#memberAtIndex = options.ports.storage.group.joinedAtIndex;
  }

  get isMember(): boolean {
    return this.self !== undefined;
  }

  get self(): Member | undefined {
    return this.members.find(({ storage }) => storage === this.#options.ports.storage.storageId);
  }

  /** Describes a loss of data that keeps this node from working until the operator acts, or is null. */
  get dataLoss(): string | null {
    const { settings, ports } = this.#options;
    const isEmptied = this.foundGroup === "lostDisk";
    const lostMajority = isEmptied ? this.#reportedLostMajority : this.#lostMajority();
    if (lostMajority.length > 0) return describeLostMajority(lostMajority);
    return isEmptied && !this.#replacesItself ? describeLostDisk(settings.id, ports.storage.location) : null;
  }

  /** Whether a node with this id has recently introduced itself without a log. */
  isEmptied(id: NodeId): boolean {
    return this.#lostDisks.isEmpty(id);
  }

  /** Returns a member or a recent contact, at the address that it last gave. */
  peerOf(storage: number): Peer | undefined {
    return this.#contacts.get(storage)?.peer ?? this.members.find((member) => member.storage === storage);
  }

  /** Returns the version of a node's state machine, as it last gave it. */
  versionOf(storage: number): number | null {
    const { settings, ports } = this.#options;
    return storage === ports.storage.storageId ? settings.version : (this.#contacts.get(storage)?.version ?? null);
  }

  /** Called at the start, and when another configuration takes effect. */
  onConfiguration(): void {
    const { configuration, configurationIndex } = this.#options.loop().status();
    const members = membersIn(configuration);
    // A leader that removes itself still has to commit that change.
    for (const before of this.members) {
      if (members.some(({ storage }) => storage === before.storage)) continue;
      this.#contacts.set(before.storage, { peer: this.peerOf(before.storage)!, atTick: this.#ticks });
    }
    this.members = members;
    if (this.isMember) this.#memberAtIndex = Math.max(this.#memberAtIndex, configurationIndex);
    this.#updatePeers();
    this.#introduceWhereNeeded();
  }

  tick(): void {
    this.#lostDisks.tick();
    if (++this.#ticks % INTRODUCTION_INTERVAL_TICKS !== 0) return;
    this.#warnOfLoss();
    const { leader } = this.#options.loop().basicStatus();
    for (const [storage, { atTick }] of this.#contacts) {
      const isNeeded = storage === leader || this.members.some((member) => member.storage === storage);
      if (isNeeded || this.#ticks - atTick < CONTACT_TICKS) continue;
      this.#contacts.delete(storage);
      this.#updatePeers();
    }
    this.#introduceWhereNeeded();
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Exchanges introductions with the node at an address. */
  async introduce(address: string): Promise<Introduction> {
    try {
      const other = (await this.#options.ports.network.ask(address, this.introduction())) as Introduction;
      this.#learn(other);
      return other;
    } catch (error) {
      if (error instanceof RaftNodeError) this.#options.onWarning(error);
      throw new Error(`cannot reach ${address}: ${messageOf(error)}`, { cause: error });
    }
  }

  /** Handles another node's introduction, and returns the response. */
  respond(other: Introduction): Introduction {
    this.#learn(other);
    return this.introduction();
  }

  #lostMajority(): NodeId[] {
    const { ports, loop } = this.#options;
    if (loop().basicStatus().leader !== NO_NODE) return [];
    const isConnected = (storage: number): boolean =>
      storage === ports.storage.storageId || ports.network.isConnected(storage);
    return this.#lostDisks.blocking(this.members, loop().status().configurationIndex, isConnected);
  }

  #warnOfLoss(): void {
    const message = this.dataLoss;
    if (message !== this.#loss.message) this.#loss = { message, sinceTick: this.#ticks };
    if (message === null || this.#ticks - this.#loss.sinceTick !== LOSS_WARNING_TICKS) return;
    this.#options.onWarning(new RaftNodeError("stateLost", message));
  }

  introduction(): Introduction {
    const { settings, ports, loop, replica, progress, diskProblem, initial, isBootstrapping } = this.#options;
    const { lastIndex, configurationIndex, commit, applied, leader } = loop().status();
    const leaderAddress = leader === ports.storage.storageId ? settings.address : this.peerOf(leader)?.address;
    const isOpen = leaderAddress !== undefined && replica.isRestored && replica.state.level === 2;
    return {
      kind: "introduction",
      id: settings.id,
      storage: ports.storage.storageId,
      address: settings.address,
      session: ports.storage.session,
      version: settings.version,
      level: replica.state.level,
      isReadReplica: settings.isReadReplica,
      entrance: isOpen ? { leaderAddress, version: replica.state.version } : null,
      group: ports.storage.group.id,
      hasLog: lastIndex > 0 || isBootstrapping(),
      bootstrap: describeBootstrap(settings),
      members: this.members,
      membersIndex: configurationIndex,
      areMembersCommitted: configurationIndex <= commit,
      lostMajority: this.#lostMajority(),
      lastIndex,
      applied,
      progress: applied + progress(),
      diskProblem: diskProblem(),
      initialBytes: initial()?.bytes ?? null,
      hasUsedState: initial()?.isUsed === true,
    };
  }

  #introduceWhereNeeded(): void {
    const { ports, settings, loop } = this.#options;
    const { leader, lastIndex } = loop().basicStatus();
    const peers = this.#peers();
    const isLost = leader === NO_NODE || (lastIndex > 0 && !this.isMember);
    const addresses = [...peers].filter(([storage]) => isLost || !ports.network.isConnected(storage));
    // If all nodes have moved, only this option has their addresses.
    const initial = leader === NO_NODE && lastIndex > 0 ? settings.bootstrap.map(({ address }) => address) : [];
    // If this node has a new address, a process at the recorded one would be the original of its directory.
    const own = isLost ? this.members.filter(({ storage }) => storage === ports.storage.storageId) : [];
    for (const address of [...addresses.map(([, each]) => each), ...initial, ...own.map((self) => self.address)]) {
      if (address === settings.address || this.#inFlight.has(address)) continue;
      this.#inFlight.add(address);
      // A node that is down shows as unreachable in the status, and is tried again.
      const finish = (): void => void this.#inFlight.delete(address);
      this.introduce(address).then(finish, finish);
    }
  }

  #learn(other: Introduction): void {
    const { ports, loop, isBootstrapping, onRemoved } = this.#options;
    const { storage } = ports;
    if (this.#isStopped || isBootstrapping()) return;
    if (other.storage === storage.storageId) return this.#stopIfCopy(other);
    const listsThisNode = other.members.some((member) => member.storage === storage.storageId);
    if (other.hasLog && loop().basicStatus().lastIndex === 0) this.#considerJoining(other, listsThisNode);
    this.#lostDisks.observe(other, other.group === storage.group.id);
    if (other.group !== storage.group.id) return this.#warnOfOtherGroup(other);
    const { id, version = 1 } = other;
    // While the known address works, another one is that of a copy of the node's directory.
    const address = ports.network.isConnected(other.storage) ? this.peerOf(other.storage)!.address : other.address;
    this.#contacts.set(other.storage, { peer: { id, storage: other.storage, address }, atTick: this.#ticks, version });
    this.#updatePeers();
    if (listsThisNode) this.#memberAtIndex = Math.max(this.#memberAtIndex, other.membersIndex);
    else if (other.areMembersCommitted && other.membersIndex > this.#memberAtIndex) {
      // A node without a log can still be added again.
      if (loop().basicStatus().lastIndex > 0) onRemoved(other.members);
    }
  }

  /** Of two running processes with the same storage id, the one that started later stops. */
  #stopIfCopy({ id, address, session }: Introduction): void {
    const { ports, onFailure } = this.#options;
    if (session >= ports.storage.session) return;
    const problem = `${ports.storage.location} is a copy of the directory of node ${id}, which is running at ${address}`;
    onFailure(new RaftNodeError("directoryInvalid", `${problem}; start a new node with an empty directory`));
  }

  #considerJoining(other: Introduction, listsThisNode: boolean): void {
    const { ports, settings } = this.#options;
    this.#reportedLostMajority = other.lostMajority;
    if (listsThisNode) {
      this.foundGroup = "invited";
      const { id, joinedAtIndex } = ports.storage.group;
      if (other.group === id && other.membersIndex <= joinedAtIndex) return;
      ports.storage.join({ id: other.group, joinedAtIndex: other.membersIndex });
      this.#memberAtIndex = other.membersIndex;
      if (other.group !== id) this.#contacts.clear();
    } else if (this.foundGroup !== "invited" && other.membersIndex >= this.#foundAtIndex) {
      const hasThisId = other.members.some(({ id }) => id === settings.id);
      if (!hasThisId && (this.foundGroup === null || !other.areMembersCommitted)) return;
      // It never becomes null again, which would allow this node to create a second group.
      this.foundGroup = hasThisId ? "lostDisk" : "removed";
      this.#foundAtIndex = other.membersIndex;
      this.#replacesItself = settings.seeds.length > 0 && mayTakeOver(settings, other.members);
    }
  }

  #warnOfOtherGroup(other: Introduction): void {
    const { settings, ports, loop, onWarning, onFailure } = this.#options;
    if (!other.hasLog || loop().basicStatus().lastIndex === 0) return;
    if (!other.members.some(({ id, address }) => id === settings.id && address === settings.address)) return;
    const message =
      `node ${other.id} at ${other.address} belongs to another group that also has a node ${settings.id} at ` +
      `${settings.address}. The two groups share no data. Stop the unwanted one, and delete its directories`;
    // This node has created a group alone where another group expects it, so it has probably lost its disk.
    const isStray = this.members.length === 1 && ports.storage.group.id === ports.storage.storageId;
    if (isStray) onFailure(new RaftNodeError("stateLost", message));
    else onWarning(new RaftNodeError("peerProblem", message));
  }

  #peers(): Map<number, string> {
    const storages = [...this.members.map(({ storage }) => storage), ...this.#contacts.keys()];
    const others = storages.filter((storage) => storage !== this.#options.ports.storage.storageId);
    return new Map(others.map((storage) => [storage, this.peerOf(storage)!.address]));
  }

  #updatePeers(): void {
    this.#options.ports.network.setPeers(this.#peers());
  }
}

/** Whether the members with this node's id have its address too. The leader checks that it reaches this node there. */
export function mayTakeOver({ id, address }: NodeSettings, members: readonly Member[]): boolean {
  return members.every((member) => member.id !== id || member.address === address);
}

export function describeBootstrap({ bootstrap }: NodeSettings): string {
  return bootstrap.map(({ id, address }) => `${id}=${address}`).join(",");
}
