import { describeConfigs } from "@chronik/kafka-protocol";
import type { Cluster } from "../cluster.ts";

const TOPIC = 2;
const MIN_IN_SYNC = "min.insync.replicas";
/** Topics per request. A broker handles a request synchronously, so a larger one would block it. */
const TOPICS_AT_ONCE = 200;

/**
 * Reads min.insync.replicas by topic. Omits deleted topics and those whose configuration the client may not describe.
 */
export async function readMinInSync(
  cluster: Cluster,
  topics: readonly string[],
): Promise<readonly (readonly [topic: string, replicas: number])[]> {
  const found: (readonly [string, number])[] = [];
  for (let at = 0; at < topics.length; at += TOPICS_AT_ONCE) {
    const resources = topics.slice(at, at + TOPICS_AT_ONCE).map((resourceName) => {
      return { resourceType: TOPIC, resourceName, configurationKeys: [MIN_IN_SYNC] };
    });
    const { results } = await cluster.request("any", describeConfigs, { resources, includeSynonyms: false });
    for (const { resourceName, configs } of results) {
      const replicas = Number(configs[0]?.value);
      if (replicas > 0) found.push([resourceName, replicas]);
    }
  }
  return found;
}
