import { createPartitions, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { isInternalTopic, namedTwice, topicNamed } from "../../metadata/index.ts";
import type { RequestContext } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import {
  dryRun,
  type ElementOf,
  type Handler,
  handler,
  mapThrottled,
  type ProposeInTime,
  proposerFor,
} from "../../requests/index.ts";
import { overMutationQuota } from "./mutation-quota.ts";
import { costOfPartitions, whyTooManyPartitions } from "./partition-limits.ts";
import type { CreationServices } from "./services.ts";

type TopicRequest = RequestOf<typeof createPartitions>["topics"][number];
type TopicResponse = ElementOf<ResponseInputOf<typeof createPartitions>["results"]>;

/**
 * CreatePartitions (key 37).
 *
 * Behavior: each topic is expanded by its own metadata log command, and the response is sent when this node has applied
 * them. `count` is the new total and can only grow. Duplicate topics are rejected, as are protected topics.
 * `validateOnly` applies the command to the current image and discards the result. Returns POLICY_VIOLATION if the
 * topics would have more than 100,000 partitions in total.
 *
 * Version notes: v2 is flexible; v3 may return THROTTLING_QUOTA_EXCEEDED (KIP-599).
 */
export function createPartitionsHandler(services: CreationServices): Handler<typeof createPartitions> {
  return handler(createPartitions, (request, context, respond) => {
    const twice = namedTwice(request.topics.map(({ name }) => name));
    const { validateOnly } = request;
    const propose = proposerFor(services, request);
    const tooMany = whyTooManyPartitions(request.topics.map(({ count }) => count));
    const grow = (topic: TopicRequest, done: (response: TopicResponse) => void) => {
      const { name } = topic;
      if (tooMany !== null) return done({ name, errorCode: errorCodes.POLICY_VIOLATION, errorMessage: tooMany });
      growOne(services, topic, { context, validateOnly, propose, twice: twice.has(name) }, (errorCode, errorMessage) =>
        done({ name, errorCode, errorMessage }),
      );
    };
    mapThrottled(
      request.topics,
      services,
      grow,
      (results) => services.replicas.afterChanges(() => respond({ results })),
      ({ count }) => costOfPartitions(count),
    );
  });
}

function growOne(
  services: Services,
  { name, count, assignments }: TopicRequest,
  options: { context: RequestContext; validateOnly: boolean; propose: ProposeInTime; twice: boolean },
  done: (errorCode: number, errorMessage: string | null) => void,
): void {
  if (options.twice) return done(errorCodes.INVALID_REQUEST, "the request names this topic more than once");
  const image = services.image();
  const topic = topicNamed(image, name);
  if (topic === undefined && isInternalTopic({ name })) return done(errorCodes.INVALID_REQUEST, `${name} is internal`);
  if (topic === undefined) return done(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, `topic ${name} does not exist`);
  const command = services.topics.growth({
    topicId: topic.topicId,
    partitionCount: count,
    assignments: assignments?.map(({ brokerIds }) => brokerIds) ?? null,
  });
  const exceeded = overMutationQuota(services, options.context, command, count - topic.partitions.length);
  if (exceeded !== null) return done(exceeded.error, exceeded.message);
  if (options.validateOnly) {
    const { result } = dryRun(services, command);
    return done(result.error, result.message);
  }
  options.propose(command, ({ error, message }) => {
    // The topic was deleted concurrently.
    const isDeleted = error === errorCodes.UNKNOWN_TOPIC_ID;
    done(isDeleted ? errorCodes.UNKNOWN_TOPIC_OR_PARTITION : error, message);
  });
}
