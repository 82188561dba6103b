import type { PartitionStatus } from "@chronik/broker";
import {
  type ClusterHooks,
  type ClusterKnobs,
  EventQueue,
  RandomStreams,
  SimCluster,
  SimNetwork,
  Trace,
} from "@chronik/simulator/internal";

/** A cluster with its event queue and network, for step-by-step tests. */
export class TestCluster {
  readonly queue: EventQueue;
  readonly streams: RandomStreams;
  readonly trace: Trace;
  readonly network: SimNetwork;
  readonly cluster: SimCluster;
  /** The fatal errors of all nodes. */
  readonly fatal: Error[] = [];
  onStopped: (id: number, error: Error | null) => void = () => {};

  constructor(options: {
    seed: number;
    knobs?: ClusterKnobs;
    keepTrace?: boolean;
    hooks?: ClusterHooks;
    queue?: EventQueue;
    network?: { readonly fragmentBytesMax: number };
    /** A cluster with other node ids, whose time, network and trace are shared. */
    neighbor?: TestCluster;
  }) {
    const { neighbor, queue = neighbor?.queue ?? new EventQueue() } = options;
    this.queue = queue;
    this.streams = new RandomStreams(options.seed);
    this.trace =
      neighbor?.trace ?? new Trace({ clock: queue, keep: options.keepTrace ?? false, noise: new Set(["run"]) });
    this.network =
      neighbor?.network ??
      new SimNetwork({
        queue,
        streams: this.streams,
        ...options.network,
        onDelivered: (host, byteCount) => this.trace.event(0, "delivered", byteCount, 0, () => host),
      });
    this.cluster = new SimCluster({
      queue,
      streams: this.streams,
      network: this.network,
      trace: this.trace,
      knobs: options.knobs ?? {},
      hooks: {
        onFatal: (_, error) => this.fatal.push(error),
        onStopped: (id, error) => this.onStopped(id, error),
        ...options.hooks,
      },
    });
  }

  /** Starts all nodes, and waits until all of them serve clients. */
  startAll(): void {
    this.cluster.startAll();
    this.until(() => this.cluster.readyNodes.length === this.cluster.ids.length);
  }

  /** Runs the simulation until the condition holds. The condition must have no side effects. */
  until(condition: () => boolean, withinMs = 30_000): void {
    if (!this.queue.runUntil(condition, withinMs)) {
      throw new Error(`not within ${withinMs} ms of simulated time: ${condition}`);
    }
  }

  /** Tries an action, which may take simulated time itself, every 20 ms until it returns true. */
  eventually(action: () => boolean, withinMs = 30_000): void {
    const deadlineMs = this.queue.nowMs + withinMs;
    while (!action()) {
      if (this.queue.nowMs > deadlineMs) throw new Error(`not within ${withinMs} ms of simulated time: ${action}`);
      this.queue.runFor(20);
    }
  }

  /** Returns a replica's status, or undefined if the node does not know the replica. */
  replica(node: number, topic: string, partition = 0): PartitionStatus | undefined {
    const { partitions } = this.cluster.node(node)?.status() ?? { partitions: [] };
    return partitions.find((each) => each.topic === topic && each.partition === partition);
  }

  /** Returns the ISR according to a node. */
  isr(topic: string, node: number): readonly number[] {
    return this.replica(node, topic)?.isr ?? [];
  }
}
