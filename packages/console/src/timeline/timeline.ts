/**
 * A cluster's events and metrics on one time axis. Nodes, chaos runs and simulations all produce this format. Plain
 * data.
 */
export interface Timeline {
  readonly title: string;
  /** All times use one clock: milliseconds since the Unix epoch or since the start of the run. */
  readonly fromMs: number;
  readonly toMs: number;
  /** True if times are since the Unix epoch, false if they are since the start of the run. */
  readonly isWallClock: boolean;
  readonly nodes: readonly number[];
  /** The nodes for which only cluster-level events are known, and no process events. Default: none. */
  readonly withoutProcess?: readonly number[];
  /** In ascending time order. */
  readonly events: readonly TimelineEvent[];
  readonly series: readonly TimelineSeries[];
}

export type TimelineKind =
  /** A node starts, stops or crashes. */
  | "process"
  /** A leader change in the metadata quorum. */
  | "election"
  /** A partition leader change. */
  | "leader"
  | "isr"
  /** A node is fenced or unfenced. */
  | "fencing"
  /** The event loop or a disk stalled. */
  | "stall"
  | "disk"
  /** A client's group membership or assignment changes. */
  | "rebalance"
  /** A client fetches, writes or commits a record that a failed simulation is about. */
  | "record"
  /** A fault injected by a chaos run or the simulator. */
  | "fault"
  /** An invariant was violated. */
  | "violation";

export interface TimelineEvent {
  readonly atMs: number;
  /** Set for events that have a duration. */
  readonly endMs?: number;
  /** Null for events of the cluster or its clients. */
  readonly node: number | null;
  /** The name of a client process, which gets a lane of its own. `node` is then null. */
  readonly process?: string;
  readonly kind: TimelineKind;
  /** One line, worded like the node's log. */
  readonly text: string;
  /** The same as a complete sentence. Only a running node provides it. */
  readonly sentence?: string;
  /** Set if the entry stands for this many similar events. */
  readonly count?: number;
}

/** Throughput, latency, lag. */
export interface TimelineSeries {
  readonly name: string;
  /** Distinguishes several curves of one node in a chart, such as `p99`. Default: a single curve. */
  readonly curve?: string;
  readonly unit: "records/s" | "requests/s" | "bytes/s" | "ms" | "records";
  readonly node: number | null;
  readonly points: readonly (readonly [atMs: number, value: number])[];
}
