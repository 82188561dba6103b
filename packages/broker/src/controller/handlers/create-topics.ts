import { createTopics, errorCodes, type RequestOf, type ResponseInputOf, ZERO_UUID } from "@chronik/kafka-protocol";
import { SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { describeTopicConfigs, splitList } from "../../config/index.ts";
import type { CommandResult } from "../../metadata/index.ts";
import {
  builtInRetention,
  inheritsUncleanDefault,
  isCoordinatorTopic,
  METADATA_TOPIC,
  namedTwice,
  SCHEMAS_TOPIC,
  type TopicImage,
  validateTopicConfigs,
} from "../../metadata/index.ts";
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
import { checkBatchSize } from "./batch-size-rule.ts";
import { overMutationQuota } from "./mutation-quota.ts";
import { costOfPartitions, whyTooManyPartitions } from "./partition-limits.ts";
import type { CreationServices } from "./services.ts";
import { checkRemoteStorage } from "./tiering-rule.ts";

/** For requests with more topics, the response omits their details: 10,000 topics have 300,000 configurations. */
const DESCRIBED_MAX = 1000;

type TopicRequest = RequestOf<typeof createTopics>["topics"][number];
type TopicResponse = ElementOf<ResponseInputOf<typeof createTopics>["topics"]>;

/**
 * CreateTopics (key 19).
 *
 * Behavior: each topic is created by its own metadata log command, and the response is sent when this node has applied
 * them. -1 selects the node's defaults. All occurrences of a duplicate topic are rejected. `validateOnly` applies the
 * command to the current image and discards the result. Returns POLICY_VIOLATION if the topics have more than 100,000
 * partitions in total. A coordinator's topic can be created before its first use, with any number of partitions.
 *
 * Version notes: v5 returns each topic's size and configuration (KIP-525) for requests of up to 1,000 topics; v6 may
 * return THROTTLING_QUOTA_EXCEEDED (KIP-599); v7 returns the topic id.
 */
export function createTopicsHandler(services: CreationServices): Handler<typeof createTopics> {
  return handler(createTopics, (request, context, respond) => {
    const twice = namedTwice(request.topics.map(({ name }) => name));
    const { validateOnly } = request;
    const describes = request.topics.length <= DESCRIBED_MAX;
    const propose = proposerFor(services, request);
    const tooMany = whyTooManyPartitions(request.topics.map(({ numPartitions }) => numPartitions));
    const create = (topic: TopicRequest, done: (response: TopicResponse) => void) => {
      if (tooMany !== null) return done(rejected(topic.name, { error: errorCodes.POLICY_VIOLATION, message: tooMany }));
      createOne(services, topic, { context, validateOnly, propose, describes, twice: twice.has(topic.name) }, done);
    };
    mapThrottled(
      request.topics,
      services,
      create,
      // Wait for the replicas to open, because the client may produce immediately.
      (topics) => services.replicas.afterChanges(() => respond({ topics })),
      ({ numPartitions }) => costOfPartitions(numPartitions),
    );
  });
}

function createOne(
  services: Services,
  topic: TopicRequest,
  options: {
    context: RequestContext;
    validateOnly: boolean;
    propose: ProposeInTime;
    describes: boolean;
    twice: boolean;
  },
  done: (response: TopicResponse) => void,
): void {
  const { name } = topic;
  const problem = options.twice ? "the request names this topic more than once" : requestProblem(topic);
  if (problem !== null) return done(rejected(name, { error: errorCodes.INVALID_REQUEST, message: problem }));
  const invalid = configProblem(topic);
  if (invalid !== null) return done(rejected(name, { error: errorCodes.INVALID_CONFIG, message: invalid }));
  const assignments = manualAssignment(topic);
  if (assignments === undefined) {
    const message = "the assignment must list each partition exactly once, numbered from 0";
    return done(rejected(name, { error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message }));
  }
  const command = services.topics.command({
    name,
    partitionCount: topic.numPartitions,
    replicationFactor: topic.replicationFactor,
    assignments,
    configs: topic.configs.map(({ name: config, value }) => ({ name: config, value: value! })),
  });
  const partitions = assignments?.length ?? command.partitionCount;
  const unfit = services.ports.subjects === undefined ? null : unfitForRegistry(topic, partitions);
  if (unfit !== null) return done(rejected(name, unfit));
  const isValid = validateTopicConfigs(command.configs, services.image().featureLevel) === null;
  const configs = new Map(command.configs.map((each) => [each.name, each.value]));
  const untierable = isValid ? checkRemoteStorage(services, configs) : null;
  if (untierable !== null) return done(rejected(name, untierable));
  const oversized = checkBatchSize(services, "max.message.bytes", command.configs);
  if (oversized !== null) return done(rejected(name, oversized));
  const exceeded = overMutationQuota(services, options.context, command, partitions);
  if (exceeded !== null) return done(rejected(name, exceeded));
  if (options.validateOnly) {
    const { image: outcome, result } = dryRun(services, command);
    if (result.error !== errorCodes.NONE) return done(rejected(name, result));
    if (!options.describes) return done(undescribed(name, ZERO_UUID));
    return done(created(services, outcome.topics.get(command.topicId)!, ZERO_UUID));
  }
  options.propose(command, (result) => {
    if (result.error !== errorCodes.NONE) return done(rejected(name, result));
    const createdTopic = services.image().topics.get(command.topicId);
    // A topic that was deleted again before the response still counts as created.
    if (createdTopic === undefined || !options.describes) return done(undescribed(name, command.topicId));
    done(created(services, createdTopic, command.topicId));
  });
}

function unfitForRegistry({ name, configs }: TopicRequest, partitions: number): CommandResult | null {
  if (name !== SCHEMAS_TOPIC) return null;
  const use = `the schema registry stores its schemas in ${name}`;
  if (partitions > 1) return { error: errorCodes.INVALID_PARTITIONS, message: `${use}, which must have one partition` };
  if (!configs.some((config) => config.name === SCHEDULE_TARGET && config.value)) return null;
  return { error: errorCodes.INVALID_CONFIG, message: `${use}, which cannot be a schedule topic` };
}

/**
 * What a coordinator's topic can be created with. Others, such as `max.message.bytes` or `flush.messages`, would let a
 * client that may only create topics break the commits of every group, or have them acknowledged before fsync.
 */
const INTERNAL_TOPIC_CONFIGS =
  /^(cleanup\.policy|compression\.type|min\.insync\.replicas|(segment|retention)\.(bytes|ms))$/;

function configProblem({ name, configs }: TopicRequest): string | null {
  const unset = configs.find((config) => config.value === null);
  if (unset !== undefined) return `${unset.name} has no value`;
  if (!isCoordinatorTopic(name)) return null;
  const other = configs.find((config) => !INTERNAL_TOPIC_CONFIGS.test(config.name));
  if (other !== undefined) return `${name} is internal, and cannot be created with ${other.name}; omit that setting`;
  // Retention never applies to these topics, so without compaction they would grow without limit.
  const required = builtInRetention({ name, internal: true }).get("cleanup.policy");
  const policy = configs.find((config) => config.name === "cleanup.policy")?.value ?? null;
  if (policy === null || splitList(policy).join() === required) return null;
  return `${name} is internal, and its coordinator requires cleanup.policy=${required}; set that, or omit the setting`;
}

function requestProblem(topic: TopicRequest): string | null {
  if (topic.name === METADATA_TOPIC) return `the name ${METADATA_TOPIC} is reserved for the metadata log`;
  if (topic.assignments.length > 0 && (topic.numPartitions !== -1 || topic.replicationFactor !== -1)) {
    return "with an assignment, the number of partitions and the replication factor must both be -1";
  }
  return null;
}

/**
 * Returns the replicas by partition, null for automatic assignment, or undefined if the partition numbers are invalid.
 */
function manualAssignment(topic: TopicRequest): number[][] | null | undefined {
  if (topic.assignments.length === 0) return null;
  const replicas: number[][] = [];
  for (const { partitionIndex, brokerIds } of topic.assignments) {
    if (partitionIndex < 0 || partitionIndex >= topic.assignments.length || replicas[partitionIndex]) return undefined;
    replicas[partitionIndex] = brokerIds;
  }
  return replicas;
}

function rejected(name: string, result: CommandResult): TopicResponse {
  return { name, errorCode: result.error, errorMessage: result.message, configs: null };
}

/** Clients treat this like the response of a version without these details. */
function undescribed(name: string, topicId: string): TopicResponse {
  return { name, topicId, errorCode: errorCodes.NONE, errorMessage: null };
}

function created(services: Services, topic: TopicImage, topicId: string): TopicResponse {
  return {
    name: topic.name,
    topicId,
    errorCode: errorCodes.NONE,
    errorMessage: null,
    numPartitions: topic.partitions.length,
    replicationFactor: topic.partitions[0]?.replicas.length ?? -1,
    configs: describeTopicConfigs(
      topic.configs,
      services.config.options.nodeConfigs,
      services.config.dynamic,
      inheritsUncleanDefault(topic),
    ).map((config) => ({
      name: config.name,
      value: config.value,
      readOnly: config.readOnly,
      configSource: config.source,
      isSensitive: config.sensitive,
    })),
  };
}
