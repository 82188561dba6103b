import { ClientError, type Cluster, within } from "@chronik/client";
import { errorCodes, type MetadataResponse, metadata } from "@chronik/kafka-protocol";
import { RequestError } from "../api-request.ts";
import { isTopicId } from "../topic-id.ts";

/** How long a live node may take to respond. */
const TIMEOUT_MS = 3000;

/**
 * Checks that names still belong to the topics that the viewer has seen. Kafka's requests identify a topic by its name.
 * All nodes are asked, because one that was paused does not know yet that its metadata is outdated.
 *
 * Kafka has no conditional changes, so a topic that is recreated between this check and the action goes unnoticed.
 *
 * @param seen Pairs of a name and an id, which has either of the forms that the API returns.
 * @throws RequestError if a topic was deleted and created again, or if too few nodes can rule that out.
 */
export async function requireTopicIds(cluster: Cluster, seen: Iterable<readonly [string, string]>): Promise<void> {
  const expected = new Map<string, Set<string>>();
  for (const [name, id] of seen) expected.getOrInsertComputed(name, () => new Set()).add(id);
  if (expected.size === 0) return;
  const nodes = await cluster.brokers();
  const responses = await Promise.all(nodes.map((node) => describeOn(cluster, node, [...expected.keys()])));
  const current = responses.filter((response) => response !== null).filter(({ mayBeOutdated }) => !mayBeOutdated);
  for (const { name, errorCode, topicId } of current.flatMap(({ topics }) => topics)) {
    if (errorCode !== errorCodes.NONE || [...expected.get(name!)!].every((id) => isTopicId(id, topicId))) continue;
    throw new RequestError(409, `topic ${name} was deleted and created again; check the new topic first`);
  }
  if (current.length * 2 > nodes.length) return;
  throw new RequestError(503, "nothing was changed, because too few nodes have current metadata; see the Cluster view");
}

/** Returns null if the node does not respond. */
async function describeOn(cluster: Cluster, node: number, names: readonly string[]): Promise<MetadataResponse | null> {
  const body = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false, includeFreshness: true };
  try {
    return await within(TIMEOUT_MS, cluster.request(node, metadata, body));
  } catch (error) {
    if (error instanceof ClientError && error.code !== "REFUSED") return null;
    throw error;
  }
}
