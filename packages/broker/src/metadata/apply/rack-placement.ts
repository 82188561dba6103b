/**
 * Rack-aware (KIP-36) and machine-aware placement: losing a rack or machine should cost a partition one replica.
 * A machine is identified by its first node, because cloned machines and containers can share a host name.
 *
 * - Replicas span as many machines as possible. A machine gets a second one only when all have one or are full.
 * - Subject to that, they span as many racks as possible, by the same rule.
 * - Subject to that, racks get replicas in proportion to their node count, and so do the nodes of a rack. With equal
 *   racks, replica counts per node differ by at most one.
 * - Leaders are spread as evenly as the replicas allow; with equal racks, to within one.
 *
 * The algorithm must never change: it defines the meaning of commands in the log (ADR 1). Ties are broken by numbers
 * derived from the seed, so that a failed node's partitions are taken over by many others.
 */
import type { NodeId } from "@chronik/raft-core";
import { type MachineNode, machineOf } from "./machines.ts";

export interface RackedNode extends MachineNode {
  /** All nodes without a rack form one rack. */
  readonly rack: string | null;
}

interface Candidate {
  readonly nodeId: NodeId;
  load: number;
  /** Partitions that it is the preferred leader of. */
  led: number;
}

interface Machine {
  readonly nodes: Candidate[];
  load: number;
}

interface Rack {
  readonly machines: readonly Machine[];
  readonly size: number;
  load: number;
}

/** `replicationFactor` must be in `[1, nodes.length]`. */
export function placeOverRacks(
  nodes: readonly RackedNode[],
  options: { readonly partitionCount: number; readonly replicationFactor: number; readonly placementSeed: number },
): NodeId[][] {
  const racks = racksOf(nodes);
  const draw = draws(options.placementSeed);
  const partitions: Candidate[][] = [];
  for (let partition = 0; partition < options.partitionCount; partition++) {
    const replicas = chooseReplicas(racks, options.replicationFactor, draw);
    const leader = least(replicas, ({ led }) => led, draw);
    leader.led++;
    partitions.push([leader, ...replicas.filter((replica) => replica !== leader)]);
  }
  balanceLeaders(partitions);
  return partitions.map((replicas) => replicas.map(({ nodeId }) => nodeId));
}

/** Groups nodes into machines and racks. A machine belongs to the rack of its lowest node id. */
function racksOf(nodes: readonly RackedNode[]): Rack[] {
  const machines = new Map<NodeId, Machine>();
  const racks = new Map<string | null, Machine[]>();
  for (const node of [...nodes].sort((left, right) => left.nodeId - right.nodeId)) {
    const candidate = { nodeId: node.nodeId, load: 0, led: 0 };
    const known = machines.get(machineOf(node));
    known?.nodes.push(candidate);
    if (known !== undefined) continue;
    const machine = { nodes: [candidate], load: 0 };
    machines.set(machineOf(node), machine);
    racks.getOrInsert(node.rack, []).push(machine);
  }
  return Array.from(racks.values(), (inRack) => {
    return { machines: inRack, size: inRack.reduce((sum, machine) => sum + machine.nodes.length, 0), load: 0 };
  });
}

/** Picks one replica per rack, least loaded first, in as many rounds as needed. */
function chooseReplicas(racks: readonly Rack[], count: number, draw: () => number): Candidate[] {
  const chosen = new Set<Candidate>();
  let open: readonly Rack[] = [];
  while (chosen.size < count) {
    const free = freeMachines(racks, chosen);
    open = open.filter((rack) => free.has(rack));
    if (open.length === 0) open = [...free.keys()];
    const rack = least(open, ({ load, size }) => load / size, draw);
    open = open.filter((other) => other !== rack);
    const machine = least(free.get(rack)!, ({ load, nodes }) => load / nodes.length, draw);
    const rest = machine.nodes.filter((node) => !chosen.has(node));
    const node = least(rest, ({ load }) => load, draw);
    chosen.add(node);
    for (const each of [node, machine, rack]) each.load++;
  }
  return [...chosen];
}

/**
 * The machines, by rack, that have an unused node and the fewest replicas of the partition. Omits racks without one.
 */
function freeMachines(racks: readonly Rack[], chosen: ReadonlySet<Candidate>): Map<Rack, Machine[]> {
  let fewest = Number.POSITIVE_INFINITY;
  let free = new Map<Rack, Machine[]>();
  for (const rack of racks) {
    for (const machine of rack.machines) {
      const count = machine.nodes.filter((node) => chosen.has(node)).length;
      if (count === machine.nodes.length || count > fewest) continue;
      if (count < fewest) free = new Map();
      fewest = count;
      free.getOrInsert(rack, []).push(machine);
    }
  }
  return free;
}

/**
 * Moves leaderships along chains of partitions while one can pass from a node to another that leads at least two fewer.
 * Each move reduces the spread, so the loop terminates.
 */
function balanceLeaders(partitions: readonly Candidate[][]): void {
  const nodes = [...new Set(partitions.flat())];
  for (;;) {
    const leastLed = Math.min(...nodes.map(({ led }) => led));
    const leaders = nodes.filter(({ led }) => led >= leastLed + 2).sort((left, right) => right.led - left.led);
    if (!leaders.some((leader) => moveOneLeadership(partitions, leader))) return;
  }
}

/** Breadth-first search for such a chain. Returns false if no reachable node leads at least two fewer. */
function moveOneLeadership(partitions: readonly Candidate[][], from: Candidate): boolean {
  const ledBy = new Map<Candidate, Candidate[][]>();
  for (const replicas of partitions) {
    ledBy.getOrInsert(replicas[0]!, []).push(replicas);
  }
  /** For each node, the partition whose leadership it would receive. */
  const reached = new Map<Candidate, Candidate[] | null>([[from, null]]);
  for (const node of reached.keys()) {
    if (node.led <= from.led - 2) {
      node.led++;
      from.led--;
      applyChain(reached, node);
      return true;
    }
    for (const replicas of ledBy.get(node) ?? []) {
      for (const replica of replicas) if (!reached.has(replica)) reached.set(replica, replicas);
    }
  }
  return false;
}

/** Applies the chain backward, from the node that gains a leadership to the one that loses one. */
function applyChain(reached: ReadonlyMap<Candidate, Candidate[] | null>, last: Candidate): void {
  let to = last;
  for (let replicas = reached.get(to); replicas; replicas = reached.get(to)) {
    const leader = replicas[0]!;
    replicas.splice(replicas.indexOf(to), 1);
    replicas.unshift(to);
    to = leader;
  }
}

/** Returns an item with the lowest load; `draw` breaks ties. */
function least<Item>(items: readonly Item[], loadOf: (item: Item) => number, draw: () => number): Item {
  let lowest = Number.POSITIVE_INFINITY;
  let ties: Item[] = [];
  for (const item of items) {
    const load = loadOf(item);
    if (load > lowest) continue;
    if (load < lowest) ties = [];
    lowest = load;
    ties.push(item);
  }
  return ties[ties.length === 1 ? 0 : draw() % ties.length]!;
}

/** SplitMix32: a deterministic sequence of numbers below 2³². */
function draws(seed: number): () => number {
  let state = seed | 0;
  return () => {
    state = (state + 0x9e3779b9) | 0;
    let mixed = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
    return (mixed ^ (mixed >>> 16)) >>> 0;
  };
}
