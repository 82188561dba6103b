import { Cluster, type CommandConfig, readCommandConfig } from "@chronik/client";
import type { Address } from "@chronik/common";
import { AdminCluster } from "./admin-cluster.ts";
import { type ClusterFlags, withVariables } from "./connection-options.ts";
import { deadlineMsOf, underDeadline } from "./deadline.ts";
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
 * Runs an administrative command under one deadline, with the retries of {@link AdminCluster}, and closes the
 * connections. Fails immediately if no broker is reachable at the start.
 */
export async function withAdminCluster<Result>(
  flags: ClusterFlags,
  work: (cluster: Cluster) => Promise<Result>,
): Promise<Result> {
  const config = await readClientConfig(flags, process.env);
  const ended = new AbortController();
  const cluster = new AdminCluster(config.servers, { ...config.settings, signal: ended.signal });
  const connectAndWork = async () => {
    await cluster.connectionTo("any");
    return work(cluster);
  };
  try {
    return await underDeadline(deadlineMsOf(config), connectAndWork, () => cluster.explainTimeout());
  } finally {
    ended.abort();
    finish(cluster);
  }
}

/**
 * Runs a command without a deadline, because it runs until it is stopped or its duration depends on the data, and
 * closes the connections. Fails immediately if no broker is reachable at the start.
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
    finish(cluster);
  }
}

function finish(cluster: Cluster): void {
  if (cluster.mayBeOutdated)
    note("this may be outdated, because no reachable node knows a controller; run chronik status");
  cluster.close();
}

/** Creates a client from the flags, the environment and the properties file, in that order, without connecting. */
export async function readConnection(flags: ClusterFlags): Promise<Connection> {
  const config = await readClientConfig(flags, process.env);
  return { ...config, cluster: new Cluster(config.servers, config.settings) };
}

export async function readClientConfig(
  flags: ClusterFlags,
  environment: NodeJS.ProcessEnv,
): Promise<Omit<Connection, "cluster">> {
  const { commandConfig, ...overrides } = withVariables(flags, environment);
  const { warnings, ...config } = await readCommandConfig(commandConfig || null, overrides);
  for (const warning of warnings) note(warning);
  return { ...config, servers: config.servers ?? SERVERS_DEFAULT };
}
