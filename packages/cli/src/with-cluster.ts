import { Cluster, readCommandConfig } from "@chronik/client";
import type { Address } from "@chronik/common";
import { type ClusterFlags, withVariables } from "./connection-options.ts";
import { note } from "./note.ts";
import type { JsonFlag } from "./output.ts";

export type { ClusterFlags };

/** The flags that every command that prints results accepts. */
export type CommandFlags = ClusterFlags & JsonFlag;

const SERVERS_DEFAULT: readonly Address[] = [{ host: "localhost", port: 9092 }];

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

/** Creates a client from the flags, the environment and the properties file, in that order, without connecting. */
export async function findCluster(flags: ClusterFlags): Promise<Cluster> {
  const { commandConfig, ...overrides } = withVariables(flags, process.env);
  const { servers, settings, warnings } = await readCommandConfig(commandConfig || null, overrides);
  for (const warning of warnings) note(warning);
  return new Cluster(servers ?? SERVERS_DEFAULT, settings);
}
