import { addTopics, Cluster } from "../../packages/client/src/index.ts";

/** Returns Chronik's own client for plaintext listeners without authentication, each given as `host:port`. */
export function connect(servers: readonly string[]): Cluster {
  return new Cluster(servers.map((server) => ({ host: server.split(":")[0]!, port: Number(server.split(":")[1]) })));
}

/** Resolves when the topic's partitions have leaders. */
export async function addTopic(
  cluster: Cluster,
  name: string,
  partitions: number,
  settings: Readonly<Record<string, string>> = {},
): Promise<void> {
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  const [result] = await addTopics(cluster, [{ name, partitions, configs }]);
  if (result!.error !== null) throw result!.error;
}
