import type { NodeId } from "@chronik/raft-core";

/** Samples produce requests to trace the duration of each step. */
export interface ProduceTracer {
  /** Whether to trace the request that just arrived. Called for every request, so it must be cheap. */
  wants(): boolean;
  /** Called later, once per traced request. */
  traced(trace: ProduceTrace): void;
}

/** A completed produce request. All times come from `Clock.monotonicMs`. */
export interface ProduceTrace {
  readonly clientId: string | null;
  readonly acks: number;
  readonly beganMs: number;
  readonly answeredMs: number;
  /** The appended batches; only the first ones if there are many. */
  readonly batches: readonly TracedBatch[];
}

/** One batch of a traced Produce request, with the times at which it was appended, durable and replicated. */
export interface TracedBatch {
  readonly topic: string;
  readonly partition: number;
  readonly recordCount: number;
  readonly sizeBytes: number;
  readonly appendedMs: number;
  /** When the batch was synced locally; null if that was not required or took too long. */
  readonly durableMs: number | null;
  /** The same for all in-sync replicas. */
  readonly replicatedMs: number | null;
}

/** A structured logger, with one line per event. */
export interface Logger {
  /** Logs details for debugging. */
  debug(message: string, fields?: LogFields): void;
  /** Logs a normal event. */
  info(message: string, fields?: LogFields): void;
  /** Logs a problem after which the node continues. */
  warn(message: string, fields?: LogFields): void;
  /** Logs a failure. */
  error(message: string, fields?: LogFields): void;
}

/** The severity of a log message. */
export type LogLevel = "debug" | "info" | "warn" | "error";

/** Access to the minimum level of the messages that a {@link Logger} writes. */
export interface LogLevelControl {
  /** Returns the current level. */
  get(): LogLevel;
  /** Changes the level for all later messages. */
  set(level: LogLevel): void;
}

/** The structured fields of a log message, by name. */
export type LogFields = Readonly<Record<string, unknown>>;

/** An event in the cluster or on one of its nodes. Most events are also logged, with the same message. */
export interface ClusterEvent {
  readonly kind: "process" | "election" | "leader" | "isr" | "fencing" | "disk";
  /** The node concerned; null for the whole cluster. */
  readonly node: NodeId | null;
  /** `begins` starts a state that lasts until an event of the same kind and node `ends` it. Default: instantaneous. */
  readonly phase?: "begins" | "ends";
  readonly message: string;
  /** Must not be called after the listener has returned. */
  readonly fields: () => LogFields;
}

/**
 * Receives cluster events, for a timeline. There can be tens of thousands at once. Must not throw or call into the
 * node.
 */
export type ClusterEventListener = (event: ClusterEvent) => void;
