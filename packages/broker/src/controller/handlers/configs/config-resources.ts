import { errorCodes } from "@chronik/kafka-protocol";
import { CONFIG_RESOURCE } from "../../../config/index.ts";
import type { AlterTopicConfigs, CommandResult } from "../../../metadata/index.ts";
import {
  inheritedRetention,
  isTiered,
  keepsOwnRecords,
  mirroredConfigNames,
  mirrorViolation,
  namedTwice,
  REMOTE_STORAGE,
  topicNamed,
  validateTopicName,
} from "../../../metadata/index.ts";
import type { Services } from "../../../requests/index.ts";
import { dryRun, mapThrottled, type ProposeInTime, proposerFor } from "../../../requests/index.ts";
import { checkBatchSize } from "../batch-size-rule.ts";
import { checkRemoteStorage } from "../tiering-rule.ts";
import { alterClientMetrics } from "./alter-client-metrics.ts";
import { alterGroup } from "./alter-group.ts";
import { alterNode, replacesDefaults } from "./alter-node.ts";
import { alterLoggers } from "./broker-logger.ts";
import type { ResourceChanges } from "./resource-changes.ts";

const SYNC_RETRY_MS = 1000;

export const EMPTY_GROUP_ID = "the group id is empty; the defaults of groups are the node settings group.*";
export const EMPTY_SUBSCRIPTION = "the name of the client metrics subscription is empty";

/** These requests carry no timeout, so use Kafka's default `request.timeout.ms`. */
const TIMEOUT_MS = 30_000;

interface ResourceResult {
  readonly errorCode: number;
  readonly errorMessage: string | null;
  readonly resourceType: number;
  readonly resourceName: string;
}

/** Alters each resource independently and returns the results in order. */
export function alterResources(
  services: Services,
  { resources, validateOnly }: { readonly resources: readonly ResourceChanges[]; readonly validateOnly: boolean },
  done: (results: readonly ResourceResult[]) => void,
): void {
  const twice = namedTwice(resources.map(idOf));
  const propose = proposerFor(services, { timeoutMs: TIMEOUT_MS });
  const alter = (resource: ResourceChanges, onResult: (onResult: ResourceResult) => void) => {
    const { resourceType, resourceName } = resource;
    const respond = ({ error, message }: CommandResult) =>
      onResult({ errorCode: error, errorMessage: message, resourceType, resourceName });
    const problem = requestProblem(resource, twice);
    if (problem !== null) return respond({ error: errorCodes.INVALID_REQUEST, message: problem });
    const options = { validateOnly, propose };
    if (resourceType === CONFIG_RESOURCE.broker) alterNode(services, resource, options, respond);
    else if (resourceType === CONFIG_RESOURCE.brokerLogger) respond(alterLoggers(services, resource, validateOnly));
    else if (resourceType === CONFIG_RESOURCE.group) alterGroup(services, resource, options, respond);
    else if (resourceType === CONFIG_RESOURCE.clientMetrics) alterClientMetrics(services, resource, options, respond);
    else alterTopic(services, resource, options, respond);
  };
  const alterAll = () => mapThrottled(resources, services, alter, done);
  // The defaults that a replacement deletes are taken from this node's metadata.
  if (!resources.some(replacesDefaults)) return alterAll();
  whenCurrent(services, TIMEOUT_MS / SYNC_RETRY_MS, (isCurrent) => {
    if (isCurrent) return alterAll();
    const failure = { errorCode: errorCodes.REQUEST_TIMED_OUT, errorMessage: "the cluster has no controller" };
    done(resources.map(({ resourceType, resourceName }) => ({ ...failure, resourceType, resourceName })));
  });
}

function whenCurrent(services: Services, attempts: number, done: (isCurrent: boolean) => void): void {
  services.syncMetadata((isCurrent) => {
    if (isCurrent || attempts <= 1) done(isCurrent);
    else services.ports.timers.set(SYNC_RETRY_MS, () => whenCurrent(services, attempts - 1, done));
  });
}

function idOf({ resourceType, resourceName }: ResourceChanges): string {
  return `${resourceType} ${resourceName}`;
}

/** Returns why Kafka would reject the resource as an invalid request, or null. */
function requestProblem(resource: ResourceChanges, namedAgain: ReadonlySet<string>): string | null {
  const { resourceType, resourceName, changes } = resource;
  if (namedAgain.has(idOf(resource))) return "the request names this resource more than once";
  const [twice] = namedTwice(changes.map(({ name }) => name));
  if (twice !== undefined) return `the request names ${twice} more than once`;
  const unset = changes.find(({ operation, value }) => operation !== "delete" && value === null);
  if (unset !== undefined) return `${unset.name} has no value`;
  if (resourceType === CONFIG_RESOURCE.broker || resourceType === CONFIG_RESOURCE.brokerLogger) return null;
  if (resourceType === CONFIG_RESOURCE.group) return resourceName === "" ? EMPTY_GROUP_ID : null;
  if (resourceType === CONFIG_RESOURCE.clientMetrics) return resourceName === "" ? EMPTY_SUBSCRIPTION : null;
  if (resourceType !== CONFIG_RESOURCE.topic) return `resources of type ${resourceType} have no configuration`;
  return resourceName === ""
    ? "the topic name is empty; set topic defaults with --entity-type brokers --entity-default"
    : null;
}

/** Kafka's error for a configuration request that names no existing topic. */
export function missingTopic(name: string): CommandResult {
  const invalid = validateTopicName(name);
  if (invalid !== null) return { error: errorCodes.INVALID_TOPIC_EXCEPTION, message: invalid };
  return { error: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, message: `topic ${name} does not exist` };
}

function alterTopic(
  services: Services,
  { resourceName, changes, replace }: ResourceChanges,
  { validateOnly, propose }: { readonly validateOnly: boolean; readonly propose: ProposeInTime },
  done: (result: CommandResult) => void,
): void {
  const image = services.image();
  const topic = topicNamed(image, resourceName);
  const unknown = missingTopic(resourceName);
  if (topic === undefined) return done(unknown);
  const inherited = inheritedRetention(services.config.topicDefaults);
  const command: AlterTopicConfigs = {
    kind: "alterTopicConfigs",
    topicId: topic.topicId,
    replace,
    changes: changes.map(({ name, operation, value }) => ({ name, operation, value: value ?? "" })),
    inherited,
  };
  if (topic.mirror !== undefined) {
    const after = dryRun(services, command).image.topics.get(topic.topicId)!.configs;
    const copied = mirroredConfigNames(keepsOwnRecords(topic));
    if (copied.some((name) => after.get(name) !== topic.configs.get(name))) return done(mirrorViolation(topic.name));
  }
  const set = command.changes.filter(({ operation }) => operation !== "delete");
  const oversized = checkBatchSize(services, "max.message.bytes", set, topic.configs);
  if (oversized !== null) return done(oversized);
  if (isTiered(topic.configs) || changes.some(({ name }) => name === REMOTE_STORAGE)) {
    const { image: outcome, result } = dryRun(services, command);
    const untierable = checkRemoteStorage(
      services,
      outcome.topics.get(topic.topicId)!.configs,
      isTiered(topic.configs),
    );
    if (result.error === errorCodes.NONE && untierable !== null) return done(untierable);
  }
  if (validateOnly) return done(dryRun(services, command).result);
  // An unknown id means that the topic was deleted concurrently.
  propose(command, (result) => done(result.error === errorCodes.UNKNOWN_TOPIC_ID ? unknown : result));
}
