import { formatAddress } from "@chronik/common";
import {
  type Consumer,
  type EachBatchHandler,
  Kafka,
  type LogEntry,
  logLevel,
  type Producer,
  type ProducerConfig,
  type ProducerRecord,
  type RecordMetadata,
  type RetryOptions,
} from "kafkajs";
import type { Address, ClusterAccess } from "./address.ts";
import { Brokers } from "./brokers.ts";
import { SetupError } from "./failure.ts";
import { guardedProducer } from "./guarded-producer.ts";
import { KafkaJsSockets } from "./kafkajs-sockets.ts";
import { readLog } from "./log-reader.ts";
import { OwnResources } from "./own-resources.ts";
import { readRecord } from "./record.ts";
import { CLIENT_ID, kafkaJsSecurity } from "./security/client-settings.ts";
import type { ConsumedRecord, Loss } from "./verdict.ts";
import { FatalError, waitFor, within } from "./wait-for.ts";

/**
 * Retries every 50 ms for longer than any scenario lasts, so that measured times reflect the cluster and not the
 * client's backoff. By default KafkaJS waits 300 ms, doubles that each time, and gives up after five retries.
 */
const RETRY: RetryOptions = {
  initialRetryTime: 50,
  maxRetryTime: 50,
  multiplier: 1,
  factor: 0,
  retries: 10_000,
};
const REQUEST_MS_MAX = 10_000;
/** Outlasts the failover from a suspended node. */
const LONG_REQUEST_MS_MAX = 30_000;
/** Covers the TCP and TLS handshakes with a distant cluster. */
const CONNECT_MS_MAX = 3000;
/** Request timeout for producers that must get past a suspended node whose connections stay open. */
const SHORT_REQUEST_MS_MAX = 1000;
/** KafkaJS refreshes metadata after a leadership error, but not after a request timeout. */
const SHORT_METADATA_MS_MAX = 500;
const COORDINATOR_MS_MAX = 60_000;
/** Extends the time limit of a consumer in proportion to the number of records. */
const CONSUMED_PER_SECOND_MIN = 5000;

export interface KafkaClientOptions extends ClusterAccess {
  /** Prints KafkaJS logs to standard error. */
  readonly verbose: boolean;
  /** Default "all". */
  readonly acks?: "all" | 1 | undefined;
  /** Whether the cluster has other users, whose topics must never be written to. */
  readonly isShared?: boolean;
  /** The configuration of every new topic. */
  readonly topicConfig?: Readonly<Record<string, string>> | undefined;
  /** Called for each acknowledged request with its record count and its latency including retries. */
  readonly onAcked?: ((records: number, tookMs: number) => void) | undefined;
  /** Called with the number of records that consumers received. */
  readonly onRead?: ((records: number) => void) | undefined;
  readonly signal: AbortSignal;
}

/** Errors that producers retried before their records were acknowledged. */
export interface ProducerErrors {
  /** Counts by KafkaJS error message. */
  readonly counts: ReadonlyMap<string, number>;
  /** The largest number of errors for a single request. */
  readonly inARowMax: number;
}

/**
 * The clients of one run. Producers and group members are those of KafkaJS, with the retry and timeout settings that
 * chaos scenarios need. Whatever decides a verdict is read from the brokers directly.
 */
export class KafkaClient {
  readonly #options: KafkaClientOptions;
  readonly #brokers: Brokers;
  readonly #own: OwnResources;
  readonly #errorCounts = new Map<string, number>();
  #sockets = new KafkaJsSockets();
  #errorsInARowMax = 0;
  #unresolvedError: string | undefined;
  readonly #sequenceErrors = new Set<string>();
  /** The offset after the latest acknowledged record, by topic and partition. */
  readonly #ackedEnds = new Map<string, Map<number, number>>();
  readonly #losses = new Map<string, () => Loss>();
  readonly #disconnects: (() => Promise<void>)[] = [];

  constructor(options: KafkaClientOptions) {
    this.#options = options;
    this.#brokers = new Brokers(options);
    this.#own = new OwnResources(this.#brokers);
  }

  /** The `acks` setting of the producers. With 1 they are not idempotent, so a retry can duplicate a record. */
  get acks(): "all" | 1 {
    return this.#options.acks ?? "all";
  }

