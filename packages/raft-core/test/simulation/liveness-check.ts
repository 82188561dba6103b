import type { NodeId } from "../../src/index.ts";
import { linkOf } from "./conditions.ts";
import type { Mark } from "./marks.ts";
import { RejoinCheck } from "./rejoin-check.ts";
import type { RunConfig } from "./run-config.ts";
import { LIVENESS_TIMEOUT_MS, stuck } from "./stuck.ts";
import { TICK_MS, type World } from "./world.ts";

/**
 * The liveness phase at the end of a run. All faults stop, and the group must pass a series of checks, each within a
 * bounded time.
 */
export class LivenessCheck {
  readonly #world: World;
  readonly #config: RunConfig;
  readonly #nodes: readonly NodeId[];
  readonly #mark: (mark: Mark) => void;

  constructor(options: { world: World; config: RunConfig; nodes: readonly NodeId[]; mark: (mark: Mark) => void }) {
    this.#world = options.world;
    this.#config = options.config;
    this.#nodes = options.nodes;
    this.#mark = options.mark;
  }

  /** @throws {Violation} if the group does not recover */
  run(): void {
    const world = this.#world;
    this.#calm();
    // An entry that only a witness has can block the remaining nodes, which is safe but not available.
    const witnessVotes = this.#config.voters.some((id) => this.#config.witnesses.includes(id));
    const first = this.#membersNeverChanged() && !witnessVotes ? this.#bareMajority() : undefined;
    if (first !== undefined) {
      for (const id of this.#nodes) if (!first.includes(id)) world.crash(id);
      for (const id of first) world.start(id);
      this.#mark("bare majority");
      if (!world.runUntil(() => this.#settled(), LIVENESS_TIMEOUT_MS)) throw stuck(world, "a majority has no leader");
    }
    for (const id of this.#nodes) world.start(id);
    if (!world.runUntil(() => this.#settled(), LIVENESS_TIMEOUT_MS)) throw stuck(world, "no leader");
    if (world.random.chance(0.5)) this.#deafenLeader();
    if (this.#config.learners.length === 0 && world.random.chance(0.6)) this.#retireLeader();
    this.#reachEveryMember();
    this.#readEverywhere();
    if (world.random.chance(0.5)) new RejoinCheck({ world, config: this.#config, mark: this.#mark }).run();
    if (this.#config.style.hasStore) this.#removeUnusedSnapshots();
  }

  #removeUnusedSnapshots(): void {
    const world = this.#world;
    const hosts = [...world.hosts.values()].filter(({ id }) => !this.#config.witnesses.includes(id));
    const leaked = () => hosts.flatMap(({ store, log }) => store.leaked(log));
    if (!world.runUntil(() => leaked().length === 0, LIVENESS_TIMEOUT_MS)) {
      throw stuck(world, `the snapshots ${leaked()} are never removed`);
    }
  }

  #calm(): void {
    const world = this.#world;
    world.note(0, () => "all faults end");
    world.network.calm();
    world.snapshotFailureProbability = 0;
    for (const host of world.hosts.values()) {
      host.diskMsMax = undefined;
      host.tickLateMs = 0;
    }
    for (const id of this.#nodes) world.resume(id);
    for (const id of this.#nodes) world.start(id);
  }

  #settled(): boolean {
    return this.#world.leader()?.ready === true;
  }

  #membersNeverChanged(): boolean {
    return this.#nodes.every((id) => this.#world.status(id)!.configurationIndex === 0);
  }

  /** Picks a minimal majority of voters that must elect a leader on its own. Learners are down. */
  #bareMajority(): readonly NodeId[] {
    const { random } = this.#world;
    if (this.#config.forcesDivergence) return this.#driveApart();
    const up = [...this.#config.voters];
    while ((up.length - 1) * 2 > this.#config.voters.length) up.splice(random.below(up.length), 1);
    return up;
  }

  /**
   * With three voters, drops large messages so that one has entries that the others lack, while those two go through
   * elections without extending their logs. Then takes one of the two down, usually the last winner.
   */
  #driveApart(): readonly NodeId[] {
    const world = this.#world;
    const { random } = world;
    world.runUntil(() => this.#settled(), LIVENESS_TIMEOUT_MS);
    for (const from of this.#nodes) for (const to of this.#nodes) world.network.narrow.add(linkOf(from, to));
    const ahead = world.leader()?.id ?? random.pick(this.#config.voters);
    for (let more = random.between(1, 3); more > 0; more--) world.propose(ahead, { kind: "put", key: 0, value: more });
    world.runFor(random.between(0, 60));
    world.crash(ahead);
    let winner = ahead;
    for (let round = random.between(1, 4); round > 0; round--) {
      world.runUntil(() => world.leader() !== undefined, LIVENESS_TIMEOUT_MS / 4);
      winner = world.leader()?.id ?? winner;
      if (winner === ahead) break;
      world.crash(winner);
      world.start(winner);
    }
    world.network.narrow.clear();
    const others = this.#config.voters.filter((id) => id !== ahead);
    const down = winner !== ahead && random.chance(0.8) ? winner : random.pick(others);
    const up = this.#config.voters.filter((id) => id !== down);
    this.#markApart(ahead, up);
    return up;
  }

  #markApart(ahead: NodeId, up: readonly NodeId[]): void {
    const { hosts } = this.#world;
    const longer = hosts.get(ahead)!.log;
    for (const id of up) {
      const other = hosts.get(id)!.log;
      const isShorter = lastTermOf(other) === lastTermOf(longer) && other.lastIndex() < longer.lastIndex();
      if (id !== ahead && isShorter && other.hardState().term >= longer.hardState().term + 2) {
        this.#mark("behind in term, ahead in log");
      }
    }
  }

  /** A leader that can send but not receive must be replaced if the others form a quorum. */
  #deafenLeader(): void {
    const world = this.#world;
    const deaf = world.leader()!;
    const { voters, votersOutgoing, witnesses } = deaf.configuration;
    const others = (half: readonly NodeId[]) => half.filter((id) => id !== deaf.id).length * 2 > half.length;
    // As above: the witnesses still receive entries from this leader.
    if (witnesses.length > 0) return;
    if (deaf.configurationIndex > deaf.commit || votersOutgoing.length > 0 || !others(voters)) return;
    for (const from of this.#nodes) world.network.blocked.add(linkOf(from, deaf.id));
    const replaced = () => world.leader() !== undefined && world.leader()?.id !== deaf.id;
    if (!world.runUntil(replaced, LIVENESS_TIMEOUT_MS))
      throw stuck(world, "a leader that receives no messages was not replaced");
    this.#mark("leader receives nothing");
    world.network.blocked.clear();
  }

  /**
   * Asks the leader to remove itself. Sometimes it crashes before replicating the change; it may then be the only node
   * that can win an election, although its own configuration excludes it (thesis, section 4.2.2).
   */
  #retireLeader(): void {
    const world = this.#world;
    const leader = world.leader();
    if (leader === undefined || leader.configuration.witnesses.length > 0) return;
    const alone = world.random.chance(0.5);
    const links = alone ? this.#nodes.map((to) => linkOf(leader.id, to)) : [];
    for (const link of links) world.network.narrow.add(link);
    const changed = world.act(leader.id, (loop) => loop.changeMembership([{ kind: "remove", node: leader.id }]).ok);
    if (changed === true) this.#mark("leader retires");
    world.runFor(world.random.between(0, 20));
    if (alone) {
      world.crash(leader.id);
      world.start(leader.id);
    }
    for (const link of links) world.network.narrow.delete(link);
  }

  #reachEveryMember(): void {
    const world = this.#world;
    let wanted = Number.POSITIVE_INFINITY;
    let nextTryMs = 0;
    const reached = () => {
      if (world.nowMs >= nextTryMs) {
        nextTryMs = world.nowMs + 30 * TICK_MS;
        const result = world.propose(world.leader()?.id ?? 1, { kind: "append", key: 1, value: 7 });
        if (result?.ok && result.where === "here") wanted = result.lastIndex;
      }
      const leader = world.leader();
      if (leader === undefined) return false;
      const { voters, votersOutgoing, autoLeave } = leader.configuration;
      if (autoLeave || !(voters.includes(leader.id) || votersOutgoing.includes(leader.id))) return false;
      const members = [leader.id, ...leader.peers.keys()];
      return members.every((id) => (world.status(id)?.applied ?? 0) >= wanted);
    };
    if (!world.runUntil(reached, LIVENESS_TIMEOUT_MS)) throw stuck(world, "a command does not reach every member");
  }

  /** Reads every register at every member, which exposes commands that took effect without a response. */
  #readEverywhere(): void {
    const world = this.#world;
    const leader = world.leader();
    if (leader === undefined) return;
    for (const id of [leader.id, ...leader.peers.keys()]) for (let key = 0; key < 4; key++) world.read(id, key);
    world.runFor(this.#config.electionTimeoutTicks * TICK_MS);
  }
}

function lastTermOf(log: { lastIndex(): number; term(index: number): number | undefined }): number | undefined {
  return log.term(log.lastIndex());
}
