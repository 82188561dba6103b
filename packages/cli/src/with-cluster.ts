import { Cluster, type CommandConfig, PLAINTEXT, readCommandConfig } from "@chronik/client";
import type { Address } from "@chronik/common";
import { note } from "./note.ts";
import type { JsonFlag } from "./output.ts";

export interface ClusterFlags {
  /** Overrides bootstrap.servers in the properties file. */
  readonly bootstrapServer?: readonly Address[];
  /** Path of a Kafka client properties file. An empty string, as from an empty environment variable, means none. */
  readonly commandConfig?: string;
}

/** The flags that every command that prints results accepts. */
export type CommandFlags = ClusterFlags & JsonFlag;

const SERVERS_DEFAULT: readonly Address[] = [{ host: "localhost", port: 9092 }];
const NOTHING: CommandConfig = { settings: PLAINTEXT, servers: null, warnings: [] };

/**
 * Runs `work` against a cluster and closes the connections. Fails immediately if no broker is reachable at the start.
 */
export async function withCluster<Result>(
  flags: ClusterFlags,
  work: (cluster: Cluster) => Promise<Result>,
): Promise<Result> {
  const cluster = await findCluster(flags);
  try {
    await cluster.describe([]);
    return await work(cluster);
  } finally {
    cluster.close();
  }
}

/** Creates a client from the flags, without connecting. */
export async function findCluster({ bootstrapServer, commandConfig }: ClusterFlags): Promise<Cluster> {
  const config = commandConfig ? await readCommandConfig(commandConfig) : NOTHING;
  for (const warning of config.warnings) note(warning);
  return new Cluster(bootstrapServer ?? config.servers ?? SERVERS_DEFAULT, config.settings);
}
