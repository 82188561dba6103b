import {
  type Admin,
  type Consumer,
  Kafka,
  type KafkaConfig,
  type LogEntry,
  logLevel,
  type Producer,
  type ProducerConfig,
  type RetryOptions,
} from "kafkajs";
import { readRecord } from "./record.ts";
import type { ClientSecurity } from "./security/client-security.ts";
import type { ConsumedRecord } from "./verdict.ts";
import { waitFor } from "./wait-for.ts";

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
const CONNECT_MS_MAX = 1000;
/** Request timeout for producers that must get past a suspended node whose connections stay open. */
const SHORT_REQUEST_MS_MAX = 1000;
/** KafkaJS refreshes metadata after a leadership error, but not after a request timeout. */
const SHORT_METADATA_MS_MAX = 500;
const CONSUME_MS_MAX = 60_000;
/** Extends that timeout in proportion to the number of records. */
const CONSUMED_PER_SECOND_MIN = 5000;

export interface KafkaClientOptions {
  readonly bootstrapServers: string[];
  /** Prints KafkaJS logs to standard error. */
  readonly verbose: boolean;
  /** TLS settings and SCRAM credentials, for a secure cluster. */
  readonly security?: ClientSecurity | undefined;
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

/** Wraps KafkaJS with the retry and timeout settings that chaos scenarios need, and counts producer errors. */
export class KafkaClient {
  readonly #kafka: Kafka;
  readonly #errorCounts = new Map<string, number>();
  #errorsInARowMax = 0;
  readonly #options: KafkaClientOptions;
  readonly #disconnects: (() => Promise<void>)[] = [];

  constructor(options: KafkaClientOptions) {
    this.#options = options;
    this.#kafka = this.#connect(options.bootstrapServers, REQUEST_MS_MAX);
  }

  get producerErrors(): ProducerErrors {
    return { counts: this.#errorCounts, inARowMax: this.#errorsInARowMax };
  }

  /** Creates a topic (by default one partition with three replicas) and waits for its leaders. */
  createTopic(topic: string, numPartitions = 1, replicationFactor = 3): Promise<void> {
    const topics = [{ topic, numPartitions, replicationFactor }];
    return this.#administer(async (admin) => void (await admin.createTopics({ topics, waitForLeaders: true })));
  }

  /** Creates an idempotent producer with one request in flight, so that retries can neither duplicate nor reorder. */
  producer(): Promise<Producer> {
    return this.#connectProducer(this.#kafka, {});
  }

  /**
   * Like `producer`, but with a request timeout of one second.
   *
   * @param bootstrapServers Defaults to all nodes. KafkaJS fetches metadata only over existing connections and keeps
   * unresponsive ones, so to get past a suspended leader it must bootstrap from another node.
   */
  impatientProducer(bootstrapServers = this.#options.bootstrapServers): Promise<Producer> {
    const kafka = this.#connect(bootstrapServers, SHORT_REQUEST_MS_MAX);
    return this.#connectProducer(kafka, { metadataMaxAge: SHORT_METADATA_MS_MAX });
  }

  /** Like `producer`, but with a request timeout of 30 seconds. */
  patientProducer(): Promise<Producer> {
    return this.#connectProducer(this.#connect(this.#options.bootstrapServers, LONG_REQUEST_MS_MAX), {});
  }

  /** Commits one record in a transaction. Resolves to null on success, or to the KafkaJS error message. */
  async tryTransaction(topic: string): Promise<string | null> {
    const producer = this.#kafka.producer({ transactionalId: `${topic}-producer`, maxInFlightRequests: 1 });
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

  async #connectProducer(kafka: Kafka, options: ProducerConfig): Promise<Producer> {
    const producer = kafka.producer({
      idempotent: true,
      maxInFlightRequests: 1,
      allowAutoTopicCreation: false,
      ...options,
    });
    await producer.connect();
    this.#disconnects.push(() => producer.disconnect());
    const { onAcked } = this.#options;
    return onAcked === undefined ? producer : timed(producer, onAcked);
  }

  /** Creates a connected consumer that is not running yet. */
  async consumer(groupId: string): Promise<Consumer> {
    const consumer = this.#kafka.consumer({ groupId, allowAutoTopicCreation: false, maxWaitTimeInMs: 100 });
    await consumer.connect();
    this.#disconnects.push(() => consumer.disconnect());
    return consumer;
  }

  /** Returns a group's committed offset, or −1 if there is none. */
  committedOffset(topic: string, groupId: string): Promise<number> {
    return this.#administer(async (admin) => {
      const [offsets] = await admin.fetchOffsets({ groupId, topics: [topic] });
      return Number(offsets?.partitions[0]?.offset ?? -1);
    });
  }

