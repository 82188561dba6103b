import type { Configuration, MemberChange, MembershipResult, NodeId, Status, Transition } from "../../src/index.ts";
import { drawConditions, linkOf } from "./conditions.ts";
import type { Mark } from "./marks.ts";
import type { RunConfig } from "./run-config.ts";
import { Violation } from "./violation.ts";
import { drawChange } from "./witnesses.ts";
import { TICK_MS, type World } from "./world.ts";

/** The configuration assumed for a server that is down. */
const EMPTY_CONFIGURATION: Configuration = {
  voters: [],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  witnesses: [],
  autoLeave: false,
};

/** How many kinds of faults {@link Faults.kinds} has. */
export const FAULT_COUNT = 22;

/** Fault injection, one method per kind of fault. All randomness comes from the world's generator. */
export class Faults {
  /** Set to false when the faults end, which cancels the remaining steps of multi-step faults. */
  active = true;
  readonly #world: World;
  readonly #config: RunConfig;
  readonly #nodes: readonly NodeId[];
  readonly #mark: (mark: Mark) => void;
  readonly #kinds: readonly (() => void)[];

  constructor(options: { world: World; config: RunConfig; nodes: readonly NodeId[]; mark: (mark: Mark) => void }) {
    this.#world = options.world;
    this.#config = options.config;
    this.#nodes = options.nodes;
    this.#mark = options.mark;
    const kinds = this.#allKinds();
    this.#kinds = kinds.flatMap((fault, at) => Array<() => void>(this.#config.faultWeights[at] ?? 0).fill(fault));
  }

  /** Injects a random fault or repairs some. */
  disturb(): void {
    const { random } = this.#world;
    if (random.chance(0.4)) this.#repair();
    else if (this.#kinds.length > 0) random.pick(this.#kinds)();
  }

  /** Restarts a voter during an election, or crashes a newly elected leader. */
  disturbElection(): void {
    const world = this.#world;
    const { random } = world;
    for (const id of world.running()) {
      const status = world.status(id);
      if (status?.role === "candidate" && random.chance(0.5)) {
        const voter = random.pick(this.#nodes);
        if (world.status(voter)?.role !== "follower") continue;
        world.crash(voter);
        world.start(voter);
        this.#mark("voter restarted");
      } else if (status?.role === "leader" && !status.ready && random.chance(0.5)) {
        world.crash(id);
        world.schedule(random.between(1, 200), () => this.active && world.start(id));
        this.#mark("unready leader crashed");
      }
    }
  }

  changeConditions(): void {
    const world = this.#world;
    world.network.conditions = drawConditions(world.random, this.#config);
    world.snapshotFailureProbability = world.random.pick([0, 0.1, 0.3]);
  }

  #allKinds(): readonly (() => void)[] {
    const { random } = this.#world;
    const anyone = () => random.pick(this.#nodes);
    const leaderOrAnyone = () => this.#world.leader()?.id ?? anyone();
    const membersChange = this.#config.learners.length === 0;
    return [
      () => this.#crash(anyone()),
      () => this.#crash(leaderOrAnyone()),
      () => this.#crashAndRestart(),
      () => this.#partition(),
      () => this.#pause(random.chance(0.5) ? leaderOrAnyone() : anyone()),
      () => this.#pauseUntilReplaced(),
      () => this.changeConditions(),
      () => this.#transfer(leaderOrAnyone(), anyone()),
      () => (membersChange ? this.#changeMembers(leaderOrAnyone()) : this.#wipe()),
      () => (membersChange ? this.#changeMembers(leaderOrAnyone()) : this.#wipe()),
      () => this.#slowDisk(anyone()),
      () => this.#slowLinks(),
      () => this.#narrowLinks(),
      () => this.#stallClock(anyone()),
      () => this.#reportPeerDown(random.chance(0.5) ? leaderOrAnyone() : anyone()),
      () => this.#abandon(leaderOrAnyone()),
      () => this.#delayResponses(leaderOrAnyone()),
      () => this.#strand(leaderOrAnyone(), anyone()),
      () => this.#forgetByRestart(leaderOrAnyone()),
      () => this.#readAcrossRestart(anyone()),
      () => this.#throttleLinks(),
      () => this.#leaveBehind(anyone()),
    ];
  }

  #repair(): void {
    const { random, hosts, network } = this.#world;
    const { blocked, narrow, slow } = network;
    for (const id of this.#nodes) if (random.chance(0.7)) this.#world.start(id);
    if (!random.chance(0.5)) return;
    this.#world.note(0, () => "some faults end");
    blocked.clear();
    narrow.clear();
    slow.clear();
    network.throttled.clear();
    for (const host of hosts.values()) {
      host.diskMsMax = undefined;
      host.tickLateMs = 0;
    }
  }

  #crash(id: NodeId): void {
    const status = this.#world.status(id);
    if (status?.role === "leader" && status.configuration.votersOutgoing.length > 0) this.#mark("joint leader crashed");
    this.#world.crash(id);
    this.#mark("crash");
  }

  #crashAndRestart(): void {
    for (const id of this.#nodes) {
      if (!this.#world.random.chance(0.5)) continue;
      this.#crash(id);
      this.#world.start(id);
    }
  }

  #pause(id: NodeId): void {
    const world = this.#world;
    world.pause(id);
    world.schedule(world.random.between(10, 400), () => world.resume(id));
  }

  /** Suspends the leader until it is replaced, then sends it a read on resume, before it can learn that it is stale. */
  #pauseUntilReplaced(): void {
    const world = this.#world;
    const stopped = world.leader();
    if (stopped === undefined) return;
    world.pause(stopped.id);
    const untilMs = world.nowMs + 400;
    const poll = () => {
      const leader = world.leader();
      const replaced = leader !== undefined && leader.id !== stopped.id && leader.ready;
      if (replaced) this.#mark("replaced while stopped");
      if (replaced || world.nowMs >= untilMs) world.resume(stopped.id, () => world.read(stopped.id));
      else world.schedule(1, poll);
    };
    poll();
  }

  /** Transfers leadership. Sometimes the target's messages are dropped, which leaves it alone in a new term. */
  #transfer(from: NodeId, to: NodeId): void {
    const world = this.#world;
    const { random } = world;
    if (random.chance(0.3)) return this.#transferLate(from, to);
    this.#askToTransfer(from, to);
    if (!random.chance(0.5)) {
      // Isolate the old leader meanwhile. It must not serve reads from its stale state.
      if (random.chance(0.5)) this.#isolate(from, random.between(10, 200));
      return;
    }
    world.network.cutFor(
      this.#nodes.map((other) => linkOf(to, other)),
      random.between(10, 100),
    );
  }

  #askToTransfer(from: NodeId, to: NodeId): void {
    const ok = this.#world.act(from, (loop) => loop.transferLeadership(to).ok);
    if (ok === true) this.#mark(this.#config.lease ? "lease transfer" : "transfer");
  }

