import { errorCodes, metadata, type RequestOf, type ResponseInputOf, ZERO_UUID } from "@chronik/kafka-protocol";
import {
  brokersOn,
  isCoordinatorTopic,
  METADATA_TOPIC,
  scheduleSource,
  type TopicImage,
  topicNamed,
  validateTopicName,
} from "../../metadata/index.ts";
import type { RequestContext } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import { byIdOrName, describeInChunks, type ElementOf, type Handler, handler, once } from "../../requests/index.ts";
import { CLUSTER_OPERATIONS, OPERATIONS_NOT_ASKED, TOPIC_OPERATIONS } from "../../security/index.ts";
import { describeReplicas, type ListenerView, viewOn } from "./describe-replicas.ts";

type Request = RequestOf<typeof metadata>;
type Response = ResponseInputOf<typeof metadata>;
type TopicResponse = ElementOf<Response["topics"]>;

const AUTO_CREATE_TIMEOUT_MS = 2000;
const LISTENER_NOT_FOUND_VERSION = 6;
const TOPIC_ID_VERSION = 12;

/**
 * Metadata (key 3).
 *
 * Behavior: responds from this node's metadata image, with the brokers' endpoints on the request's listener. A missing
 * topic is created if both the request and the node allow it and the client is within its mutation quota; the same
 * response then includes its leaders. A replica is offline if its node is fenced or lacks the listener, or its log has
 * failed. A partition whose leader lacks the listener gets LISTENER_NOT_FOUND.
 *
 * Version notes: an empty topic list selects all topics in v0 and none from v1 on, where null selects all. Topic ids
 * are supported from v12 on; before that, a topic without a name is INVALID_REQUEST. Before v4 a request cannot forbid
 * creation. Before v6, LEADER_NOT_AVAILABLE replaces LISTENER_NOT_FOUND.
 */
export function metadataHandler(services: Services): Handler<typeof metadata> {
  return handler(metadata, (received, context, respond) => {
    const request = { ...received, topics: received.topics?.map(byIdOrName) ?? null };
    const { partitionCountDefault } = services.options;
    const missing = topicsToCreate(services, request).filter(
      () => context.quota?.takeMutations(partitionCountDefault) !== false,
    );
    if (missing.length === 0) return sendMetadata(services, request, context, respond);
    let open = missing.length;
    for (const name of missing) {
      services.topics.autoCreate(name, AUTO_CREATE_TIMEOUT_MS, () => {
        if (--open === 0) sendMetadata(services, request, context, respond);
      });
    }
  });
}

function topicsToCreate(services: Services, request: Request): string[] {
  if (!services.options.autoCreateTopics || !request.allowAutoTopicCreation || request.topics === null) return [];
  const image = services.image();
  const names = new Set(request.topics.flatMap(({ name }) => name ?? []));
  const missing = new Set([...names].filter((name) => !image.topicIdByName.has(name) && mayBeCreated(name)));
  if (missing.size === 0) return [];
  // An ordinary topic in the place of a schedule topic would accept jobs and never deliver them.
  for (const { configs } of image.topics.values()) {
    const source = scheduleSource(configs);
    if (source !== undefined) missing.delete(source);
  }
  return [...missing];
}

function mayBeCreated(name: string): boolean {
  return name !== METADATA_TOPIC && validateTopicName(name) === null;
}

function sendMetadata(
  services: Services,
  request: Request,
  context: RequestContext,
  respond: (response: Response) => void,
): void {
  const image = services.image();
  const knowsListenerNotFound = context.apiVersion >= LISTENER_NOT_FOUND_VERSION;
  const view = viewOn(image, context.listener, { knowsListenerNotFound });
  const everything = request.topics === null || (context.apiVersion === 0 && request.topics.length === 0);
  const respondWith = (topics: readonly TopicResponse[]) =>
    respond({
      brokers: brokersOn(image, context.listener, { fenced: false }),
      clusterId: services.options.clusterId,
      controllerId: services.controllerId(),
      topics,
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? CLUSTER_OPERATIONS
        : OPERATIONS_NOT_ASKED,
      mayBeOutdated: request.includeFreshness && services.mayBeOutdated(),
    });
  if (everything) {
    describeInChunks([...image.topics.values()], services, (topic) => describeTopic(view, topic, request), respondWith);
  } else {
    const find = context.apiVersion < TOPIC_ID_VERSION ? findNamedTopic : findTopic;
    // Kafka also removes duplicates.
    const topics = once(request.topics!, ({ name, topicId }) => name ?? `/${topicId}`);
    describeInChunks(topics, services, (wanted) => find(view, wanted, request), respondWith);
  }
}

type WantedTopic = ElementOf<Request["topics"]>;

/** For versions whose responses require a name. */
function findNamedTopic(view: ListenerView, wanted: WantedTopic, request: Request): TopicResponse {
  if (wanted.name !== null) return findTopic(view, wanted, request);
  return missingTopic({ topicId: wanted.topicId, name: "" }, errorCodes.INVALID_REQUEST);
}

function findTopic(view: ListenerView, wanted: WantedTopic, request: Request): TopicResponse {
  const { name } = wanted;
  const { image } = view;
  if (name === null) {
    const topic = image.topics.get(wanted.topicId);
    if (topic !== undefined) return describeTopic(view, topic, request);
    return missingTopic(
      wanted,
      wanted.topicId === ZERO_UUID ? errorCodes.INVALID_REQUEST : errorCodes.UNKNOWN_TOPIC_ID,
    );
  }
  const topic = topicNamed(image, name);
  if (topic !== undefined) return describeTopic(view, topic, request);
  return missingTopic(
    { topicId: ZERO_UUID, name },
    validateTopicName(name) === null ? errorCodes.UNKNOWN_TOPIC_OR_PARTITION : errorCodes.INVALID_TOPIC_EXCEPTION,
  );
}

function missingTopic(wanted: { topicId: string; name: string | null }, errorCode: number): TopicResponse {
  return { errorCode, name: wanted.name, topicId: wanted.topicId, isInternal: false, partitions: [] };
}

function describeTopic(view: ListenerView, topic: TopicImage, request: Request): TopicResponse {
  return {
    errorCode: errorCodes.NONE,
    name: topic.name,
    topicId: topic.topicId,
    isInternal: isCoordinatorTopic(topic.name),
    partitions: topic.partitions.map((partition) => describeReplicas(view, partition)),
    topicAuthorizedOperations: request.includeTopicAuthorizedOperations ? TOPIC_OPERATIONS : OPERATIONS_NOT_ASKED,
  };
}
