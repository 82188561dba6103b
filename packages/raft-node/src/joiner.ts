/** Lets a node with `seeds` add itself. It asks the leader for the same steps as `add` and `replace` do. */
import { CatchUp } from "./catch-up.ts";
import { type Discovery, INTRODUCTION_INTERVAL_TICKS, type Introduction, mayTakeOver } from "./discovery.ts";
import { messageOf, RaftNodeError } from "./errors.ts";
import { type Goal, isReached, type StepRequest, type StepResponse } from "./membership-steps.ts";
import type { NodeSettings } from "./options.ts";
import type { Ports } from "./ports.ts";

export interface JoinerOptions {
  readonly settings: NodeSettings;
  readonly ports: Ports;
  readonly discovery: Discovery;
  readonly onWarning: (warning: RaftNodeError) => void;
  readonly onFailure: (error: RaftNodeError) => void;
}

export class Joiner {
  /** Why the node has not joined yet. */
  waitingFor = "the seeds have not been contacted yet";
  /** Whether the seeds, if any, have been asked for their group. */
  hasSearched: boolean;
  /** Whether a seed has been in a group, so that this node must not create one. */
  hasFoundGroup = false;
  readonly #options: JoinerOptions;
  readonly #catchUp = new CatchUp();
  #leaderCommit = Number.POSITIVE_INFINITY;
  #ticks = 0;
  #isAsking = false;
  #isStopped = false;

  constructor(options: JoinerOptions) {
    this.#options = options;
    this.hasSearched = options.settings.seeds.length === 0;
  }

  async tick(): Promise<void> {
    if (this.#ticks++ % INTRODUCTION_INTERVAL_TICKS !== 0) return;
    this.#warnOfOtherRole();
    if (this.#isAsking || !this.#isNeeded) return;
    this.#isAsking = true;
    try {
      const member = await this.#findMember();
      this.hasSearched = true;
      if (member !== null && !this.#isStopped && this.#isNeeded) await this.#requestStep(member);
    } catch (error) {
      this.waitingFor = messageOf(error);
    } finally {
      this.#isAsking = false;
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** A node that has a log and is not a member has been removed, or is about to receive the entry that adds it. */
  get #isNeeded(): boolean {
    const { settings, ports, discovery } = this.#options;
    const { self } = discovery;
    if (settings.seeds.length === 0) return false;
    return ports.storage.log.lastIndex() === 0 || (self !== undefined && !self.isVoter && !self.isReadReplica);
  }

  /** A role never changes with an option alone, because one mistake in a shared file could demote every voter. */
  #warnOfOtherRole(): void {
    const { settings, discovery, onWarning } = this.#options;
    const { self } = discovery;
    if (!(settings.isReadReplica ? self?.isVoter : self?.isReadReplica)) return;
    const message = settings.isReadReplica
      ? `node ${settings.id} has the option readReplica, but stays a voter. Remove it, and add it again`
      : `node ${settings.id} lacks the option readReplica, but stays a read replica. Call add to make it a voter`;
    onWarning(new RaftNodeError("peerProblem", message));
  }

  /** Returns the best informed member of the group to join, or null. */
  async #findMember(): Promise<Introduction | null> {
    const { settings, ports, discovery, onWarning } = this.#options;
    const addresses = new Set([...settings.seeds, ...discovery.members.map(({ address }) => address)]);
    addresses.delete(settings.address);
    const responses = await Promise.allSettled([...addresses].map((address) => discovery.introduce(address)));
    const { group, storageId } = ports.storage;
    const members = responses
      .flatMap((response) => (response.status === "fulfilled" ? [response.value] : []))
      .filter((other) => other.members.length > 0 && (group.id === storageId || other.group === group.id));
    this.hasFoundGroup ||= members.length > 0;
    const ofOtherGroup = members.find((other) => other.group !== members[0]!.group);
    if (ofOtherGroup !== undefined) {
      this.waitingFor = `the seeds ${members[0]!.address} and ${ofOtherGroup.address} belong to different groups`;
      onWarning(new RaftNodeError("peerProblem", `${this.waitingFor}; list only those of one group`));
      return null;
    }
    const [best] = members.filter(({ entrance }) => entrance).sort((one, other) => other.lastIndex - one.lastIndex);
    if (best !== undefined) return best;
    if (members.some(({ level }) => level !== 2)) {
      this.waitingFor = "upgrade @chronik/raft-node on every member before a node joins through seeds, or call add";
      return null;
    }
    const errors = responses.flatMap((response) =>
      response.status === "rejected" ? [messageOf(response.reason)] : [],
    );
    this.waitingFor = [members.length > 0 ? "no seed knows a leader" : "no seed is in a group", ...errors].join("; ");
    return null;
  }

  async #requestStep({ group, members, entrance }: Introduction): Promise<void> {
    const { settings, ports, discovery, onWarning, onFailure } = this.#options;
    const { id, address, isReadReplica, version } = settings;
    if (version < entrance!.version) {
      const problem = `the group has version ${entrance!.version} of the state machine, but this node has ${version}`;
      return onFailure(new RaftNodeError("machineOutdated", `${problem}; start it with the newer code`));
    }
    const { isCaughtUp } = this.#catchUp.observe(discovery.introduction(), this.#leaderCommit);
    const peer = { id, storage: ports.storage.storageId, address, isReadReplica };
    // The leader rejects `add` for an id that another directory has.
    const goal: Goal = { action: mayTakeOver(settings, members) ? "replace" : "add", peer, isCaughtUp };
    if (isReached(members, goal)) return;
    const request: StepRequest = { kind: "membership", group, goal, isOwn: true };
    const response = (await ports.network.ask(entrance!.leaderAddress, request)) as StepResponse;
    this.#leaderCommit = response.commit || this.#leaderCommit;
    this.waitingFor = response.reason;
    if (response.result === "rejected") onWarning(new RaftNodeError("changeRejected", response.reason));
  }
}
