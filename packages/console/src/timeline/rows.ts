import { KINDS } from "./kinds.ts";
import type { Timeline, TimelineEvent, TimelineKind } from "./timeline.ts";

/** The events of one node. If `node` is null, those of the cluster or of a client process. */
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
  return search === "" || `${nameOfLane(event.node, event.process)} ${event.text}`.toLowerCase().includes(search);
}

/** Returns the cluster's lane if it has events, then one lane per node, then one per client process. */
export function lanesOf(timeline: Pick<Timeline, "nodes">, events: readonly TimelineEvent[]): Lane[] {
  const nodes: (number | null)[] = [...timeline.nodes];
  for (const { node } of events) if (node !== null && !nodes.includes(node)) nodes.push(node);
  nodes.sort((a, b) => a! - b!);
  const byLane = new Map<string | number | null, Map<TimelineKind, TimelineEvent[]>>();
  for (const event of events) {
    const byKind = entry(byLane, event.process ?? event.node, () => new Map<TimelineKind, TimelineEvent[]>());
    entry(byKind, event.kind, () => []).push(event);
  }
  if (byLane.has(null)) nodes.unshift(null);
  const processes = [...byLane.keys()].filter((key) => typeof key === "string").sort();
  return [
    ...nodes.map((node) => ({ node, name: nameOfLane(node), rows: rowsOf(byLane.get(node)) })),
    ...processes.map((name) => ({ node: null, name, rows: rowsOf(byLane.get(name)) })),
  ];
}

export function nameOfLane(node: number | null, process?: string): string {
  return process ?? (node === null ? "cluster" : `node ${node}`);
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
