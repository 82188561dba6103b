import type { Cluster } from "../cluster.ts";
import type { ClusterUnderTest } from "../cluster-under-test.ts";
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

/** The context of a run on any cluster. */
export interface PortableContext extends Omit<RunContext, "cluster"> {
  readonly cluster: ClusterUnderTest;
  /** The names of the run's topics, groups and transactional ids start with this. */
  readonly prefix?: string;
}

/** A scenario that needs only the Kafka protocol, and so can also test a cluster that is already running. */
export interface PortableScenario extends Scenario {
  /** What the scenario does to the cluster, as a phrase that follows its name. The operator must agree to it. */
  readonly impact: string;
  /** The arguments that select the scenario, if they differ from its name. */
  readonly invocation?: string;
  /** What the scenario deliberately does to the data of other clients, as sentences of the plan. */
  readonly warning?: string;
  /** The commands that the scenario may run. */
  readonly commands: readonly NodeCommand[];
  /** What the scenario needs permissions for, besides its topics. Default: groups. */
  readonly uses?: readonly ("groups" | "transactional ids")[];
  run(context: PortableContext): Promise<RunResult>;
}

/** A command of the cluster file. */
export type NodeCommand = "kill" | "stop" | "start" | "pause" | "resume" | "disconnect" | "reconnect";

export function isPortable(scenario: Scenario): scenario is PortableScenario {
  return "impact" in scenario;
}

/** Explains why a scenario cannot test a running cluster. */
export function needsChronik(name: string): string {
  return (
    `${name} needs Chronik nodes that it starts itself, so it cannot test a running cluster; remove --cluster, or ` +
    "choose failover, cold, soak, transactions, or rolling without --from"
  );
}

/** Starts the nodes unless they are already running, as the first step of a run. */
export async function prepareCluster({ cluster, steps }: PortableContext, version = ""): Promise<void> {
  if (cluster.external) return steps.step(`use the running nodes ${cluster.nodeIds.join(", ")}`);
  steps.step(`start three nodes${version}: ${cluster.bootstrapServers.join(", ")}`);
  await cluster.start();
}
