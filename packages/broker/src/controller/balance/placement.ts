import type { NodeId } from "@chronik/raft-core";
import { machineOf } from "../../metadata/index.ts";
import type { PlanInput, PlannedNode, PlannedPartition } from "./plan-input.ts";

/** A partition while it is being planned. */
export interface Draft {
  readonly topic: string;
  readonly partition: number;
  readonly bytes: number;
  readonly replicationFactor: number;
  readonly original: readonly NodeId[];
  /** In any order. */
  replicas: readonly NodeId[];
  leader: NodeId;
  /** Which replica moves are allowed: none, those that add no copy, or any. */
  moves: "none" | "free" | "any";
  canReorder: boolean;
}

interface ShiftRules {
  canShift(draft: Draft, from: NodeId, to: NodeId): boolean;
  /** How much the shift adds to the plan. Negative if it reverts an earlier one. */
  cost(draft: Draft, from: NodeId, to: NodeId): number;
  shift(draft: Draft, from: NodeId, to: NodeId): void;
  bytesOf(draft: Draft): number;
}

interface NodeLoad {
  count: number;
  bytes: number;
  readonly topics: Map<string, Set<Draft>>;
}

/** The replicas or the preferred leaders on each node, and the rules for shifting one to another node. */
export class Load {
  readonly canShift: ShiftRules["canShift"];
  readonly cost: ShiftRules["cost"];
  readonly shift: ShiftRules["shift"];
  readonly bytesOf: ShiftRules["bytesOf"];
  readonly #nodes = new Map<NodeId, NodeLoad>();

  constructor(rules: ShiftRules) {
    ({ canShift: this.canShift, cost: this.cost, shift: this.shift, bytesOf: this.bytesOf } = rules);
  }

  count(nodeId: NodeId): number {
    return this.#on(nodeId).count;
  }

  bytes(nodeId: NodeId): number {
    return this.#on(nodeId).bytes;
  }

  topics(nodeId: NodeId): ReadonlyMap<string, ReadonlySet<Draft>> {
    return this.#on(nodeId).topics;
  }

  topicCount(nodeId: NodeId, topic: string): number {
    return this.#on(nodeId).topics.get(topic)?.size ?? 0;
  }

  /** Returns the partitions that can shift from one node to the other. */
  candidates(from: NodeId, to: NodeId, topics: Iterable<string> = this.topics(from).keys()): Draft[] {
    const found: Draft[] = [];
    for (const topic of topics) {
      for (const draft of this.topics(from).get(topic)!) if (this.canShift(draft, from, to)) found.push(draft);
    }
    return found;
  }

  add(nodeId: NodeId, draft: Draft): void {
    const load = this.#on(nodeId);
    load.count++;
    load.bytes += this.bytesOf(draft);
    load.topics.getOrInsertComputed(draft.topic, () => new Set()).add(draft);
  }

  remove(nodeId: NodeId, draft: Draft): void {
    const load = this.#on(nodeId);
    load.count--;
    load.bytes -= this.bytesOf(draft);
    load.topics.get(draft.topic)!.delete(draft);
  }

  #on(nodeId: NodeId): NodeLoad {
    return this.#nodes.getOrInsertComputed(nodeId, () => ({ count: 0, bytes: 0, topics: new Map() }));
  }
}

/** Sharing a machine with one replica is worse than sharing a rack with any number of them. */
const MACHINE_WEIGHT = 2 ** 15;

/** The placement of all partitions after the steps planned so far. */
export class Placement {
  /** The nodes that may receive replicas, in id order. */
  readonly targets: readonly NodeId[];
  readonly drafts: readonly Draft[];
  readonly #nodes: ReadonlyMap<NodeId, PlannedNode>;

  readonly replicas = new Load({
    canShift: (draft, from, to) =>
      draft.moves !== "none" &&
      !draft.replicas.includes(to) &&
      this.stateOf(from) === "up" &&
      (draft.moves === "any" || addedCopies(draft, from, to) <= 0) &&
      this.crowding(to, draft.replicas, from) <= this.crowding(from, draft.replicas, from),
    cost: addedCopies,
    shift: (draft, from, to) => {
      this.replicas.remove(from, draft);
      this.replicas.add(to, draft);
      draft.replicas = draft.replicas.map((nodeId) => (nodeId === from ? to : nodeId));
      if (draft.leader === from || to === draft.original[0]) this.#setLeader(draft, to);
    },
    bytesOf: ({ bytes }) => bytes,
  });

  readonly leaders = new Load({
    canShift: (draft, _from, to) => draft.canReorder && draft.replicas.includes(to),
    cost: ({ original, replicas }, from, to) => {
      const isMoved = replicas.some((nodeId) => !original.includes(nodeId));
      return isMoved ? 0 : Number(from === original[0]) - Number(to === original[0]);
    },
    shift: (draft, _from, to) => this.#setLeader(draft, to),
    bytesOf: () => 0,
  });

