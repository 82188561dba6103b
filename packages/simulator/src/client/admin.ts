import {
  createPartitions,
  createTopics,
  deleteRecords,
  deleteTopics,
  describeConfigs,
  electLeaders,
  errorCodes,
  incrementalAlterConfigs,
  metadata,
} from "@chronik/kafka-protocol";
import type {
  AlterTopicValue,
  CreateTopicValue,
  DeleteRecordsValue,
  DeleteTopicValue,
  GrowTopicValue,
} from "../history/operation.ts";
import { ClusterClient } from "./cluster-client.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";
import { errorName, isRetriable } from "./produce-errors.ts";

/** Times are milliseconds of simulated time. */
export interface AdminOptions extends ClientOptions {
  /** Average interval between random operations; 0 disables them. Default 0. */
  readonly intervalMs?: number;
  /** Settings for randomly created topics. Defaults: 1 partition and the broker's default replication factor. */
  readonly partitions?: number;
  readonly replicationFactor?: number;
  /** How long an operation is retried. Default 10,000. */
  readonly timeoutMs?: number;
  /** A workload topic whose records it deletes and whose retention it changes. Default: none. */
  readonly cleans?: { readonly topic: string; readonly partitions: number };
  /** Number of own topics at which it starts deleting them. Default 3. */
  readonly topicsMax?: number;
}

export interface TopicSpec {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly configs?: Readonly<Record<string, string>>;
}

/** A topic that the admin created at random. */
interface OwnTopic {
  readonly name: string;
  partitions: number;
}

