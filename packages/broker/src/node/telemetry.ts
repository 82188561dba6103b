import type { Attributes, BatchObservableResult, Meter, Observable } from "@opentelemetry/api";
import { withMethods } from "../checks.ts";
import type { BrokerNode } from "./broker-node.ts";
import type { BrokerStats } from "./broker-stats.ts";
import type { NodeStatus } from "./status.ts";

const COUNTERS: readonly (readonly [name: string, unit: string, read: (stats: BrokerStats) => number])[] = [
  ["chronik.broker.records.in", "{record}", (stats) => stats.recordsIn],
  ["chronik.broker.size.in", "By", (stats) => stats.bytesIn],
  ["chronik.broker.size.out", "By", (stats) => stats.bytesOut],
  ["chronik.broker.requests.produce", "{request}", (stats) => stats.produceRequests],
  ["chronik.broker.requests.fetch", "{request}", (stats) => stats.fetchRequests],
  ["chronik.broker.isr.shrinks", "{change}", (stats) => stats.isrShrinks],
  ["chronik.broker.isr.expansions", "{change}", (stats) => stats.isrExpansions],
];

const GAUGES: readonly (readonly [name: string, description: string, read: (status: NodeStatus) => number])[] = [
  ["chronik.raft.term", "Current term of the metadata log", ({ raft }) => raft.term],
  ["chronik.raft.leader", "1 if this node is the controller", ({ raft }) => (raft.role === "leader" ? 1 : 0)],
  [
    "chronik.raft.commit",
    "Index of the last entry that this node knows to be committed",
    ({ raft }) => raft.commitIndex,
  ],
  [
    "chronik.broker.disk.full",
    "1 while this node rejects records because its disk is full",
    ({ diskFull }) => (diskFull ? 1 : 0),
  ],
  ["chronik.broker.partitions", "Replicas on this node", ({ partitions }) => partitions.length],
  [
    "chronik.broker.partitions.led",
    "Partitions that this node leads",
    ({ nodeId, partitions }) => partitions.filter(({ leader }) => leader === nodeId).length,
  ],
  [
    "chronik.broker.partitions.under_replicated",
    "Under-replicated partitions that this node leads",
    ({ nodeId, partitions }) =>
      partitions.filter(({ leader, isr, replicas }) => leader === nodeId && isr.length < replicas.length).length,
  ],
];

/**
 * Exports a node's counters and gauges through an OpenTelemetry meter. They are read only on collection, so they add no
 * per-record cost.
 *
 * @returns A function that stops the export.
 */
export function observeBroker(
  node: Pick<BrokerNode, "stats" | "status">,
  meter: Pick<
    Meter,
    "createObservableCounter" | "createObservableGauge" | "addBatchObservableCallback" | "removeBatchObservableCallback"
  >,
): () => void {
  withMethods("status")(node, "node");
  withMethods("createObservableCounter", "createObservableGauge", "addBatchObservableCallback")(meter, "meter");
  const counters = COUNTERS.map(([name, unit, read]) => ({
    read,
    observable: meter.createObservableCounter(name, { unit }),
  }));
  const gauges = GAUGES.map(([name, description, read]) => ({
    read,
    observable: meter.createObservableGauge(name, { description }),
  }));
  const observe = (result: BatchObservableResult<Attributes>): void => {
    const { stats } = node;
    for (const { observable, read } of counters) result.observe(observable, read(stats));
    const status = node.status();
    if (status === null) return;
    for (const { observable, read } of gauges) result.observe(observable, read(status));
  };
  const observables: Observable[] = [...counters, ...gauges].map(({ observable }) => observable);
  meter.addBatchObservableCallback(observe, observables);
  return () => meter.removeBatchObservableCallback(observe, observables);
}
