import { KINDS } from "./kinds.ts";
import type { Timeline, TimelineEvent, TimelineKind } from "./timeline.ts";

/** The events of one node, or of the cluster if `node` is null. */
export interface Lane {
  readonly node: number | null;
  readonly name: string;
  /** One row per event kind that occurs, so that marks of different kinds never overlap. */
  readonly rows: readonly Row[];
}

export interface Row {
  readonly kind: TimelineKind;
  /** In ascending time order. */
  readonly events: readonly TimelineEvent[];
  /** The subset of events that have a duration. */
  readonly lasting: readonly TimelineEvent[];
}

/** Which events are drawn and listed. */
export interface EventFilter {
  readonly hidden: ReadonlySet<TimelineKind>;
  /** In lowercase. */
  readonly search: string;
}

export function matches(event: TimelineEvent, { hidden, search }: EventFilter): boolean {
  if (hidden.has(event.kind)) return false;
  return search === "" || `${nameOfLane(event.node)} ${event.text}`.toLowerCase().includes(search);
}

/** Returns one lane per node, preceded by the cluster's lane if it has events. */
export function lanesOf(timeline: Pick<Timeline, "nodes">, events: readonly TimelineEvent[]): Lane[] {
  const nodes: (number | null)[] = [...timeline.nodes];
  for (const { node } of events) if (node !== null && !nodes.includes(node)) nodes.push(node);
  nodes.sort((a, b) => a! - b!);
  const byLane = new Map<number | null, Map<TimelineKind, TimelineEvent[]>>();
  for (const event of events) {
    const byKind = entry(byLane, event.node, () => new Map<TimelineKind, TimelineEvent[]>());
    entry(byKind, event.kind, () => []).push(event);
  }
  if (byLane.has(null)) nodes.unshift(null);
  return nodes.map((node) => ({ node, name: nameOfLane(node), rows: rowsOf(byLane.get(node)) }));
}

export function nameOfLane(node: number | null): string {
  return node === null ? "cluster" : `node ${node}`;
}

function rowsOf(byKind: ReadonlyMap<TimelineKind, TimelineEvent[]> | undefined): Row[] {
  if (byKind === undefined) return [];
  return KINDS.filter((kind) => byKind.has(kind)).map((kind) => {
    const events = byKind.get(kind)!;
    return { kind, events, lasting: events.filter(({ atMs, endMs }) => endMs !== undefined && endMs > atMs) };
  });
}

function entry<Key, Value>(map: Map<Key, Value>, key: Key, make: () => Value): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  const value = make();
  map.set(key, value);
  return value;
}
