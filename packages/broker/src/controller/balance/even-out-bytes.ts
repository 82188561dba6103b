import type { NodeId } from "@chronik/raft-core";
import { level, topicGap } from "./even-out-counts.ts";
import { type Draft, type Load, least } from "./placement.ts";

/** Nodes are even if they differ by at most this share of the mean. Sizes keep changing, so exactness is futile. */
const TOLERANCE = 0.1;
const TOLERANCE_BYTES_MIN = 1024 * 1024;
/** An exchange may copy at most this many bytes for each byte by which it brings a node closer to the other. */
const COPIED_PER_BYTE_MAX = 8;

/** Exchanges large replicas for small ones, without making any count less even. Returns whether anything changed. */
export function evenOutBytes(nodes: readonly NodeId[], load: Load): boolean {
  const mean = nodes.reduce((sum, nodeId) => sum + load.bytes(nodeId), 0) / nodes.length;
  const tolerance = Math.max(TOLERANCE_BYTES_MIN, TOLERANCE * mean);
  const step = (from: NodeId, to: NodeId) => exchange(load, from, to, 1 / nodes.length);
  return level(nodes, (nodeId) => load.bytes(nodeId), tolerance, step);
}

/** Exchanges replicas, largest first, until the gap between the nodes has shrunk by `share`. */
function exchange(load: Load, from: NodeId, to: NodeId, share: number): boolean {
  const gap = () => load.bytes(from) - load.bytes(to);
  const initialGap = gap();
  const returnable = load.candidates(to, from).sort((a, b) => a.bytes - b.bytes);
  const byTopic = new Map(returnable.map(({ topic }): [string, Draft[]] => [topic, []]));
  for (const draft of returnable) byTopic.get(draft.topic)!.push(draft);
  const isSurplus = ({ topic }: Draft) => topicGap(load, topic, to, from) > 0;
  const surplus = returnable.filter(isSurplus);
  for (const draft of load.candidates(from, to).sort((a, b) => b.bytes - a.bytes)) {
    const idealBytes = draft.bytes - gap() / 2;
    // Null stands for a move without a replica in return.
    const options: (Draft | null)[] = nearest(byTopic.get(draft.topic) ?? [], idealBytes);
    if (topicGap(load, draft.topic, from, to) > 0) {
      options.push(...nearest(surplus, idealBytes).filter(isSurplus));
      if (load.count(from) > load.count(to)) options.unshift(null);
    }
    const gain = (other: Draft | null) => {
      const shifted = draft.bytes - (other?.bytes ?? 0);
      return Math.min(shifted, gap() - shifted);
    };
    const worthwhile = options.filter(
      (other) => gain(other) > 0 && gain(other) * COPIED_PER_BYTE_MAX >= draft.bytes + (other?.bytes ?? 0),
    );
    const other = least(worthwhile, (each) => -gain(each));
    if (other === undefined) continue;
    load.shift(draft, from, to);
    if (other !== null) {
      load.shift(other, to, from);
      for (const list of [surplus, byTopic.get(other.topic)!]) {
        if (list.includes(other)) list.splice(list.indexOf(other), 1);
      }
    }
    if (gap() <= initialGap * (1 - share)) break;
  }
  return gap() < initialGap;
}

/** Returns the partitions just below and above a size. */
function nearest(ascending: readonly Draft[], bytes: number): Draft[] {
  let low = 0;
  let high = ascending.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (ascending[middle]!.bytes < bytes) low = middle + 1;
    else high = middle;
  }
  return ascending.slice(Math.max(0, low - 1), low + 1);
}
