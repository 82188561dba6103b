import type { NodeId } from "@chronik/raft-core";
import { type Draft, type Load, least } from "./placement.ts";

/** Number of candidates that a single shift compares. It bounds the time for large topics. */
const CANDIDATES_MAX = 64;

/**
 * Calls `step` for the two nodes that are furthest apart, until it fails for every pair that differs by more than
 * `tolerance`. Returns whether any step succeeded. A pair that failed is not tried again, so the caller must repeat.
 */
export function level(
  nodes: readonly NodeId[],
  amountOn: (nodeId: NodeId) => number,
  tolerance: number,
  step: (from: NodeId, to: NodeId) => boolean,
): boolean {
  const failed = new Map<NodeId, Set<NodeId>>();
  const stepOnce = () => {
    const ascending = nodes.map((nodeId) => [nodeId, amountOn(nodeId)] as const).sort((a, b) => a[1] - b[1]);
    for (const [from, more] of [...ascending].reverse()) {
      for (const [to, less] of ascending) {
        if (more - less <= tolerance) break;
        if (failed.get(from)?.has(to)) continue;
        if (step(from, to)) return true;
        failed.getOrInsertComputed(from, () => new Set()).add(to);
      }
    }
    return false;
  };
  let hasChanged = false;
  while (stepOnce()) hasChanged = true;
  return hasChanged;
}

/**
 * Evens out each topic regardless of the totals, unless those are as even as a single shift can make them. These shifts
 * are needed anyway, so making them first leaves fewer for the totals.
 */
export function startWithTopics(nodes: readonly NodeId[], load: Load): void {
  const canImprove = (from: NodeId, to: NodeId) =>
    load.count(from) - load.count(to) > 1 && load.candidates(from, to).length > 0;
  if (!nodes.some((from) => nodes.some((to) => canImprove(from, to)))) return;
  for (const topic of topicsOn(nodes, load)) {
    // The fraction orders nodes with equal counts by their totals.
    const amountOn = (nodeId: NodeId) => load.topicCount(nodeId, topic) + load.count(nodeId) / 2 ** 30;
    level(nodes, amountOn, 1.5, (from, to) =>
      shiftBest(load, from, to, batchSize(topicGap(load, topic, from, to), nodes), [topic]),
    );
  }
}

/** Evens out the counts per node. Returns whether anything changed. */
export function evenOutCounts(nodes: readonly NodeId[], load: Load): boolean {
  const step = (from: NodeId, to: NodeId) =>
    shiftBest(load, from, to, batchSize(load.count(from) - load.count(to), nodes));
  return level(nodes, (nodeId) => load.count(nodeId), 1, step) || shiftAlongPath(nodes, load);
}

/** The fullest node is above the mean by at least this share of the gap, so a batch does not overshoot. */
function batchSize(gap: number, nodes: readonly NodeId[]): number {
  return Math.max(1, Math.floor(gap / nodes.length));
}

function topicsOn(nodes: readonly NodeId[], load: Load): Set<string> {
  return new Set(nodes.flatMap((nodeId) => [...load.topics(nodeId).keys()]));
}

/** Shifts up to `count` partitions: those that best even out their topics, then the cheapest, then the best sized. */
function shiftBest(load: Load, from: NodeId, to: NodeId, count: number, topics?: readonly string[]): boolean {
  const idealBytes = (load.bytes(from) - load.bytes(to)) / Math.max(1, load.count(from) - load.count(to));
  const candidates = load
    .candidates(from, to, topics)
    .map((draft) => ({ draft, cost: load.cost(draft, from, to), misfit: Math.abs(load.bytesOf(draft) - idealBytes) }))
    .sort((a, b) => a.cost - b.cost || a.misfit - b.misfit);
  const topicGaps = new Map<string, number>();
  const byGap = new Map<number, Draft[]>();
  for (const { draft } of candidates) {
    const gap = topicGaps.get(draft.topic) ?? topicGap(load, draft.topic, from, to);
    topicGaps.set(draft.topic, gap - 2);
    byGap.getOrInsert(gap, []).push(draft);
  }
  let left = count;
  for (const gap of [...byGap.keys()].sort((a, b) => b - a)) {
    for (const draft of byGap.get(gap)!) {
      load.shift(draft, from, to);
      if (--left === 0) return true;
    }
  }
  return left < count;
}

/** Shifts one partition along each hop of the shortest path between two nodes that have no direct shift. */
function shiftAlongPath(nodes: readonly NodeId[], load: Load): boolean {
  // A node that a fuller source has reached in vain is of no use to later sources.
  const reached = new Set<NodeId>();
  const fewest = Math.min(...nodes.map((nodeId) => load.count(nodeId)));
  for (const source of [...nodes].sort((a, b) => load.count(b) - load.count(a))) {
    if (reached.has(source) || load.count(source) - fewest <= 1) continue;
    reached.add(source);
    const paths = [[source]];
    for (const path of paths) {
      const end = path.at(-1)!;
      if (load.count(source) - load.count(end) > 1) {
        return path.slice(1).every((to, hop) => shiftBest(load, path[hop]!, to, 1));
      }
      for (const next of nodes) {
        if (reached.has(next) || load.candidates(end, next).length === 0) continue;
        reached.add(next);
        paths.push([...path, next]);
      }
    }
  }
  return false;
}

/** Evens out each topic without making the totals less even. Returns whether anything changed. */
export function evenOutTopics(nodes: readonly NodeId[], load: Load): boolean {
  let hasChanged = false;
  for (const topic of topicsOn(nodes, load)) {
    const step = (from: NodeId, to: NodeId) => {
      const draft = cheapest(load, [topic], from, to);
      if (draft === undefined) return false;
      if (load.count(from) <= load.count(to)) {
        const exchanged = cheapest(load, load.topics(to).keys(), to, from);
        if (exchanged === undefined) return false;
        load.shift(exchanged, to, from);
      }
      load.shift(draft, from, to);
      return true;
    };
    if (level(nodes, (nodeId) => load.topicCount(nodeId, topic), 1, step)) hasChanged = true;
  }
  return hasChanged;
}

/** Returns the cheapest partition of these topics whose shift does not make its topic less even. */
function cheapest(load: Load, topics: Iterable<string>, from: NodeId, to: NodeId): Draft | undefined {
  const found: Draft[] = [];
  for (const topic of topics) {
    if (found.length === CANDIDATES_MAX) break;
    if (topicGap(load, topic, from, to) <= 0) continue;
    for (const draft of load.topics(from).get(topic)!) {
      if (load.canShift(draft, from, to) && found.push(draft) === CANDIDATES_MAX) break;
    }
  }
  return least(
    found,
    (draft) => load.cost(draft, from, to),
    (draft) => -topicGap(load, draft.topic, from, to),
    (draft) => draft.bytes,
  );
}

export function topicGap(load: Load, topic: string, from: NodeId, to: NodeId): number {
  return load.topicCount(from, topic) - load.topicCount(to, topic);
}
