import type { Cluster } from "../cluster.ts";
import type { KafkaClient } from "../kafka-client.ts";
import type { RunResult, Steps } from "../report.ts";

/** The cluster, client and helpers of one run. */
export interface RunContext {
  readonly cluster: Cluster;
  readonly client: KafkaClient;
  readonly steps: Steps;
  /** A unique name for this run, used in its topic and records. */
  readonly run: string;
  readonly signal: AbortSignal;
}

/** A chaos test of a cluster. */
export interface Scenario {
  readonly name: string;
  readonly stepCount: number;
  /** Default 3. */
  readonly nodeCount?: number;
  /** Extra node settings, each as name=value. */
  readonly overrides?: readonly string[];
  /** Approximate disk space for a run. Set it if a run needs gigabytes. */
  readonly diskBytes?: number;
  /** Time limit of a run, needed because KafkaJS may wait forever. Default 5. */
  readonly minutesMax?: number;
  /** A description of what `RunResult.tookMs` measures. */
  readonly measure: string;
  /** Runs the scenario on a cluster that is not started yet. @throws Error if it cannot be completed. */
  run(context: RunContext): Promise<RunResult>;
}
