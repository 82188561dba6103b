import type { MessageLoop } from "@chronik/raft-core";
import { AddressChecks } from "./address-checks.ts";
import type { Call, CallOptions, Calls } from "./calls.ts";
import { CatchUp } from "./catch-up.ts";
import { flag } from "./checks.ts";
import type { Discovery, Introduction } from "./discovery.ts";
import { messageOf } from "./errors.ts";
import { type Member, type NodeId, nodeIdOf } from "./members.ts";
import {
  CONTACT_TICKS_MAX,
  type Goal,
  isReached,
  type StepRequest,
  type StepResponse,
  takeStep,
} from "./membership-steps.ts";
import type { NodeSettings } from "./options.ts";
import type { Ports } from "./ports.ts";
import type { Reader } from "./reader.ts";
import type { Replica } from "./replica.ts";
import { ELECTION_TIMEOUT_TICKS, sleep } from "./timing.ts";

/** The options of `remove`. */
export interface RemoveOptions extends CallOptions {
  /**
   * Removes the node even if the remaining reachable voters are not a majority. The group then stops until they are.
   */
  readonly force?: boolean | undefined;
}

export interface MembershipOptions {
  readonly settings: NodeSettings;
  readonly ports: Ports;
  readonly loop: () => MessageLoop;
  readonly calls: Calls;
  readonly reader: Reader;
  readonly discovery: Discovery;
  readonly replica: Replica;
}

