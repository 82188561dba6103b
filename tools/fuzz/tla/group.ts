import type { SeededRandom } from "@chronik/testkit";
import {
  type Entry,
  MemoryLog,
  type Message,
  type NodeId,
  RawNode,
  type Ready,
  type TraceEvent,
} from "../../../packages/raft-core/src/index.ts";

const IN_FLIGHT_MAX = 60;

interface Member {
  readonly id: NodeId;
  log: MemoryLog;
  node: RawNode;
  /** Sequence numbers of in-flight writes. */
  writes: number[];
}

export interface GroupOptions {
  readonly voters: readonly NodeId[];
  readonly random: SeededRandom;
  readonly outstandingWritesMax: number;
  readonly appendBytesMax: number;
  readonly inflightCountMax: number;
}

/**
 * A group of {@link RawNode}s that write one trace. Each method runs one event at one node to completion, so the trace
 * is in chronological order. Messages, writes and time advance only through these calls.
 */
export class TracedGroup {
  readonly events: TraceEvent[] = [];
  readonly #members = new Map<NodeId, Member>();
  readonly #options: GroupOptions;
  #inFlight: Message[] = [];
  #apart = new Set<NodeId>();
  #serial = 0;

  constructor(options: GroupOptions) {
    this.#options = options;
    for (const id of options.voters) this.start(id);
  }

  get ids(): readonly NodeId[] {
    return [...this.#members.keys()];
  }

  get leader(): NodeId | undefined {
    return this.ids.find((id) => this.node(id).status().role === "leader");
  }

  node(id: NodeId): RawNode {
    return this.#member(id).node;
  }

  waitingWrites(id: NodeId): number {
    return this.#member(id).writes.length;
  }

  /** Starts a new node, to be added by a membership change. */
  start(id: NodeId): void {
    this.#members.set(id, this.#boot(id, new MemoryLog()));
  }

  /** Delivers a random message to this node, if there is one. Pre-votes, which are not traced, go first. */
  deliver(id: NodeId, keepProbability = 0): void {
    const mine = this.#inFlight.filter((message) => message.to === id && !this.#isPartitioned(message));
    if (mine.length === 0) return;
    const message = mine.find(({ kind }) => kind.startsWith("preVote")) ?? this.#options.random.pick(mine);
    if (!this.#options.random.chance(keepProbability)) this.#remove(message);
    this.#act(id, (node) => node.step(message));
  }

  /** Delivers all messages and completes all writes until the group is idle. */
  settle(): void {
    for (let round = 0; round < 1_000; round++) {
      for (const id of this.ids) while (this.waitingWrites(id) > 0) this.flush(id);
      const message = this.#inFlight.find((candidate) => !this.#isPartitioned(candidate));
      if (message === undefined) return;
      this.#remove(message);
      this.#act(message.to, (node) => node.step(message));
    }
  }

  lose(): void {
    if (this.#inFlight.length > 0) this.#remove(this.#options.random.pick(this.#inFlight));
  }

  /** The oldest write of this node becomes durable. */
  flush(id: NodeId): void {
    const member = this.#member(id);
    const seq = member.writes.shift();
    if (seq === undefined) return;
    member.log.complete(1);
    this.#act(id, (node) => node.appended(seq));
  }

  tick(id: NodeId): void {
    this.#act(id, (node) => node.tick());
  }

  /** Makes all nodes forget the leader, then campaigns. */
  campaign(id: NodeId): void {
    for (const other of this.ids) this.#act(other, (node) => node.forgetLeader());
    this.#act(id, (node) => node.campaign());
  }

  propose(id: NodeId, count: number): void {
    if (this.node(id).status().role !== "leader") return;
    const commands = Array.from({ length: count }, () => new TextEncoder().encode(`${++this.#serial}`));
    this.#act(id, (node) => node.propose(commands));
  }

  change(id: NodeId, change: (node: RawNode) => unknown): void {
    this.#act(id, change);
  }

  compact(id: NodeId): void {
    this.#act(id, (node) => node.compact(new Uint8Array(1)));
  }

  /** Simulates a power failure in which `survivors` unacknowledged writes reached the disk. */
  restart(id: NodeId, survivors: number): void {
    const log = this.#member(id).log.crash(survivors);
    this.#members.set(id, this.#boot(id, log));
    this.#process(this.#member(id));
  }

  /** Partitions these nodes from the others until the next call. */
  partition(ids: readonly NodeId[]): void {
    this.#apart = new Set(ids);
  }

  #isPartitioned({ from, to }: Message): boolean {
    return this.#apart.has(from) !== this.#apart.has(to);
  }

  #remove(message: Message): void {
    this.#inFlight.splice(this.#inFlight.indexOf(message), 1);
  }

  #member(id: NodeId): Member {
    return this.#members.get(id)!;
  }

  #boot(id: NodeId, log: MemoryLog): Member {
    const trace = { record: (event: TraceEvent) => this.events.push(event) };
    const node = new RawNode({ ...this.#options, id, log, trace, electionTimeoutTicks: 4 });
    return { id, log, node, writes: [] };
  }

  #act(id: NodeId, action: (node: RawNode) => void): void {
    const member = this.#member(id);
    action(member.node);
    this.#process(member);
  }

  #process(member: Member): void {
    while (member.node.hasReady()) this.#handle(member, member.node.ready());
  }

  #handle(member: Member, ready: Ready): void {
    if (ready.write !== undefined) {
      member.log.append(ready.write, () => {});
      member.writes.push(ready.seq);
    }
    for (const message of ready.messages) if (this.#members.has(message.to)) this.#inFlight.push(message);
    while (this.#inFlight.length > IN_FLIGHT_MAX) this.lose();
    const last: Entry | undefined = ready.committed.at(-1);
    const applied = last?.index ?? ready.restore?.index;
    if (applied !== undefined) member.node.applied(applied);
  }
}
