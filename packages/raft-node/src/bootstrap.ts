/**
 * Creates a group, once. The initial voter with the lowest id waits until all the others report that they have no log.
 * It then writes the group's first snapshot, with its own initial state and every voter's storage id. The others join
 * like any new node, so all start from the same state.
 *
 * A majority would not be enough: two nodes that have lost their disks would create a second group while the third,
 * which has the data, is down.
 */
import { encodeConfiguration, encodeStoredSnapshot, NO_NODE, type StoredSnapshot } from "@chronik/raft-core";
import {
  type Discovery,
  describeBootstrap,
  INTRODUCTION_INTERVAL_TICKS,
  type InitialState,
  type Introduction,
} from "./discovery.ts";
import { messageOf, RaftNodeError } from "./errors.ts";
import type { Joiner } from "./joiner.ts";
import { type NodeId, type Peer, recordedAddress } from "./members.ts";
import type { NodeSettings } from "./options.ts";
import { appendDurably, type Storage } from "./ports.ts";

/**
 * A group may have grown beyond its initial voters. This is long enough for its members to introduce themselves to an
 * initial voter that has lost its disk.
 */
const LISTEN_TICKS = 2 * INTRODUCTION_INTERVAL_TICKS;

export interface BootstrapOptions {
  readonly settings: NodeSettings;
  readonly storage: Storage;
  readonly discovery: Discovery;
  readonly joiner: Joiner;
  readonly initial: () => InitialState | null;
  readonly onReady: (voters: readonly Peer[]) => void;
  readonly onWarning: (warning: RaftNodeError) => void;
}

export class Bootstrap {
  /** Why the group does not exist yet. */
  waitingFor = "the initial voters have not been contacted yet";
  readonly #options: BootstrapOptions;
  #ticks = 0;
  #isAsking = false;

  constructor(options: BootstrapOptions) {
    this.#options = options;
  }

  /** Whether this node still expects a group to be created with it. */
  get isPending(): boolean {
    const { settings, storage, discovery, joiner } = this.#options;
    const isUnclaimed = storage.log.lastIndex() === 0 && discovery.foundGroup === null && !joiner.hasFoundGroup;
    return isUnclaimed && settings.bootstrap.some(({ id }) => id === settings.id);
  }

  async tick(): Promise<void> {
    if (!this.isPending || ++this.#ticks % INTRODUCTION_INTERVAL_TICKS !== 0 || this.#isAsking) return;
    const { settings, storage, joiner, onReady } = this.#options;
    const self: Peer = { id: settings.id, storage: storage.storageId, address: settings.address };
    this.#isAsking = true;
    const voters = await Promise.all(
      settings.bootstrap.map((voter) => (voter.id === self.id ? (this.#ownProblem() ?? self) : this.#ask(voter))),
    );
    this.#isAsking = false;
    const problems = voters.filter((voter) => typeof voter === "string");
    const first = settings.bootstrap[0]!.id;
    this.waitingFor = problems.join("; ") || `node ${first} has not created it yet`;
    // A node that has accepted an invitation before a restart belongs to that group.
    const mayCreate = first === self.id && storage.group.id === storage.storageId && this.#ticks >= LISTEN_TICKS;
    if (mayCreate && joiner.hasSearched && problems.length === 0 && this.isPending) onReady(voters as Peer[]);
  }

  /** Initial voters that are a minority could lose all their disks while the group lives on, and then create another. */
  warnIfOutgrown(): void {
    const { settings, discovery, onWarning } = this.#options;
    const isInitial = (id: NodeId): boolean => settings.bootstrap.some((voter) => voter.id === id);
    const voters = discovery.members.filter(({ isVoter }) => isVoter);
    if (!isInitial(settings.id) || voters.filter(({ id }) => isInitial(id)).length * 2 > voters.length) return;
    const message =
      `the group has outgrown the bootstrap option of node ${settings.id}. Replace it with address before the next ` +
      "start: with an empty directory, the node could create a second group";
    onWarning(new RaftNodeError("peerProblem", message));
  }

  #ownProblem(): string | null {
    const { settings, initial, onWarning } = this.#options;
    if (initial() === null) return "this node is reading its initial state";
    if (!initial()!.isUsed) return null;
    const problem = describeUsedState(settings.id);
    // Until then, a member of the existing group may introduce itself.
    if (this.#ticks > LISTEN_TICKS) onWarning(new RaftNodeError("stateLost", problem));
    return problem;
  }

  /** Returns the voter if it can be part of a new group, and otherwise the reason. */
  async #ask({ id, address }: { id: NodeId; address: string }): Promise<Peer | string> {
    const { settings, discovery, onWarning } = this.#options;
    let other: Introduction;
    try {
      other = await discovery.introduce(address);
    } catch (error) {
      return `node ${id} must be running for the first start, but this node ${messageOf(error)}`;
    }
    const own = describeBootstrap(settings);
    let mistake: string | undefined;
    if (other.id !== id) mistake = `bootstrap has node ${id} at ${address}, but that is node ${other.id}`;
    else if (other.isReadReplica) mistake = `bootstrap has node ${id}, but that is a read replica`;
    else if (other.hasLog) return `node ${id} is already in a group without this node; call add on it to add this node`;
    else if (other.bootstrap !== "" && other.bootstrap !== own) {
      mistake = `bootstrap must be the same on all nodes, but it is ${own} here and ${other.bootstrap} on node ${id}`;
    }
    if (mistake === undefined && other.hasUsedState) return describeUsedState(id);
    const ownBytes = this.#options.initial()?.bytes ?? null;
    if (mistake === undefined && other.bootstrap !== "" && settings.bootstrap[0]!.id === settings.id) {
      if (ownBytes === null || other.initialBytes === null) return "the initial states have not been compared yet";
      if (other.initialBytes > ownBytes) {
        mistake =
          `node ${id} has data in its state machine that a group created from node ${settings.id} would discard. To ` +
          `keep it, start node ${id} with only itself in bootstrap, and add the others`;
      }
    }
    if (mistake === undefined) return { id, storage: other.storage, address: other.address };
    onWarning(new RaftNodeError("peerProblem", mistake));
    return mistake;
  }
}

function describeUsedState(id: NodeId): string {
  return (
    `the state of node ${id} has belonged to a group, but its directory is empty. Check that the directory is mounted. ` +
    "If the whole group is lost, choose the most recent state, clear its stored position, and delete the other states"
  );
}

/** Writes the first snapshot of a group to an empty log. */
export function writeFirstSnapshot({ log }: Storage, voters: readonly Peer[], stored: StoredSnapshot): Promise<void> {
  const sorted = voters.toSorted((one, other) => one.storage - other.storage);
  const configuration = encodeConfiguration({
    ...{ voters: sorted.map(({ storage }) => storage), votersOutgoing: [], autoLeave: false },
    ...{ learners: [], learnersNext: [], witnesses: [] },
    addresses: sorted.map((voter) => ({ node: voter.storage, address: recordedAddress(voter) })),
  });
  const snapshot = { index: 1, term: 1, configuration, data: encodeStoredSnapshot(stored) };
  const write = { compaction: { snapshot }, entries: [], hardState: { term: 1, vote: NO_NODE, commit: 1 } };
  return appendDurably(log, write);
}
