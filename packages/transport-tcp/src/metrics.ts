import type { Attributes, BatchObservableResult, Meter, Observable } from "@opentelemetry/api";
import { checkMethods } from "./arguments.ts";
import type { ChannelStatus } from "./peer.ts";
import type { TcpPeerNetwork } from "./peer-network.ts";

/**
 * Exports the network's counters through an OpenTelemetry meter. They are read at collection time, so there is no cost
 * per message.
 *
 * All metrics except `chronik.peer.refusals` have the attributes `peer` (node id) and `channel`.
 *
 * @returns A function that stops the export.
 */
export function observePeerNetwork(
  network: TcpPeerNetwork,
  meter: Pick<
    Meter,
    "createObservableCounter" | "createObservableGauge" | "addBatchObservableCallback" | "removeBatchObservableCallback"
  >,
): () => void {
  checkMethods(network, "network", ["status"]);
  checkMethods(meter, "meter", ["createObservableCounter", "createObservableGauge", "addBatchObservableCallback"]);
  const gauges = GAUGES.map(([name, options, read]) => ({
    read,
    observable: meter.createObservableGauge(name, options),
  }));
  const counters = COUNTERS.map(([name, options, read]) => ({
    read,
    observable: meter.createObservableCounter(name, options),
  }));
  const refusals = meter.createObservableCounter("chronik.peer.refusals", {
    description: "Handshakes that this node rejected",
  });
  const instruments = [...gauges, ...counters];
  const observe = (result: BatchObservableResult<Attributes>): void => {
    result.observe(refusals, network.refusals);
    for (const peer of network.status()) {
      for (const [channel, status] of Object.entries(peer.channels)) {
        const attributes = { peer: peer.node, channel };
        for (const { observable, read } of instruments) result.observe(observable, read(status), attributes);
      }
    }
  };
  const observables: Observable[] = [refusals, ...instruments.map(({ observable }) => observable)];
  meter.addBatchObservableCallback(observe, observables);
  return () => meter.removeBatchObservableCallback(observe, observables);
}

type Instrument = readonly [
  name: string,
  options: { readonly description: string; readonly unit?: string },
  read: (status: ChannelStatus) => number,
];

const GAUGES: readonly Instrument[] = [
  [
    "chronik.peer.outgoing.up",
    { description: "1 if the outgoing connection to the peer is up" },
    (s) => (s.outgoing === "up" ? 1 : 0),
  ],
  [
    "chronik.peer.incoming.up",
    { description: "1 if the incoming connection from the peer is up" },
    (s) => (s.incoming === "up" ? 1 : 0),
  ],
  ["chronik.peer.queue.messages", { description: "Messages queued for sending" }, (s) => s.queuedMessages],
  ["chronik.peer.queue.size", { description: "Bytes queued for sending", unit: "By" }, (s) => s.queuedBytes],
];

const COUNTERS: readonly Instrument[] = [
  ["chronik.peer.connections", { description: "Outgoing connections established" }, (s) => s.connections],
  ["chronik.peer.sent.messages", { description: "Messages sent" }, (s) => s.messagesSent],
  ["chronik.peer.sent.size", { description: "Bytes sent", unit: "By" }, (s) => s.bytesSent],
  ["chronik.peer.received.messages", { description: "Messages received" }, (s) => s.messagesReceived],
  ["chronik.peer.received.size", { description: "Bytes received", unit: "By" }, (s) => s.bytesReceived],
  [
    "chronik.peer.dropped.messages",
    { description: "Messages dropped: queue full, or too large" },
    (s) => s.messagesDropped,
  ],
];
