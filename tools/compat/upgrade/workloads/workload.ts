import type { Cluster } from "../../../../packages/client/src/index.ts";
import type { Build } from "../builds.ts";
import type { Feature } from "../releases.ts";

/** How clients reach a cluster. */
export interface Target {
  readonly client: Cluster;
  readonly brokers: readonly string[];
  /** The URL of each node's schema registry. */
  readonly registries: readonly string[];
  /** Ends the waits for this cluster if the run is interrupted. */
  readonly signal: AbortSignal;
  /** Whether the cluster was started from a backup. */
  readonly isRestored?: boolean;
  /** Whether the cluster was killed after the last write. */
  readonly wasKilled?: boolean;
}

export interface Context extends Target {
  /** The release under test. Its client libraries stay in use after the nodes are upgraded. */
  readonly release: Build;
  /** Logs an error from which a client recovers, such as a lost connection. */
  readonly log: (error: Error) => void;
}

/** A client that stores one kind of state, and remembers what the cluster has acknowledged. */
export interface Workload {
  readonly name: string;
  readonly needs?: Feature;
  start(context: Context): Promise<RunningWorkload>;
}

export interface RunningWorkload {
  /** Stores a little more. It must succeed even while a node restarts. `round` counts the calls from 0. */
  write?(round: number): Promise<void>;
  /** Throws unless the target returns all that was acknowledged. It only reads, so the target may be a restored copy. */
  check(target: Target): Promise<void>;
  /** Checks the state that can only be observed by consuming it. */
  finish?(): Promise<void>;
  close?(): Promise<void>;
}
