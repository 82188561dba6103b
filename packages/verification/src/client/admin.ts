import type { AnyApi, ResponseOf } from "@chronik/kafka-protocol";
import {
  createPartitions,
  createTopics,
  deleteRecords,
  deleteTopics,
  describeConfigs,
  electLeaders,
  errorCodes,
  incrementalAlterConfigs,
} from "@chronik/kafka-protocol";
import type { AdminValue } from "../history/operation.ts";
import type { Request, RequestOutcome } from "./broker-connection.ts";
import { ClientProcess } from "./client-process.ts";
import type { ClientOptions } from "./ports.ts";
import { errorName, isRetriable } from "./produce-errors.ts";
import { createTopicBody, type TopicSpec } from "./request-bodies.ts";

/** Times are milliseconds of simulated time. */
export interface AdminOptions extends ClientOptions {
  /** Average interval between random operations; 0 disables them. Default 0. */
  readonly intervalMs?: number;
  /** How long an operation is retried. Default 10,000. */
  readonly timeoutMs?: number;
  /** A workload topic whose records it deletes and whose retention it changes. Default: none. */
  readonly cleans?: { readonly topic: string; readonly partitions: number };
  /** Number of own topics at which it starts deleting them. Default 3. */
  readonly topicsMax?: number;
}

/** A topic that the admin created at random. */
interface OwnTopic {
  readonly name: string;
  partitions: number;
}

/** A request that changes the cluster. */
interface Change<Api extends AnyApi> extends Pick<Request<Api>, "api" | "body"> {
  readonly resultOf: (response: ResponseOf<Api>) => { readonly errorCode: number } | undefined;
  /** The error that proves that an earlier attempt with an unknown outcome succeeded. */
  readonly successError?: number;
}

const RESOURCE_TOPIC = 2;
const OPERATION_SET = 0;
/** Often beyond the end of the log, so that some deletions are rejected. */
const RECORDS_DELETED_MAX = 100;
const RETENTIONS: readonly (readonly [string, string])[] = [
  ["retention.ms", "-1"],
  ["retention.ms", "500"],
  ["retention.bytes", "-1"],
  ["retention.bytes", "1000"],
];
/**
 * Errors that guarantee that the request had no effect. A node may not know yet about a topic that another node
 * created.
 */
const REJECTIONS: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.INVALID_TOPIC_EXCEPTION,
  errorCodes.TOPIC_ALREADY_EXISTS,
  errorCodes.INVALID_PARTITIONS,
  errorCodes.INVALID_REPLICATION_FACTOR,
  errorCodes.INVALID_CONFIG,
  errorCodes.INVALID_REQUEST,
  errorCodes.OFFSET_OUT_OF_RANGE,
]);

/**
 * Simulated admin client. Creates, grows, configures, describes and deletes topics, both on request and at random. Its
 * own topics are named `<id>-<n>`.
 */
export class Admin<Options extends AdminOptions = AdminOptions> extends ClientProcess<Options> {
  readonly #own: OwnTopic[] = [];
  #createdCount = 0;
  #open = 0;

  override get idle(): boolean {
    return this.cluster.lifecycle.ended || (!this.running && this.#open === 0);
  }

  start(): void {
    const { cleans, intervalMs = 0 } = this.options;
    this.running = true;
    this.cluster.refresh();
    if (cleans !== undefined) this.cluster.follow(cleans.topic);
    if (intervalMs > 0) this.repeat(intervalMs, () => this.act());
  }

  override stop(): void {
    const wasIdle = this.idle;
    this.running = false;
    if (!wasIdle && this.idle) this.onIdle();
  }

  /** Creates a topic, retrying until the timeout. Records the outcome in the history and reports success to `done`. */
  createTopic(spec: TopicSpec, done?: (created: boolean) => void): void {
    this.#try({ f: "create-topic", topic: spec.name }, done, {
      api: createTopics,
      body: () => createTopicBody(spec, this.#brokerTimeoutMs),
      resultOf: ({ topics }) => topics[0],
      successError: errorCodes.TOPIC_ALREADY_EXISTS,
    });
  }