  constructor(nodes: readonly PlannedNode[], partitions: readonly PlannedPartition[], scope: PlanInput["scope"]) {
    this.#nodes = new Map(nodes.map((node) => [node.nodeId, node]));
    this.targets = [...this.#nodes.keys()].filter((nodeId) => this.stateOf(nodeId) === "up").sort((a, b) => a - b);
    this.drafts = [...partitions].sort(comparePartitions).map((planned): Draft => {
      const { topic, partition, replicas, bytes = 0, replicationFactor = replicas.length } = planned;
      const isFixed = planned.pinned || replicas.some((nodeId) => ["down", "draining"].includes(this.stateOf(nodeId)));
      const isFree = !isFixed && replicationFactor === replicas.length;
      const moves = isFree && scope === "all" ? "any" : "none";
      const canReorder = isFree && scope !== "required";
      const leader = replicas[0]!;
      return { topic, partition, bytes, replicationFactor, original: replicas, replicas, leader, moves, canReorder };
    });
    for (const draft of this.drafts) {
      for (const nodeId of draft.replicas) this.replicas.add(nodeId, draft);
      this.leaders.add(draft.leader, draft);
    }
  }

  stateOf(nodeId: NodeId): PlannedNode["state"] {
    return this.#nodes.get(nodeId)?.state ?? "down";
  }

  /** Measures how many of the replicas, apart from `except`, share the node's machine and rack. */
  crowding(nodeId: NodeId, replicas: readonly NodeId[], except?: NodeId): number {
    const node = this.#nodes.get(nodeId);
    let crowding = 0;
    for (const otherId of replicas) {
      const other = otherId === except ? undefined : this.#nodes.get(otherId);
      if (node === undefined || other === undefined) continue;
      if (machineOf(other) === machineOf(node)) crowding += MACHINE_WEIGHT;
      if (other.rack === node.rack) crowding++;
    }
    return crowding;
  }

  /** Returns the best node for another replica, optionally one that replaces the replica on `except`. */
  bestTarget({ topic }: Draft, replicas: readonly NodeId[], except?: NodeId): NodeId | undefined {
    return least(
      this.targets.filter((nodeId) => !replicas.includes(nodeId)),
      (nodeId) => this.crowding(nodeId, replicas, except),
      (nodeId) => this.replicas.topicCount(nodeId, topic),
      (nodeId) => this.replicas.count(nodeId),
      (nodeId) => this.replicas.bytes(nodeId),
    );
  }

  /** Returns the replica to drop first. */
  worstReplica({ leader }: Draft, replicas: readonly NodeId[]): NodeId {
    return least(
      replicas,
      (nodeId) => -this.crowding(nodeId, replicas, nodeId),
      (nodeId) => Number(this.stateOf(nodeId) === "up"),
      (nodeId) => Number(nodeId === leader),
      (nodeId) => -this.replicas.count(nodeId),
    )!;
  }

  /** Makes a required change. Later steps may revise it if that adds no copy. */
  replace(draft: Draft, replicas: readonly NodeId[]): void {
    for (const nodeId of draft.replicas) this.replicas.remove(nodeId, draft);
    for (const nodeId of replicas) this.replicas.add(nodeId, draft);
    draft.replicas = replicas;
    draft.moves = "free";
    draft.canReorder = true;
    if (replicas.includes(draft.leader)) return;
    const isCordoned = (nodeId: NodeId) => Number(this.stateOf(nodeId) !== "up");
    this.#setLeader(draft, least(replicas, isCordoned, (nodeId) => this.leaders.count(nodeId))!);
  }

  #setLeader(draft: Draft, nodeId: NodeId): void {
    this.leaders.remove(draft.leader, draft);
    this.leaders.add(nodeId, draft);
    draft.leader = nodeId;
  }
}

function addedCopies({ original }: Draft, from: NodeId, to: NodeId): number {
  return Number(original.includes(from)) - Number(original.includes(to));
}

function comparePartitions(a: PlannedPartition, b: PlannedPartition): number {
  if (a.topic === b.topic) return a.partition - b.partition;
  return a.topic < b.topic ? -1 : 1;
}

/** Returns the first item with the lowest score. Each further score breaks the ties of those before it. */
export function least<Item>(items: readonly Item[], ...scores: ((item: Item) => number)[]): Item | undefined {
  let best = items[0];
  for (const item of items) {
    const decisive = scores.find((score) => score(item) !== score(best!));
    if (decisive !== undefined && decisive(item) < decisive(best!)) best = item;
  }
  return best;
}
