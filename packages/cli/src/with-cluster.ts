import { Cluster, type CommandConfig, readCommandConfig } from "@chronik/client";
import type { Address } from "@chronik/common";
import { type ClusterFlags, withVariables } from "./connection-options.ts";
import { note } from "./note.ts";
import type { JsonFlag } from "./output.ts";

export type { ClusterFlags };

/** The flags that every command that prints results accepts. */
export type CommandFlags = ClusterFlags & JsonFlag;

/** A client, and the settings from which it was created. */
export interface Connection extends Pick<CommandConfig, "settings" | "properties"> {
  readonly cluster: Cluster;
  readonly servers: readonly Address[];
}

const SERVERS_DEFAULT: readonly Address[] = [{ host: "localhost", port: 9092 }];

/**
 * Runs `work` against a cluster and closes the connections. Fails immediately if no broker is reachable at the start.
 */
export async function withCluster<Result>(
  flags: ClusterFlags,
  work: (cluster: Cluster, connection: Connection) => Promise<Result>,
): Promise<Result> {
  const connection = await readConnection(flags);
  const { cluster } = connection;
  try {
    await cluster.describe([]);
    return await work(cluster, connection);
  } finally {
    cluster.close();
  }
}

/** Creates a client from the flags, the environment and the properties file, in that order, without connecting. */
export async function readConnection(flags: ClusterFlags): Promise<Connection> {
  const { commandConfig, ...overrides } = withVariables(flags, process.env);
  const { warnings, ...config } = await readCommandConfig(commandConfig || null, overrides);
  for (const warning of warnings) note(warning);
  const servers = config.servers ?? SERVERS_DEFAULT;
  return { ...config, servers, cluster: new Cluster(servers, config.settings) };
}
