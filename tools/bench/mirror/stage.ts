/** The clusters of a measurement: one Apache Kafka for the whole run, and an empty Chronik cluster for each turn. */
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Cluster as Nodes } from "../../../packages/chaos-cli/src/cluster.ts";
import type { Cluster } from "../../../packages/client/src/index.ts";
import { runClientCommand, startChronikCluster } from "../../servers/chronik.ts";
import { connect } from "../../servers/client.ts";
import type { KafkaCluster } from "../../servers/kafka-cluster.ts";

export const WAIT_MS_MAX = 300_000;

export interface Stage {
  /** Directory of Apache Kafka's jars. */
  readonly libs: string;
  readonly directory: string;
  readonly kafka: KafkaCluster;
  /** A client of {@link kafka}. */
  readonly source: Cluster;
  /** The factor for all amounts of records, partitions and time. */
  readonly scale: number;
  readonly signal: AbortSignal;
}

export interface Target extends AsyncDisposable {
  readonly nodes: Nodes;
  readonly client: Cluster;
  /** Runs a subcommand of `chronik mirror`, and returns its output. */
  mirror(command: string): Promise<string>;
}

/** Starts nodes that have Kafka as their source. Disposing of them also deletes their records, but not their logs. */
export async function startTarget({ directory: parent, kafka, signal }: Stage, nodeCount: number): Promise<Target> {
  const directory = mkdtempSync(join(parent, "chronik-"));
  const settings = [
    `chronik.mirror.bootstrap.servers=${kafka.bootstrapServers}`,
    `default.replication.factor=${Math.min(3, nodeCount)}`,
  ];
  const nodes = await startChronikCluster({ directory, nodeCount, settings: () => settings, signal });
  const client = connect(nodes.bootstrapServers);
  return {
    nodes,
    client,
    mirror: (command) => runClientCommand(nodes, `mirror ${command}`, signal),
    async [Symbol.asyncDispose]() {
      client.close();
      await nodes.killAll();
      for (const nodeId of nodes.nodeIds) rmSync(join(directory, `node-${nodeId}`), { recursive: true });
    },
  };
}

/** Formats a result with its target. */
export function formatVerdict(what: string, result: string, target: string, isMet: boolean): string {
  return `  ${what}: ${result} (target: ${target}; ${isMet ? "met" : "MISSED"})`;
}
