import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";

/** Any cluster, and the clients that the command line names. */
export interface Target {
  /** The brokers' addresses, separated by commas. */
  readonly bootstrap: string;
  readonly python: string;
  /** Directory of Apache Kafka's jars. */
  readonly libs: string | undefined;
  /** A project in which Node.js clients are installed. */
  readonly project: string | undefined;
  readonly signal: AbortSignal;
}

/** A cluster of three nodes that this program has started, so that a check can kill them. */
export interface LocalTarget extends Target {
  readonly cluster: Cluster;
  /** Holds the nodes' data, and any files of the checks. */
  readonly directory: string;
}