/** One attempt. Reports an error code, or null if there was no response, and whether the request was sent. */
type Attempt = (done: (error: number | null, sent: boolean) => void) => void;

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
export class Admin implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: AdminOptions;
  readonly #cluster: ClusterClient;
  readonly #own: OwnTopic[] = [];
  #createdCount = 0;
  #open = 0;
  #running = false;

  constructor(options: AdminOptions) {
    this.id = options.id;
    this.#options = options;
    this.#cluster = new ClusterClient(options);
  }

  get idle(): boolean {
    return this.#cluster.lifecycle.ended || (!this.#running && this.#open === 0);
  }

  start(): void {
    this.#running = true;
    this.#cluster.refresh();
    if (this.#options.cleans !== undefined) this.#cluster.follow(this.#options.cleans.topic);
    if ((this.#options.intervalMs ?? 0) > 0) this.#actLater();
  }

  stop(): void {
    const wasIdle = this.idle;
    this.#running = false;
    if (!wasIdle && this.idle) this.onIdle();
  }

  kill(): void {
    this.#running = false;
    this.#cluster.lifecycle.end();
  }

  pause(): void {
    this.#cluster.lifecycle.pause();
  }

  resume(): void {
    this.#cluster.lifecycle.resume();
  }

  /** Creates a topic, retrying until the timeout. Records the outcome in the history and reports success to `done`. */
  createTopic(spec: TopicSpec, done: (created: boolean) => void = () => {}): void {
    const { name, partitions, replicationFactor } = spec;
    const configs = Object.entries(spec.configs ?? {}).map(([config, value]) => ({ name: config, value }));
    const topics = [{ name, numPartitions: partitions, replicationFactor, assignments: [], configs }];
    this.#try({ f: "create-topic", topic: name }, errorCodes.TOPIC_ALREADY_EXISTS, done, (attempted) =>
      this.#cluster.sendAny({
        api: createTopics,
        body: () => ({ topics, timeoutMs: Math.floor(this.#cluster.requestTimeoutMs / 2), validateOnly: false }),
        done: (response) => {
          if (response.kind === "responded") attempted(response.body.topics[0]?.errorCode ?? null, true);
          else attempted(null, response.kind === "posted" || response.sent);
        },
      }),
    );
  }

  /** Deletes a topic. Retries and reports like {@link createTopic}. */
  deleteTopic(name: string, done: (deleted: boolean) => void = () => {}): void {
    this.#try({ f: "delete-topic", topic: name }, null, done, (attempted) =>
      this.#cluster.sendAny({
        api: deleteTopics,
        body: (version) => {
          const timeoutMs = Math.floor(this.#cluster.requestTimeoutMs / 2);
          return version >= 6 ? { topics: [{ name }], timeoutMs } : { topicNames: [name], timeoutMs };
        },
        done: (response) => {
          if (response.kind === "responded") attempted(response.body.responses[0]?.errorCode ?? null, true);
          else attempted(null, response.kind === "posted" || response.sent);
        },
      }),
    );
  }

  /** Adds partitions to a topic. Retries and reports like {@link createTopic}. */
  growTopic(name: string, partitions: number, done: (grown: boolean) => void = () => {}): void {
    const topics = [{ name, count: partitions, assignments: null }];
    const value = { f: "grow-topic", topic: name, partitions } as const;
    this.#try(value, errorCodes.INVALID_PARTITIONS, done, (attempted) =>
      this.#cluster.sendAny({
        api: createPartitions,
        body: () => ({ topics, timeoutMs: Math.floor(this.#cluster.requestTimeoutMs / 2), validateOnly: false }),
        done: (response) => {
          if (response.kind === "responded") attempted(response.body.results[0]?.errorCode ?? null, true);
          else attempted(null, response.kind === "posted" || response.sent);
        },
      }),
    );
  }

  /** Sets a topic configuration. Retries and reports like {@link createTopic}. */
  alterTopic(
    name: string,
    [config, value]: readonly [string, string],
    done: (altered: boolean) => void = () => {},
  ): void {
    const configs = [{ name: config, configOperation: OPERATION_SET, value }];
    const resources = [{ resourceType: RESOURCE_TOPIC, resourceName: name, configs }];
    this.#try({ f: "alter-topic", topic: name, config, value }, null, done, (attempted) =>
      this.#cluster.sendAny({
        api: incrementalAlterConfigs,
        body: () => ({ resources, validateOnly: false }),
        done: (response) => {
          if (response.kind === "responded") attempted(response.body.responses[0]?.errorCode ?? null, true);
          else attempted(null, response.kind === "posted" || response.sent);
        },
      }),
    );
  }

  /** Deletes the records below an offset in a partition of the `cleans` topic. Retries like {@link createTopic}. */
  deleteRecords(topic: string, partition: number, offset: number): void {
    const topics = [{ name: topic, partitions: [{ partitionIndex: partition, offset }] }];
    this.#try(
      { f: "delete-records", topic, partition, offset },
      null,
      () => {},
      (attempted) => {
        const leader = this.#cluster.metadata.leader(topic, partition);
        this.#cluster.refresh();
        if (leader === undefined) return attempted(null, false);
        this.#cluster.send(leader.nodeId, {
          api: deleteRecords,
          body: () => ({ topics, timeoutMs: Math.floor(this.#cluster.requestTimeoutMs / 2) }),
          done: (response) => {
            if (response.kind === "responded")
              attempted(response.body.topics[0]?.partitions[0]?.errorCode ?? null, true);
            else attempted(null, response.kind === "posted" || response.sent);
          },
        });
      },
    );
  }

  /** Requests a preferred leader election for all partitions, without retrying. */
  electLeaders(): void {
    this.#open++;
    this.#cluster.sendAny({
      api: electLeaders,
      body: () => ({ topicPartitions: null, timeoutMs: Math.floor(this.#cluster.requestTimeoutMs / 2) }),
      done: () => this.#closeOne(),
    });
  }

  /** Fetches a topic's configuration, without retrying. Reports null on failure. */
  describeTopic(name: string, done: (configs: ReadonlyMap<string, string | null> | null) => void): void {
    this.#open++;
    const resources = [{ resourceType: RESOURCE_TOPIC, resourceName: name, configurationKeys: null }];
    this.#cluster.sendAny({
      api: describeConfigs,
      body: () => ({ resources, includeSynonyms: false }),
      done: (response) => {
        const result = response.kind === "responded" ? response.body.results[0] : undefined;
        const known = result?.errorCode === errorCodes.NONE ? result.configs : undefined;
        done(known === undefined ? null : new Map(known.map((config) => [config.name, config.value])));
        this.#closeOne();
      },
    });
  }

  /** Lists the topics that one node knows, without retrying. Reports null on failure. */
  listTopics(done: (topics: ReadonlySet<string> | null) => void): void {
    this.#open++;
    this.#cluster.sendAny({
      api: metadata,
      body: () => ({ topics: null, allowAutoTopicCreation: false }),
      done: (response) => {
        const topics = response.kind === "responded" ? response.body.topics : null;
        done(topics === null ? null : new Set(topics.flatMap(({ name }) => (name === null ? [] : [name]))));
        this.#closeOne();
      },
    });
  }

  /**
   * Retries until the outcome is known or the timeout expires. `successError` is the error that proves that an earlier
   * attempt with an unknown outcome succeeded.
   */
  #try(
    value: CreateTopicValue | DeleteTopicValue | GrowTopicValue | AlterTopicValue | DeleteRecordsValue,
    successError: number | null,
    done: (is: boolean) => void,
    attempt: Attempt,
  ): void {
    const { history, timeoutMs } = this.#options;
    const operation = history.invoke(this.id, value);
    const deadlineMs = this.#cluster.lifecycle.nowMs + (timeoutMs ?? 10_000);
    let uncertain = false;
    this.#open++;
    const once = () => {
      operation.attempts = (operation.attempts ?? 0) + 1;
      attempt((error, sent) => {
        const succeeded = error === errorCodes.NONE || (error !== null && error === successError && uncertain);
        if (error === null ? sent : !REJECTIONS.has(error)) uncertain = true;
        const canRetry = error === null || isRetriable(error);
        if (!succeeded && canRetry && this.#cluster.lifecycle.nowMs < deadlineMs) {
          this.#cluster.lifecycle.after(this.#cluster.retryBackoffMs, once);
          return;
        }
        const reason = error === null ? "no response" : errorName(error);
        if (succeeded) history.ok(operation);
        else if (uncertain) history.info(operation, reason);
        else history.fail(operation, reason);
        done(succeeded);
        this.#closeOne();
      });
    };
    once();
  }

  #closeOne(): void {
    this.#open--;
    if (this.idle) this.onIdle();
  }

  #actLater(): void {
    const { random, intervalMs } = this.#options;
    this.#cluster.lifecycle.after((intervalMs! * (50 + random.below(101))) / 100, () => {
      if (!this.#running) return;
      this.#act();
      this.#actLater();
    });
  }

  #act(): void {
    const { random, partitions, replicationFactor, topicsMax, cleans } = this.#options;
    if (cleans !== undefined && random.chance(0.4)) return this.#clean(cleans);
    if (random.chance(0.1)) return this.electLeaders();
    if (this.#own.length > 0 && random.chance(0.2)) return this.describeTopic(random.pick(this.#own).name, () => {});
    if (this.#own.length > 0 && random.chance(0.3)) return this.#grow(random.pick(this.#own));
    if (this.#own.length > 0 && random.chance(0.3)) {
      return this.alterTopic(random.pick(this.#own).name, ["segment.ms", String(1 + random.below(1000))]);
    }
    if (this.#own.length < (topicsMax ?? 3)) {
      const name = `${this.id}-${this.#createdCount++}`;
      const spec = { name, partitions: partitions ?? 1, replicationFactor: replicationFactor ?? -1 };
      return this.createTopic(spec, (created) => {
        if (created) this.#own.push({ name, partitions: spec.partitions });
      });
    }
    const [topic] = this.#own.splice(random.below(this.#own.length), 1);
    this.deleteTopic(topic!.name);
  }

  #clean({ topic, partitions }: { readonly topic: string; readonly partitions: number }): void {
    const { random } = this.#options;
    if (random.chance(0.7))
      return this.deleteRecords(topic, random.below(partitions), random.below(RECORDS_DELETED_MAX));
    this.alterTopic(topic, random.pick([...RETENTIONS]));
  }

  #grow(topic: OwnTopic): void {
    topic.partitions++;
    this.growTopic(topic.name, topic.partitions);
  }
}