/** The caller's side of a membership change, on any node. See `membership-steps.ts`. */
export class Membership {
  readonly #options: MembershipOptions;
  readonly #addresses: AddressChecks;
  /** The latest goal of each pending call. One that removes this node is checked when the node learns of that. */
  readonly #goals = new Map<Call<boolean>, Goal>();

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#addresses = new AddressChecks(options.discovery);
  }

  async add(action: "add" | "replace", givenId: NodeId, address?: string, options?: CallOptions): Promise<boolean> {
    const { settings, calls } = this.#options;
    const id = nodeIdOf(givenId);
    if (action === "add" || address !== undefined) settings.checkAddress(address!, "the address");
    const call = calls.begin<boolean>(options);
    // A transfer takes as long as it takes, so the default timeout applies to a lack of progress.
    const isOpenEnded = options?.timeoutMs === undefined && options?.signal === undefined;
    const catchUp = new CatchUp();
    call.advice = `Call ${action} again: node ${id} may not vote until the call has succeeded`;
    let diskProblem: string | null = null;
    const goalOf = async (leaderCommit: number): Promise<Goal | null> => {
      const other = await this.#meet(call, action, id, address);
      if (other === null) return null;
      diskProblem = other.diskProblem === null ? null : `on node ${id}, ${other.diskProblem}`;
      const { isCaughtUp, hasProgressed } = catchUp.observe(other, leaderCommit);
      if (isOpenEnded && hasProgressed) call.deadlineMs = performance.now() + calls.timeoutMs;
      const peer = { id, storage: other.storage, address: other.address, isReadReplica: other.isReadReplica === true };
      return { action, peer, isCaughtUp };
    };
    this.#pursue(call, goalOf, () => diskProblem);
    return call.promise;
  }

  async remove(givenId: NodeId, options?: RemoveOptions): Promise<boolean> {
    const storedIndexMin = this.#options.loop().basicStatus().commit;
    const goal: Goal = {
      action: "remove",
      id: nodeIdOf(givenId),
      force: flag(options?.force, "force"),
      storedIndexMin,
    };
    const call = this.#options.calls.begin<boolean>(options, { ownKey: "force" });
    // A voter that failed just before this call must no longer count as reachable.
    const delay = sleep(((CONTACT_TICKS_MAX + 1) * this.#options.settings.electionTimeoutMs) / ELECTION_TIMEOUT_TICKS);
    this.#pursue(call, () => delay.then(() => goal));
    return call.promise;
  }

  /** @param members The committed members without this node. */
  onRemoved(members: readonly Member[]): void {
    for (const [call, goal] of this.#goals) if (isReached(members, goal)) call.resolve(true);
  }

  /** Handles another node's request as the leader. */
  respond({ group, goal, isOwn }: StepRequest): StepResponse {
    const { ports, loop, discovery } = this.#options;
    const wait = (reason: string): StepResponse => ({ result: "waiting", reason, commit: 0 });
    if (group !== ports.storage.group.id) return wait("the leader's address belongs to another group");
    const isNew = goal.action !== "remove" && discovery.members.every(({ storage }) => storage !== goal.peer.storage);
    const problem = isOwn && isNew ? this.#addresses.problemOf(goal.peer) : null;
    return problem === null ? takeStep(loop(), goal) : wait(problem);
  }

  /** Returns the introduction of the node to add, or null if the call has failed or has to wait. */
  async #meet(
    call: Call<boolean>,
    action: "add" | "replace",
    id: NodeId,
    givenAddress?: string,
  ): Promise<Introduction | null> {
    const { discovery, ports, replica } = this.#options;
    if (!discovery.isMember || !replica.isRestored) return null;
    const member = discovery.members.find((each) => each.id === id);
    const address = givenAddress ?? member?.address;
    if (address === undefined || (action === "replace" && member === undefined)) {
      call.fail("changeRejected", `node ${id} is not a member; call add instead`);
      return null;
    }
    const other = await discovery.introduce(address);
    if (other.id !== id) call.fail("changeRejected", `the node at ${address} is node ${other.id}, not node ${id}`);
    else if (other.hasLog && other.group !== ports.storage.group.id) {
      const advice = "start it with an empty directory and without bootstrap";
      call.fail("changeRejected", `node ${id} at ${address} belongs to another group; ${advice}`);
    }
    if (replica.state.level === 2 && other.version === undefined) {
      call.fail("changeRejected", `node ${id} runs an earlier release of @chronik/raft-node than the group`);
    } else if (replica.state.level === 1 && other.isReadReplica) {
      call.fail("changeRejected", "upgrade @chronik/raft-node on every member before you add a read replica");
    }
    const [version, needed] = [other.version ?? 1, replica.state.version];
    if (version < needed) {
      call.fail(
        "changeRejected",
        `node ${id} has version ${version} of the state machine, but the group needs ${needed}`,
      );
    }
    return call.isSettled ? null : other;
  }

  /**
   * Repeats the request until the call settles. It resolves to whether anything had to be changed.
   *
   * @param obstacle Returns a more precise reason for waiting than the leader's, if there is one.
   */
  async #pursue(
    call: Call<boolean>,
    goalOf: (leaderCommit: number) => Promise<Goal | null>,
    obstacle?: () => string | null,
  ): Promise<void> {
    const { settings, discovery } = this.#options;
    let leaderCommit = Number.POSITIVE_INFINITY;
    let ticksWithoutQuorum = 0;
    for (; !call.isSettled; await sleep(settings.electionTimeoutMs / ELECTION_TIMEOUT_TICKS / 2)) {
      try {
        const { dataLoss } = discovery;
        if (dataLoss !== null) {
          call.fail("changeRejected", dataLoss);
          break;
        }
        const goal = await goalOf(leaderCommit);
        if (goal === null || call.isSettled) continue;
        this.#goals.set(call, goal);
        if (isReached(discovery.members, goal)) await this.#confirm(call, goal);
        if (call.isSettled) break;
        const response = await this.#requestStep(call, goal);
        if (response === null) continue;
        leaderCommit = response.commit;
        call.waitingFor = obstacle?.() ?? response.reason;
        ticksWithoutQuorum = response.result === "noQuorum" ? ticksWithoutQuorum + 0.5 : 0;
        if (response.result === "rejected" || ticksWithoutQuorum >= ELECTION_TIMEOUT_TICKS) {
          call.fail("changeRejected", response.reason);
        }
      } catch (error) {
        call.waitingFor = messageOf(error);
      }
    }
    this.#goals.delete(call);
  }

  /** This node's configuration may be stale or uncommitted, so it is checked again in a linearizable read. */
  async #confirm(call: Call<boolean>, goal: Goal): Promise<void> {
    const { calls, reader, discovery, loop } = this.#options;
    call.waitingFor = null;
    const read = calls.beginStep<boolean>(call, false);
    reader.read(() => {
      const { configuration, configurationIndex, commit } = loop().status();
      const isFinal = configurationIndex <= commit && configuration.votersOutgoing.length === 0;
      return isFinal && isReached(discovery.members, goal);
    }, read);
    if (await read.promise) call.resolve(call.outcome === "unknown");
  }

  async #requestStep(call: Call<boolean>, goal: Goal): Promise<StepResponse | null> {
    const { ports, loop, discovery } = this.#options;
    const { role, leader } = loop().basicStatus();
    const address = discovery.peerOf(leader)?.address;
    if (role !== "leader" && address === undefined) {
      call.waitingFor = null;
      return null;
    }
    const request: StepRequest = { kind: "membership", group: ports.storage.group.id, goal };
    const before = call.outcome;
    call.outcome = "unknown";
    const response = (
      role === "leader" ? this.respond(request) : await ports.network.ask(address!, request)
    ) as StepResponse;
    if (response.result !== "changed") call.outcome = before;
    return response;
  }
}