  get producerErrors(): ProducerErrors {
    return { counts: this.#errorCounts, inARowMax: this.#errorsInARowMax };
  }

  /** One sentence for each topic whose leader has rejected the sequence number of an idempotent producer. */
  get sequenceErrors(): string[] {
    return [...this.#sequenceErrors];
  }

  /** The latest error of a producer, unless a request has been acknowledged since. */
  get unresolvedError(): string | undefined {
    return this.#unresolvedError;
  }

  /** The topics and groups that this client has created and not removed. */
  get own(): { readonly topics: readonly string[]; readonly groups: readonly string[] } {
    return { topics: [...this.#own.topics], groups: [...this.#own.groups] };
  }

  /** Creates a topic (by default one partition with three replicas) and waits for its leaders. */
  createTopic(topic: string, numPartitions = 1, replicationFactor = 3): Promise<void> {
    const { topicConfig: config = {}, isShared: mustBeNew = false, signal } = this.#options;
    const created = this.#own.createTopic({ name: topic, numPartitions, replicationFactor, config, mustBeNew }, signal);
    return created.catch((cause: unknown) => {
      // The cluster rejects the topic's settings, or the user.
      throw cause instanceof FatalError ? new SetupError(cause.message, { cause }) : cause;
    });
  }

  /** Sets the function that names the acknowledged records of a topic, in case the whole topic is lost. */
  describeLoss(topic: string, describe: () => Loss): void {
    this.#losses.set(topic, describe);
  }

  /** Returns the run's topics that none of these brokers knows anymore, and stops counting them as its own. */
  async takeLostTopics(brokers: readonly Address[]): Promise<{ topic: string; loss: Loss | undefined }[]> {
    return (await this.#own.takeLost(brokers)).map((topic) => ({ topic, loss: this.#losses.get(topic)?.() }));
  }

  /** Declares a group of the run. @throws Error if the client may not use it, which KafkaJS would retry silently. */
  async adoptGroup(groupId: string): Promise<void> {
    const limits = { what: `a coordinator of ${groupId}`, timeoutMs: COORDINATOR_MS_MAX, signal: this.#options.signal };
    await waitFor(limits, () => this.#brokers.coordinator("group", groupId));
    this.#own.groups.add(groupId);
  }

  /** Deletes the run's topics and groups. Returns one sentence for each that remains. */
  removeOwn(): Promise<string[]> {
    return this.#own.remove();
  }

  /** Creates a producer with one request in flight. Unless `acks` is 1, its retries neither duplicate nor reorder. */
  producer(): Promise<Producer> {
    return this.#connectProducer(this.#options.bootstrapServers, REQUEST_MS_MAX, {});
  }

  /**
   * Like `producer`, but with a request timeout of one second.
   *
   * @param bootstrapServers Defaults to all nodes. KafkaJS fetches metadata only over existing connections and keeps
   * unresponsive ones, so to get past a suspended leader it must bootstrap from another node.
   */
  impatientProducer(bootstrapServers = this.#options.bootstrapServers): Promise<Producer> {
    return this.#connectProducer(bootstrapServers, SHORT_REQUEST_MS_MAX, { metadataMaxAge: SHORT_METADATA_MS_MAX });
  }

  /** Like `producer`, but with a request timeout of 30 seconds. */
  patientProducer(): Promise<Producer> {
    return this.#connectProducer(this.#options.bootstrapServers, LONG_REQUEST_MS_MAX, {});
  }

  /** Commits one record in a transaction. Resolves to null on success, or to the KafkaJS error message. */
  async tryTransaction(topic: string): Promise<string | null> {
    const kafka = await this.#connect();
    const producer = kafka.producer({ transactionalId: `${topic}-producer`, maxInFlightRequests: 1 });
    try {
      await producer.connect();
      const transaction = await producer.transaction();
      await transaction.send({ topic, messages: [{ value: "in a transaction" }] });
      await transaction.commit();
      return null;
    } catch (error) {
      return (error as Error).message;
    } finally {
      await producer.disconnect();
    }
  }

  async #connectProducer(servers: readonly string[], requestMs: number, options: ProducerConfig): Promise<Producer> {
    const kafka = await this.#connect(servers, requestMs);
    const idempotent = this.acks === "all";
    return guardedProducer({
      acks: idempotent ? undefined : 1,
      connect: async () => {
        const defaults = { idempotent, maxInFlightRequests: 1, allowAutoTopicCreation: false };
        const producer = kafka.producer({ ...defaults, ...options });
        await producer.connect();
        this.#disconnects.push(() => producer.disconnect());
        return producer;
      },
      onAcked: (record, results, tookMs) => this.#noteAck(record, results, tookMs),
      onSequenceError: (topic, error) =>
        this.#sequenceErrors.add(`a leader of ${topic} lost the state of a producer (${error})`),
      signal: this.#options.signal,
    });
  }

  #noteAck({ topic, messages }: ProducerRecord, results: readonly RecordMetadata[], tookMs: number): void {
    this.#unresolvedError = undefined;
    this.#options.onAcked?.(messages.length, tookMs);
    if (results.length !== 1) return;
    const { partition, baseOffset } = results[0]!;
    const ends = this.#ackedEnds.get(topic) ?? new Map<number, number>();
    this.#ackedEnds.set(topic, ends.set(partition, Number(baseOffset ?? -1) + messages.length));
  }

  /** Creates a connected consumer that is not running yet. */
  async consumer(groupId: string): Promise<Consumer> {
    await this.adoptGroup(groupId);
    // KafkaJS fails with "Broker not connected" if it bootstraps from a silent node, so it gets only the live ones.
    const limits = { what: "the live brokers", timeoutMs: COORDINATOR_MS_MAX, signal: this.#options.signal };
    const { brokers } = await waitFor(limits, () => this.#brokers.metadata([]));
    const kafka = await this.#connect(brokers.map(formatAddress));
    const consumer = kafka.consumer({ groupId, allowAutoTopicCreation: false, maxWaitTimeInMs: 100 });
    await consumer.connect();
    this.#disconnects.push(() => consumer.disconnect());
    return consumer;
  }

  /** Returns a group's committed offset, or −1 if there is none. */
  committedOffset(topic: string, groupId: string, timeoutMs: number = COORDINATOR_MS_MAX): Promise<number> {
    const limits = { what: `the coordinator of ${groupId}`, timeoutMs, signal: this.#options.signal };
    return waitFor(limits, () => this.#brokers.committedOffset(topic, groupId));
  }

  /**
   * Resolves when the member of a new group has read the topic up to its acknowledged records. This checks the group
   * coordinator, and has no part in finding lost records.
   */
  async consumeInGroup(topic: string, waitMsMax: number): Promise<void> {
    const ends = new Map(this.#ackedEnds.get(topic));
    const timeoutMs =
      waitMsMax + (1000 * [...ends.values()].reduce((sum, end) => sum + end, 0)) / CONSUMED_PER_SECOND_MIN;
    const consume = async () => {
      const consumer = await this.consumer(`${topic}-reader-${this.#own.groups.size + 1}`);
      await consumer.subscribe({ topic, fromBeginning: true });
      await new Promise<void>((resolve, reject) => {
        const eachBatch: EachBatchHandler = async ({ batch }) => {
          if (Number(batch.lastOffset()) + 1 >= (ends.get(batch.partition) ?? 0)) ends.delete(batch.partition);
          if (ends.size === 0) resolve();
        };
        consumer.run({ eachBatch }).catch(reject);
      });
      await consumer.disconnect();
    };
    const what = `a consumer group to read the records of ${topic}, which are all in the log`;
    await within({ what, timeoutMs: Math.round(timeoutMs), signal: this.#options.signal }, consume());
  }

  /** Reads the whole topic, including records that should not be there. */
  async consumeAll(topic: string, run: string): Promise<ConsumedRecord[]> {
    const consumed: ConsumedRecord[] = [];
    await this.read({ topic, run, from: new Map() }, (record) => consumed.push(record));
    return consumed;
  }

  /**
   * Reads the topic from the given offsets (default 0) to at least its current end. Reports each offset once, in order
   * within its partition. Resolves to the next offsets.
   */
  read(
    { topic, run, from }: { topic: string; run: string; from: ReadonlyMap<number, number> },
    onRecord: (record: ConsumedRecord) => void,
  ): Promise<Map<number, number>> {
    const read = { topic, from, ackedEnds: new Map(this.#ackedEnds.get(topic)), signal: this.#options.signal };
    return readLog(this.#brokers, read, (partition, messages) => {
      this.#options.onRead?.(messages.length);
      for (const message of messages) {
        const record = readRecord(message, run);
        onRecord({ id: record?.id ?? -1, topic, partition, offset: message.offset, intact: record?.intact ?? false });
      }
    });
  }

  async #connect(servers = this.#options.bootstrapServers, requestTimeout = REQUEST_MS_MAX): Promise<Kafka> {
    const sockets = this.#sockets;
    return new Kafka({
      ...(await kafkaJsSecurity(this.#options)),
      clientId: CLIENT_ID,
      socketFactory: sockets.factory,
      // An empty list is the one error that ends the retries of KafkaJS, which would keep the process alive.
      brokers: () => (sockets.isClosed ? [] : [...servers]),
      retry: RETRY,
      requestTimeout,
      connectionTimeout: CONNECT_MS_MAX,
      logLevel: this.#options.verbose ? logLevel.INFO : logLevel.ERROR,
      logCreator: () => (entry) => this.#note(entry),
    });
  }

  #note({ namespace, log }: LogEntry): void {
    if (this.#options.verbose) process.stderr.write(`kafkajs: ${log.message}\n`);
    const { retryCount } = log as { retryCount?: unknown };
    if (namespace !== "Producer" || typeof retryCount !== "number") return;
    this.#unresolvedError = log.message;
    this.#errorCounts.set(log.message, (this.#errorCounts.get(log.message) ?? 0) + 1);
    this.#errorsInARowMax = Math.max(this.#errorsInARowMax, retryCount + 1);
  }

  /** Disconnects the producers and consumers. It gives up after a while, as KafkaJS may wait for a node forever. */
  async disconnect(): Promise<void> {
    const limit = { what: "KafkaJS to disconnect", timeoutMs: REQUEST_MS_MAX };
    await Promise.allSettled(this.#disconnects.splice(0).map((disconnect) => within(limit, disconnect())));
    this.#sockets.close();
    this.#sockets = new KafkaJsSockets();
  }

  /** Closes all connections. */
  close(): Promise<void> {
    this.#brokers.close();
    return this.disconnect();
  }
}