  /** Reads the whole topic with a new group, including records that should not be there. */
  async consumeAll(topic: string, run: string): Promise<ConsumedRecord[]> {
    const consumed: ConsumedRecord[] = [];
    await this.read({ topic, run, from: new Map() }, (record) => consumed.push(record));
    return consumed;
  }

  /**
   * Reads the topic with a new group, from the given offsets (default 0) to at least its current end. Reports each
   * offset once, in order within its partition. Resolves to the next offsets.
   */
  async read(
    { topic, run, from }: { topic: string; run: string; from: ReadonlyMap<number, number> },
    onRecord: (record: ConsumedRecord) => void,
  ): Promise<Map<number, number>> {
    const ends = await this.#endOffsets(topic);
    const next = new Map([...ends.keys()].map((partition) => [partition, from.get(partition) ?? 0]));
    const consumer = await this.consumer(`${topic}-reader-${performance.now()}`);
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      eachBatch: async ({ batch: { partition, messages } }) => {
        this.#options.onRead?.(messages.length);
        for (const message of messages) {
          const offset = Number(message.offset);
          // A redelivery is not a duplicate in the log.
          if (offset < next.get(partition)!) continue;
          next.set(partition, offset + 1);
          const record = readRecord(message, run);
          onRecord({ id: record?.id ?? -1, topic, partition, offset, intact: record?.intact ?? false });
        }
      },
    });
    for (const [partition, offset] of from) consumer.seek({ topic, partition, offset: String(offset) });
    const left = [...ends].reduce((sum, [partition, end]) => sum + end - (from.get(partition) ?? 0), 0);
    const timeoutMs = CONSUME_MS_MAX + (1000 * left) / CONSUMED_PER_SECOND_MIN;
    const what = `a consumer to reach the end of ${topic}`;
    await waitFor({ what, timeoutMs, signal: this.#options.signal }, async () =>
      [...ends].every(([partition, end]) => next.get(partition)! >= end) ? true : undefined,
    );
    await consumer.disconnect();
    return next;
  }

  /** Returns the high watermark of each partition. */
  #endOffsets(topic: string): Promise<Map<number, number>> {
    return this.#administer(async (admin) => {
      const partitions = await admin.fetchTopicOffsets(topic);
      return new Map(partitions.map(({ partition, high }) => [partition, Number(high)]));
    });
  }

  async #administer<Result>(work: (admin: Admin) => Promise<Result>): Promise<Result> {
    const admin = this.#kafka.admin();
    await admin.connect();
    try {
      return await work(admin);
    } finally {
      await admin.disconnect();
    }
  }

  #connect(brokers: string[], requestTimeout: number): Kafka {
    return new Kafka({
      ...secured(this.#options.security),
      clientId: "chronik-chaos",
      brokers,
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
    this.#errorCounts.set(log.message, (this.#errorCounts.get(log.message) ?? 0) + 1);
    this.#errorsInARowMax = Math.max(this.#errorsInARowMax, retryCount + 1);
  }

  /** Disconnects all clients. */
  async close(): Promise<void> {
    await Promise.allSettled(this.#disconnects.map((disconnect) => disconnect()));
  }
}

function timed(producer: Producer, onAcked: (records: number, tookMs: number) => void): Producer {
  const send: Producer["send"] = async (record) => {
    const sentMs = performance.now();
    const results = await producer.send(record);
    onAcked(record.messages.length, performance.now() - sentMs);
    return results;
  };
  return { ...producer, send };
}

function secured(security: ClientSecurity | undefined): Pick<KafkaConfig, "ssl" | "sasl"> {
  if (security === undefined) return {};
  const { ca, user, password } = security;
  return { ssl: { ca }, sasl: { mechanism: "scram-sha-512", username: user, password } };
}
