import { decodeStoredSnapshot, isVoter, membersOf, type NodeId, type Status } from "../../src/index.ts";
import { linkOf } from "./conditions.ts";
import type { Mark } from "./marks.ts";
import type { RunConfig } from "./run-config.ts";
import { LIVENESS_TIMEOUT_MS, stuck } from "./stuck.ts";
import { TICK_MS, type World } from "./world.ts";

/**
 * Removes a follower from a healthy group, which has to notify it. Then adds it again once it needs a snapshot, which
 * has to cross the link once.
 */
export class RejoinCheck {
  readonly #world: World;
  readonly #config: RunConfig;
  readonly #mark: (mark: Mark) => void;

  constructor(options: { world: World; config: RunConfig; mark: (mark: Mark) => void }) {
    this.#world = options.world;
    this.#config = options.config;
    this.#mark = options.mark;
  }

  /** @throws {Violation} */
  run(): void {
    const world = this.#world;
    // Messages and writes that the faults have delayed may still cause an election, or restart a transfer.
    const timeoutMs = this.#config.electionTimeoutTicks * TICK_MS;
    world.runFor(Math.max(world.network.busyUntilMs, world.disksBusyUntilMs, world.nowMs) - world.nowMs + timeoutMs);
    const leader = world.leader();
    if (leader?.ready !== true || leader.peers.size === 0) return;
    const node = world.random.pick([...leader.peers.keys()]);
    this.#wait("a follower does not catch up", () => world.status(node)!.commit >= leader.lastIndex);
    if (this.#remove(leader, node) && !this.#config.witnesses.includes(node)) this.#addAgain(leader.id, node);
  }

  #remove(leader: Status, node: NodeId): boolean {
    const world = this.#world;
    const result = world.act(leader.id, (loop) => loop.changeMembership([{ kind: "remove", node }]))!;
    if (!result.ok) return false;
    // Only a node that campaigns gets the leader's attention after it was down.
    const campaigns = isVoter(leader.configuration, node) && !this.#config.witnesses.includes(node);
    const isDown = campaigns && world.random.chance(0.3);
    if (isDown) {
      world.crash(node);
      world.runFor(2 * this.#config.electionTimeoutTicks * TICK_MS);
      world.start(node);
      // A snapshot ends the leader's memory of former members.
      if (world.status(leader.id)!.snapshotIndex >= result.index) return true;
    }
    this.#wait(`node ${node} does not learn of its removal`, () => {
      const { configuration, commit } = world.status(node)!;
      return commit >= result.index && !membersOf(configuration).includes(node);
    });
    this.#mark(isDown ? "removal noticed after a restart" : "removal noticed");
    return true;
  }

  #addAgain(leader: NodeId, node: NodeId): void {
    const world = this.#world;
    const { network, random } = world;
    const timeoutMs = this.#config.electionTimeoutTicks * TICK_MS;
    // Until the leader has the acknowledgment of the removal, it sends the node further entries.
    world.runFor(2 * TICK_MS);
    this.#compact(leader);
    // The leader may have kept the entries for another follower.
    if (world.host(leader).log.firstIndex() <= world.status(node)!.lastIndex + 1) return;
    const snapshot = world.host(leader).log.snapshot()!;
    const sizeBytes = this.#config.style.hasStore ? decodeStoredSnapshot(snapshot).sizeBytes : snapshot.data.length;
    const link = linkOf(leader, node);
    network.throttled.set(link, random.pick([5, 20, 20, 1.5 * timeoutMs])).set(linkOf(node, leader), 0);
    network.snapshotBytes.delete(link);
    const added = world.act(leader, (loop) => loop.changeMembership([{ kind: "addLearner", node }]))!;
    if (!added.ok) throw stuck(world, `node ${node} cannot be added again: ${added.reason}`);
    this.#wait("no snapshot is sent", () => network.snapshotBytes.has(link));
    this.#compact(leader);
    const { lastIndex } = world.status(leader)!;
    this.#wait(`node ${node} does not catch up`, () => world.status(node)!.applied >= lastIndex);
    const sentBytes = network.snapshotBytes.get(link)!;
    if (sentBytes > 1.5 * sizeBytes) throw stuck(world, `${sentBytes} bytes were sent for a snapshot of ${sizeBytes}`);
    this.#mark("snapshot sent once");
  }

  /** Commits more commands than the leader keeps before a snapshot, and takes one. Each read adds a heartbeat round. */
  #compact(leader: NodeId): void {
    const world = this.#world;
    const status = () => world.status(leader)!;
    for (let left = this.#config.of[leader - 1]!.loop.snapshotKeepEntries; left >= 0; left--) {
      world.propose(leader, { kind: "append", key: 2, value: left });
      world.read(leader, 2);
      this.#wait("a command is not applied", () => status().applied === status().lastIndex);
    }
    world.act(leader, (loop) => loop.takeSnapshot());
    const { applied } = status();
    this.#wait("no snapshot is taken", () => (world.host(leader).log.snapshot()?.index ?? 0) >= applied);
  }

  #wait(failure: string, condition: () => boolean): void {
    if (!this.#world.runUntil(condition, LIVENESS_TIMEOUT_MS)) throw stuck(this.#world, failure);
  }
}