  /** Delays TimeoutNow until the leader has aborted the transfer and is isolated. */
  #transferLate(from: NodeId, to: NodeId): void {
    const world = this.#world;
    const timeoutMs = this.#config.electionTimeoutTicks * TICK_MS;
    const lateMs = timeoutMs + world.random.between(10, 60);
    world.network.timeoutNowLateMs = lateMs;
    this.#askToTransfer(from, to);
    world.schedule(timeoutMs, () => {
      world.network.timeoutNowLateMs = 0;
    });
    world.schedule(lateMs - 3, () => {
      if (this.active) this.#isolate(from, timeoutMs + 20);
    });
    this.#mark("late transfer");
  }

  /** Isolates the leader and tells its peers that it is down, so that some of them campaign. */
  #abandon(leader: NodeId): void {
    const world = this.#world;
    this.#isolate(leader, world.random.between(50, 250));
    world.schedule(3, () => {
      if (!this.active) return;
      for (const id of this.#nodes) if (id !== leader) world.act(id, (loop) => loop.forgetLeader());
      for (const id of this.#nodes) {
        if (id !== leader && world.random.chance(0.6)) world.act(id, (loop) => loop.campaign());
      }
    });
    this.#mark("leader abandoned");
  }

  /**
   * Partitions the leader with one follower whose disk stalls. The next leader truncates that follower's pending
   * entries.
   */
  #strand(leader: NodeId, other: NodeId): void {
    const world = this.#world;
    const { random } = world;
    if (leader === other) return;
    world.host(other).diskMsMax = random.pick([100, 300, 600]);
    const apart = (id: NodeId) => id === leader || id === other;
    const links = this.#nodes.flatMap((from) =>
      this.#nodes.filter((to) => apart(from) !== apart(to)).map((to) => linkOf(from, to)),
    );
    const timeoutMs = this.#config.electionTimeoutTicks * TICK_MS;
    world.network.cutFor(links, random.between(timeoutMs, 3 * timeoutMs));
    world.note(0, () => `node ${leader} is alone with node ${other}, whose disk stalls`);
    this.#mark("stranded with a slow disk");
  }

  /** Isolates the leader, then restarts its followers and asks them to campaign. */
  #forgetByRestart(leader: NodeId): void {
    const world = this.#world;
    this.#isolate(leader, this.#config.electionTimeoutTicks * TICK_MS);
    world.schedule(3, () => {
      if (!this.active) return;
      for (const id of this.#nodes) {
        if (id === leader || world.status(id) === undefined) continue;
        world.crash(id);
        world.start(id);
        world.schedule(world.random.between(1, 20), () => this.active && world.act(id, (loop) => loop.campaign()));
      }
      this.#mark("restart during lease");
    });
  }

  /** A follower forwards a read, restarts and reads again before the first response arrives. */
  #readAcrossRestart(id: NodeId): void {
    const world = this.#world;
    const { random } = world;
    const { late } = world.network;
    const leader = world.leader();
    if (leader === undefined || leader.id === id || late.size > 0) return;
    const lateMs = random.between(40, 120);
    late.set(linkOf(leader.id, id), lateMs);
    for (let reads = 0; reads < 3; reads++) world.read(id);
    world.schedule(random.between(5, 25), () => {
      late.clear();
      if (!this.active || world.status(id) === undefined) return;
      world.crash(id);
      world.start(id);
      for (let ms = 4; ms < lateMs; ms += 4) world.schedule(ms, () => this.active && world.read(id));
      this.#mark("read across a restart");
    });
  }

  /** Delays all messages to the leader, then drops all messages from it. */
  #delayResponses(leader: NodeId): void {
    const world = this.#world;
    const { random } = world;
    const { late } = world.network;
    if (late.size > 0) return;
    // Shorter than the check-quorum timeout.
    const timeoutMs = this.#config.electionTimeoutTicks * TICK_MS;
    const lateMs = random.between(timeoutMs / 2, (timeoutMs * 4) / 5);
    for (const from of this.#nodes) late.set(linkOf(from, leader), lateMs);
    const heard = this.#nodes.map((to) => linkOf(leader, to));
    world.schedule(lateMs + random.between(10, 100), () => this.active && world.network.cutFor(heard, 3 * timeoutMs));
    world.schedule(lateMs + 100 + 3 * timeoutMs, () => late.clear());
    this.#mark("delayed responses");
  }

  /** Isolates a node after a short delay, so that messages just sent still arrive. */
  #isolate(id: NodeId, forMs: number): void {
    const links = this.#nodes.flatMap((other) => [linkOf(id, other), linkOf(other, id)]);
    this.#world.schedule(2, () => this.active && this.#world.network.cutFor(links, forMs));
  }

  #partition(): void {
    const { random, network } = this.#world;
    const { blocked } = network;
    blocked.clear();
    const sides = new Map(this.#nodes.map((id) => [id, random.chance(0.5)]));
    const oneWay = random.chance(0.4);
    const ring = random.chance(0.2);
    for (const from of this.#nodes) {
      for (const to of this.#nodes) {
        const distance = Math.abs(from - to);
        const apart = ring ? distance > 1 && distance < this.#nodes.length - 1 : sides.get(from) !== sides.get(to);
        if (apart && !(oneWay && sides.get(from))) blocked.add(linkOf(from, to));
      }
    }
    const kind = ring ? "ring partition" : oneWay ? "one-way partition" : "partition";
    this.#world.note(0, () => `${kind}: ${this.#nodes.filter((id) => sides.get(id))} apart`);
    this.#mark(kind);
  }

  /** Often adds a partition, which lets old and new members decide independently if the change is unsafe. */
  #changeMembers(at: NodeId): void {
    const { random } = this.#world;
    if (random.chance(0.4)) this.#partition();
    const changes = random.chance(0.3) ? this.#membersInReach(at) : this.#anyChanges(at);
    const transition = random.pick<Transition>(["auto", "auto", "jointAuto", "jointExplicit", "jointExplicit"]);
    const force = random.chance(0.7);
    this.#world.act(at, (loop) => {
      if (loop.leaveJoint().ok) return this.#mark("left joint explicitly");
      const before = loop.status();
      const result = loop.changeMembership(changes, transition, { force });
      this.#markChange(changes, result);
      if (!result.ok || hasActiveMajorities(before, loop.status().configuration)) return;
      if (!force) throw new Violation(`node ${at} accepted a change without a majority that responds`);
      this.#mark("forced change");
    });
  }

  #markChange(changes: readonly MemberChange[], result: MembershipResult): void {
    if (!result.ok) {
      if (result.reason === "noQuorum") this.#mark("change without a quorum rejected");
      if (result.reason === "witness") this.#mark("witness switch rejected");
      return;
    }
    this.#mark("membership change");
    if (changes.some(({ kind }) => kind === "addWitness")) this.#mark("witness added");
  }

  #anyChanges(at: NodeId): MemberChange[] {
    const { random } = this.#world;
    const configuration = this.#world.status(at)?.configuration ?? EMPTY_CONFIGURATION;
    return Array.from({ length: random.pick([1, 1, 2, 3]) }, () =>
      drawChange(random, { configuration, nodes: this.#nodes, witnesses: this.#config.witnesses }),
    );
  }

  /** Returns changes that make the reachable nodes the only members. */
  #membersInReach(at: NodeId): MemberChange[] {
    const { blocked } = this.#world.network;
    const inReach = (id: NodeId) => !blocked.has(linkOf(at, id)) && !blocked.has(linkOf(id, at));
    const add = (id: NodeId) => (this.#config.witnesses.includes(id) ? "addWitness" : "addVoter");
    return this.#nodes.map((node) => ({ kind: inReach(node) ? add(node) : "remove", node }));
  }

  /** Wipes only permanent learners, because a voter must not forget its vote. */
  #wipe(): void {
    this.#world.wipe(this.#world.random.pick(this.#config.learners));
    this.#mark("lost disk");
  }

  #slowDisk(id: NodeId): void {
    this.#world.host(id).diskMsMax = this.#world.random.pick([50, 200, 600]);
    this.#world.note(id, () => "has a slow disk");
    this.#mark("single slow disk");
  }

  #slowLinks(): void {
    const { random, network } = this.#world;
    const { slow } = network;
    for (const from of this.#nodes) {
      for (const to of this.#nodes) if (random.chance(0.3)) slow.set(linkOf(from, to), random.pick([5, 40, 150]));
    }
    this.#mark("slow links");
  }

  /** Drops large messages, like an MTU black hole: heartbeats and votes pass, but replication stalls. */
  #narrowLinks(): void {
    const { random, network } = this.#world;
    const { narrow } = network;
    for (const from of this.#nodes) {
      for (const to of this.#nodes) if (random.chance(0.5)) narrow.add(linkOf(from, to));
    }
    this.#world.note(0, () => "large messages get lost on some links");
    this.#mark("large messages dropped");
  }

  #throttleLinks(): void {
    const { random, network } = this.#world;
    for (const from of this.#nodes) {
      for (const to of this.#nodes)
        if (random.chance(0.6)) network.throttled.set(linkOf(from, to), random.pick([5, 30, 120]));
    }
    this.#mark("limited bandwidth");
  }

  /** Isolates a node while the others take snapshots, and lets them take more while it is sent one. */
  #leaveBehind(id: NodeId): void {
    const world = this.#world;
    const awayMs = world.random.between(100, 300);
    this.#isolate(id, awayMs);
    for (let ms = awayMs - 10; ms < awayMs + 200; ms += world.random.between(10, 100)) {
      const take = () => world.act(world.leader()?.id ?? id, (loop) => loop.takeSnapshot());
      world.schedule(ms, () => this.active && take());
    }
    this.#mark("snapshot on request");
  }

  #stallClock(id: NodeId): void {
    const { random } = this.#world;
    this.#world.host(id).tickLateMs = random.pick([TICK_MS / 2, TICK_MS * 3, TICK_MS * 20]);
    this.#mark("clock stalls");
  }

  /** The application reports, perhaps wrongly, that the leader or a peer is down. */
  #reportPeerDown(id: NodeId): void {
    const { random } = this.#world;
    this.#world.act(id, (loop) => {
      if (random.chance(0.5)) loop.reportUnreachable(random.pick(this.#nodes));
      else {
        loop.forgetLeader();
        this.#mark("leader forgotten");
        if (random.chance(0.3)) loop.campaign();
      }
    });
  }
}

/** Whether the leader and the peers that it had recently heard from are a majority of each half. */
function hasActiveMajorities(leader: Status, { voters, votersOutgoing }: Configuration): boolean {
  const isActive = (id: NodeId) => id === leader.id || leader.peers.get(id)?.recentActive === true;
  return [voters, votersOutgoing].every((half) => half.length === 0 || half.filter(isActive).length * 2 > half.length);
}
