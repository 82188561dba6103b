import { setTimeout as sleep } from "node:timers/promises";
import type { Logger } from "@chronik/broker";
import { ServerError } from "@chronik/common";
import {
  type AnyApi,
  createTopics,
  errorCodes,
  errorInfo,
  metadata,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { sendLocalRequest } from "../../embedded/controls/local-request.ts";
import type { Broker } from "../../node/broker.ts";
import type { TopicAtStart } from "./topics-at-start.ts";

/**
 * Sends a request to the local node.
 *
 * @throws Error if it does not respond.
 */
export type LocalRequest = <Api extends AnyApi>(api: Api, body: RequestInputOf<Api>) => Promise<ResponseOf<Api>>;

export interface CreateTopicsOptions {
  readonly topics: readonly TopicAtStart[];
  readonly request: LocalRequest;
  /** Whether this is a single-node cluster, in which waiting for more nodes is pointless. */
  readonly isAlone: boolean;
  readonly logger: Logger;
  /** Aborted when the node stops. */
  readonly signal: AbortSignal;
}

const RETRY_MS = 200;
const TIMEOUT_MS = 20_000;
const RESPONSE_MS_MAX = 30_000;
/** Selects the cluster's default. */
const DEFAULT = -1;

/**
 * Sends requests in-process, because the node's listeners may require authentication.
 *
 * @param broker Returns the current broker, which may be recreated during startup.
 */
export function localRequester(
  broker: () => Pick<Broker, "accept">,
  listener: string,
  signal: AbortSignal,
): LocalRequest {
  return (api, body) => {
    const timeout = AbortSignal.any([signal, AbortSignal.timeout(RESPONSE_MS_MAX)]);
    return sendLocalRequest(broker(), listener, { api, version: api.versionMax, body, signal: timeout });
  };
}

/**
 * Creates the missing topics and resolves when all exist. Existing topics are not changed. Waits if too few nodes have
 * joined.
 *
 * @throws ServerError if the cluster rejects a topic.
 */
export async function createStartupTopics({
  topics,
  request,
  isAlone,
  logger,
  signal,
}: CreateTopicsOptions): Promise<void> {
  for (const topic of topics) {
    for (let lastReason = ""; !signal.aborted; ) {
      const rejection = await createTopic(request, topic, logger);
      if (rejection === null || signal.aborted) break;
      if (!rejection.isRetriable || (isAlone && rejection.needsNodes)) {
        throw new ServerError("INVALID_CONFIGURATION", `cannot create topic ${topic.name}: ${rejection.message}`);
      }
      if (rejection.message !== lastReason) logger.warn(`cannot create topic ${topic.name} yet: ${rejection.message}`);
      lastReason = rejection.message;
      await sleep(RETRY_MS, undefined, { signal }).catch(() => {});
    }
  }
}

interface Rejection {
  readonly message: string;
  readonly isRetriable: boolean;
  readonly needsNodes: boolean;
}

/** Returns null if the topic now exists. */
async function createTopic(request: LocalRequest, topic: TopicAtStart, logger: Logger): Promise<Rejection | null> {
  const { name, partitions, replicas, configs } = topic;
  const spec = { name, numPartitions: partitions ?? DEFAULT, replicationFactor: replicas ?? DEFAULT };
  const topics = [{ ...spec, assignments: [], configs }];
  try {
    const response = await request(createTopics, { topics, timeoutMs: TIMEOUT_MS, validateOnly: false });
    const { errorCode, errorMessage, numPartitions } = response.topics[0]!;
    if (errorCode === errorCodes.NONE) {
      logger.info(`created topic ${name}`, { partitions: numPartitions });
      return null;
    }
    if (errorCode === errorCodes.TOPIC_ALREADY_EXISTS) {
      await compare(request, topic, logger);
      return null;
    }
    const info = errorInfo(errorCode);
    const needsNodes = errorCode === errorCodes.INVALID_REPLICATION_FACTOR;
    const message = errorMessage || info?.message || `error ${errorCode}`;
    return { message, isRetriable: needsNodes || info?.retriable === true, needsNodes };
  } catch (error) {
    return { message: (error as Error).message, isRetriable: true, needsNodes: false };
  }
}

/** Warns if an existing topic has a different partition count. A topic in use is never altered. */
async function compare(request: LocalRequest, { name, partitions }: TopicAtStart, logger: Logger): Promise<void> {
  const response = await request(metadata, { topics: [{ name }], allowAutoTopicCreation: false });
  const found = response.topics[0]?.partitions.length ?? 0;
  if (partitions === null || found === partitions || found === 0) return;
  const hint =
    found < partitions ? `; add partitions with chronik topics alter ${name} --partitions ${partitions}` : "";
  logger.warn(
    `topic ${name} already exists with ${found} partitions instead of ${partitions} and was not changed${hint}`,
  );
}
