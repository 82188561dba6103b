/** Connects to the second cluster of a comparison, which shares no setting with the first. */
import { adviceForFile, Cluster, parseBootstrapServers } from "@chronik/client";
import { formatAddress, UsageError } from "@chronik/common";
import { type Connection, readClientConfig } from "../with-cluster.ts";

const FILE = "the --other-command-config file";

/** The usual remedies would put the other cluster's credentials into the options of the first. */
const ADVICE = adviceForFile(FILE, "check the address");

/** The variables hold the first cluster's credentials. */
const NO_VARIABLES: NodeJS.ProcessEnv = {};

/**
 * Creates the client without connecting.
 *
 * @throws UsageError
 */
export async function readOtherConnection(
  addresses: string,
  commandConfig: string | undefined,
  first: Connection,
): Promise<Connection> {
  const servers = parseBootstrapServers(addresses);
  if (!servers.ok) throw invalidSettings(servers.problem);
  // If the first address is a forgotten default, connecting to it would send its credentials to the other cluster.
  const shared = servers.value.map(formatAddress).find((each) => first.servers.map(formatAddress).includes(each));
  if (shared !== undefined) {
    throw new UsageError(`${shared} is given for both clusters; name the first cluster with --bootstrap-server`);
  }
  const flags = { bootstrapServer: servers.value, commandConfig: commandConfig ?? "" };
  const config = await readClientConfig(flags, NO_VARIABLES).catch((error: unknown) => {
    throw error instanceof UsageError ? invalidSettings(error.message) : error;
  });
  return { ...config, cluster: new Cluster(config.servers, { ...config.settings, advice: ADVICE }) };
}

function invalidSettings(problem: string): UsageError {
  // The SASL options and variables that some problems suggest apply to the first cluster.
  const own = problem.replace(/(set|use) --sasl-username.*/, `set sasl.jaas.config in ${FILE}`);
  return new UsageError(`the other cluster: ${own}`);
}
