import { type BatchObservableResult, type Meter, metrics } from "@opentelemetry/api";
import type { NodeStatus } from "./status.ts";

/** Counts since the start of the process. */
export interface Counters {
  leaderChanges: number;
  snapshots: number;
  snapshotFailures: number;
}

type Instrument = readonly [
  kind: "gauge" | "counter",
  name: string,
  description: string,
  read: (values: NodeStatus & Counters) => number,
  unit?: string,
];

const INSTRUMENTS: readonly Instrument[] = [
  ["gauge", "leader", "1 if this node is the leader", (values) => Number(values.isLeader)],
  ["gauge", "has_leader", "1 if this node knows a leader", (values) => Number(values.leader !== null)],
  ["gauge", "term", "Current term", (values) => values.term],
  ["gauge", "members", "Number of members", (values) => values.members.length],
  ["gauge", "members.connected", "Members with a connection", (v) => v.members.filter((m) => m.connected).length],
  ["gauge", "commit_index", "Last entry known to be committed", (values) => values.commitIndex],
  ["gauge", "applied_index", "Last entry applied", (values) => values.appliedIndex],
  ["gauge", "snapshot_index", "Last entry that the snapshot covers", (values) => values.snapshotIndex],
  ["gauge", "pending.calls", "Calls that have not settled", (values) => values.pendingCalls],
  ["gauge", "pending.size", "Size of submitted commands that are not applied", (values) => values.pendingBytes, "By"],
  ["counter", "commands", "Commands that the state includes", (values) => values.appliedCommands],
  ["counter", "leader_changes", "Leaders that this node has learned of", (values) => values.leaderChanges],
  ["counter", "snapshots", "Snapshots taken", (values) => values.snapshots],
  ["counter", "snapshot_failures", "Snapshots that failed", (values) => values.snapshotFailures],
  ["counter", "sent.size", "Bytes of Raft messages sent", (values) => values.bytesSent, "By"],
];

/** Exports a node's metrics, which are read at collection time. Returns a function that stops the export. */
export function observeNode(
  read: () => NodeStatus & Counters,
  meter: Meter = metrics.getMeter("@chronik/raft-node"),
): () => void {
  const observables = INSTRUMENTS.map(([kind, name, description, , unit]) => {
    const create = kind === "gauge" ? "createObservableGauge" : "createObservableCounter";
    return meter[create](`raft_node.${name}`, { description, ...(unit !== undefined && { unit }) });
  });
  const observe = (result: BatchObservableResult): void => {
    const values = read();
    for (const [at, observable] of observables.entries()) {
      result.observe(observable, INSTRUMENTS[at]![3](values), { node: String(values.id) });
    }
  };
  meter.addBatchObservableCallback(observe, observables);
  return () => meter.removeBatchObservableCallback(observe, observables);
}
