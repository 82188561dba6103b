import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { type May, operationsIn } from "../access/acl.ts";
import { type Cluster, withRetries } from "../cluster.ts";

/**
 * Returns what the client may do with each of the topics, by name.
 *
 * @throws ClientError
 */
export async function readTopicOperations(cluster: Cluster, names: readonly string[]): Promise<Map<string, May>> {
  const topics = names.map((name) => ({ name }));
  const body = { topics, allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true };
  const response = await cluster.request("any", metadata, body);
  return new Map(
    response.topics.map(({ name, errorCode, topicAuthorizedOperations }): [string, May] => {
      if (errorCode === errorCodes.NONE) return [name!, operationsIn(topicAuthorizedOperations)];
      return [name!, () => errorCode !== errorCodes.TOPIC_AUTHORIZATION_FAILED];
    }),
  );
}

/**
 * Returns the first of the topics on which the client lacks a permission, or null. For an action of several steps,
 * which a denial would leave half done.
 *
 * @throws ClientError
 */
export async function findDeniedTopic(
  cluster: Cluster,
  names: readonly string[],
  operation: "READ" | "WRITE",
): Promise<string | null> {
  const operations = await withRetries(() => readTopicOperations(cluster, names));
  return operations.entries().find(([, may]) => !may(operation))?.[0] ?? null;
}