  /** Deletes a topic. Retries like {@link createTopic}. */
  deleteTopic(name: string): void {
    const timeoutMs = this.#brokerTimeoutMs;
    this.#try({ f: "delete-topic", topic: name }, undefined, {
      api: deleteTopics,
      body: (version) => (version >= 6 ? { topics: [{ name }], timeoutMs } : { topicNames: [name], timeoutMs }),
      resultOf: ({ responses }) => responses[0],
    });
  }

  /** Adds partitions to a topic. Retries like {@link createTopic}. */
  growTopic(name: string, partitions: number): void {
    this.#try({ f: "grow-topic", topic: name, partitions }, undefined, {
      api: createPartitions,
      body: () => ({ topics: [{ name, count: partitions, assignments: null }], timeoutMs: this.#brokerTimeoutMs }),
      resultOf: ({ results }) => results[0],
      successError: errorCodes.INVALID_PARTITIONS,
    });
  }

  /** Sets a topic configuration. Retries and reports like {@link createTopic}. */
  alterTopic(name: string, [config, value]: readonly [string, string], done?: (altered: boolean) => void): void {
    const configs = [{ name: config, configOperation: OPERATION_SET, value }];
    this.#try({ f: "alter-topic", topic: name, config, value }, done, {
      api: incrementalAlterConfigs,
      body: () => ({ resources: [{ resourceType: RESOURCE_TOPIC, resourceName: name, configs }] }),
      resultOf: ({ responses }) => responses[0],
    });
  }

  /** Deletes the records below an offset in a partition of the `cleans` topic. Retries like {@link createTopic}. */
  deleteRecords(topic: string, partition: number, offset: number): void {
    const topics = [{ name: topic, partitions: [{ partitionIndex: partition, offset }] }];
    this.#try({ f: "delete-records", topic, partition, offset }, undefined, {
      api: deleteRecords,
      body: () => ({ topics, timeoutMs: this.#brokerTimeoutMs }),
      resultOf: (response) => response.topics[0]?.partitions[0],
    });
  }

  /** Requests a preferred leader election for all partitions. */
  electLeaders(): void {
    this.sendOnce(electLeaders, () => ({ topicPartitions: null, timeoutMs: this.#brokerTimeoutMs }));
  }

  /** Fetches a topic's configuration. Reports null on failure. */
  describeTopic(name: string, done: (configs: ReadonlyMap<string, string | null> | null) => void): void {
    const resources = [{ resourceType: RESOURCE_TOPIC, resourceName: name, configurationKeys: null }];
    const onOutcome = ({ body }: RequestOutcome<typeof describeConfigs>) => {
      const known = body?.results[0]?.errorCode === errorCodes.NONE ? body.results[0].configs : undefined;
      done(known === undefined ? null : new Map(known.map((config) => [config.name, config.value])));
    };
    this.sendOnce(describeConfigs, () => ({ resources, includeSynonyms: false }), onOutcome);
  }

  /** Sends a request to any node, without retrying it or recording it in the history. */
  protected sendOnce<Api extends AnyApi>(api: Api, body: Request<Api>["body"], onOutcome?: Request<Api>["done"]): void {
    this.#open++;
    const done = (outcome: RequestOutcome<Api>) => {
      onOutcome?.(outcome);
      this.#closeOne();
    };
    this.cluster.sendAny({ api, body, done });
  }

  get #brokerTimeoutMs(): number {
    return Math.floor(this.cluster.requestTimeoutMs / 2);
  }

  /** Retries until the outcome is known or the timeout expires. */
  #try<Api extends AnyApi>(
    value: AdminValue,
    onEnd: ((succeeded: boolean) => void) | undefined,
    { api, body, resultOf, successError }: Change<Api>,
  ): void {
    const { cluster } = this;
    const { history, timeoutMs = 10_000 } = this.options;
    const operation = history.invoke(this.id, value);
    const deadlineMs = cluster.lifecycle.nowMs + timeoutMs;
    let uncertain = false;
    const done = (outcome: RequestOutcome<Api>) => {
      const error = (outcome.kind === "responded" ? resultOf(outcome.body)?.errorCode : undefined) ?? null;
      const succeeded = error === errorCodes.NONE || (error === successError && uncertain);
      if (error === null ? outcome.sent : !REJECTIONS.has(error)) uncertain = true;
      const canRetry = error === null || isRetriable(error);
      if (!succeeded && canRetry && cluster.lifecycle.nowMs < deadlineMs) return cluster.retryLater(attempt);
      if (succeeded) history.ok(operation);
      else history.failOrInfo(operation, error === null ? "no response" : errorName(error), uncertain);
      onEnd?.(succeeded);
      this.#closeOne();
    };
    const attempt = (): void => {
      operation.attempts = (operation.attempts ?? 0) + 1;
      if (value.f !== "delete-records") return cluster.sendAny({ api, body, done });
      const leader = cluster.metadata.leader(value.topic, value.partition);
      cluster.refresh();
      if (leader === undefined) done({ kind: "failed", sent: false, reason: "no leader" });
      else cluster.send(leader.nodeId, { api, body, done });
    };
    this.#open++;
    attempt();
  }

  #closeOne(): void {
    this.#open--;
    if (this.idle) this.onIdle();
  }

  /** Performs one random operation. */
  protected act(): void {
    const { random, topicsMax, cleans } = this.options;
    if (cleans !== undefined && random.chance(0.4)) return this.#clean(cleans);
    if (random.chance(0.1)) return this.electLeaders();
    if (this.#own.length > 0 && random.chance(0.2)) return this.describeTopic(random.pick(this.#own).name, () => {});
    if (this.#own.length > 0 && random.chance(0.3)) return this.#grow(random.pick(this.#own));
    if (this.#own.length > 0 && random.chance(0.3)) {
      return this.alterTopic(random.pick(this.#own).name, ["segment.ms", String(1 + random.below(1000))]);
    }
    if (this.#own.length < (topicsMax ?? 3)) {
      const name = `${this.id}-${this.#createdCount++}`;
      return this.createTopic({ name, partitions: 1, replicationFactor: -1 }, (created) => {
        if (created) this.#own.push({ name, partitions: 1 });
      });
    }
    const [topic] = this.#own.splice(random.below(this.#own.length), 1);
    this.deleteTopic(topic!.name);
  }

  #clean({ topic, partitions }: { readonly topic: string; readonly partitions: number }): void {
    const { random } = this.options;
    if (random.chance(0.7))
      return this.deleteRecords(topic, random.below(partitions), random.below(RECORDS_DELETED_MAX));
    this.alterTopic(topic, random.pick([...RETENTIONS]));
  }

  #grow(topic: OwnTopic): void {
    topic.partitions++;
    this.growTopic(topic.name, topic.partitions);
  }
}
