/** The public types of the embedded API. This file has no imports, so that its declarations are self-contained. */

/** Receives the log messages of embedded nodes. `console` satisfies this interface. */
export interface KafkaLogger {
  debug(message: string, fields?: Readonly<Record<string, unknown>>): void;
  info(message: string, fields?: Readonly<Record<string, unknown>>): void;
  warn(message: string, fields?: Readonly<Record<string, unknown>>): void;
  error(message: string, fields?: Readonly<Record<string, unknown>>): void;
}

/** Options common to `startNode` and `startCluster`. */
export interface KafkaOptions {
  /** Kafka broker settings, named as in `server.properties`: `{ "auto.create.topics.enable": false }`. */
  readonly configs?: Readonly<Record<string, string | number | boolean>>;
  /**
   * Receives log messages, for example `console`. By default nothing is logged, except that a setting that has no
   * effect causes a Node.js process warning.
   */
  readonly logger?: KafkaLogger;
  /**
   * Topics to create at startup: `["orders", { name: "payments", partitions: 3 }]`. A topic that already exists in the
   * data directory is left unchanged.
   */
  readonly topics?: readonly (string | TopicOptions)[];
}

/** A topic to create. */
export interface TopicOptions {
  /** The topic name. */
  readonly name: string;
  /** Number of partitions. Default: the broker setting `num.partitions`, which defaults to 1. */
  readonly partitions?: number;
  /** Number of replicas of each partition. Default: the number of nodes. */
  readonly replicationFactor?: number;
  /** Kafka topic settings: `{ "retention.ms": 60_000 }`. */
  readonly configs?: Readonly<Record<string, string | number | boolean>>;
  /** Records to write after the topic is created. */
  readonly records?: readonly RecordToProduce[];
}

/** A record to write: either just its value, or an object with its fields. Strings are stored as UTF-8. */
export type RecordToProduce = string | Uint8Array | RecordFields;

/** The fields of a record to write. */
export interface RecordFields {
  /** The record key. Default: null. */
  readonly key?: string | Uint8Array | null;
  /** The record value. Default: null, which is a tombstone. */
  readonly value?: string | Uint8Array | null;
  /** Header values by name. Default: none. */
  readonly headers?: Readonly<Record<string, string | Uint8Array | null>>;
  /** The target partition. Default: chosen by key as Kafka's clients do, or round-robin for records without a key. */
  readonly partition?: number;
  /** Milliseconds since the Unix epoch, or a date. Default: the current time. */
  readonly timestamp?: number | Date;
}

/** A record read from a topic. */
export interface StoredRecord {
  /** The partition that holds the record. */
  readonly partition: number;
  /** The record's offset in its partition. */
  readonly offset: number;
  /** Milliseconds since the Unix epoch. */
  readonly timestamp: number;
  /** The key, decoded as UTF-8. Use `keyBytes` for binary keys. */
  readonly key: string | null;
  /** The value, decoded as UTF-8. Use `valueBytes` for binary values. */
  readonly value: string | null;
  /** Header values by name, decoded as UTF-8. */
  readonly headers: Readonly<Record<string, string | null>>;
  /** The raw key. Not included when the record is printed or compared. */
  readonly keyBytes: Uint8Array | null;
  /** The raw value. Not included when the record is printed or compared. */
  readonly valueBytes: Uint8Array | null;
}

/** Selects requests. A request must match every field that is set. */
export interface RequestFilter {
  /** Matches requests that refer to this topic, possibly among others. */
  readonly topic?: string;
  /** Matches requests from clients with this `client.id`. */
  readonly clientId?: string;
}

/** Selects the upcoming requests to which a fault applies. */
export interface NextRequests extends RequestFilter {
  /** Number of requests to affect. Default: 1. `Infinity` affects all of them until `resetFaults()`. */
  readonly times?: number;
}

/** A request received from a client. */
export interface ReceivedRequest {
  /** The API name from the Kafka protocol guide, such as `"Produce"` or `"JoinGroup"`. */
  readonly api: string;
  /** The API version of the request. */
  readonly version: number;
  /** The sender's `client.id`. */
  readonly clientId: string | null;
  /** The id of the node that received the request. */
  readonly nodeId: number;
  /**
   * The request fields, named as in the Kafka protocol guide but in camel case: `{ acks: -1, topicData: [ … ] }`.
   * Decoded on access.
   */
  readonly body: object;
  /**
   * The name of the first error in the response, such as `"NOT_LEADER_OR_FOLLOWER"`, or `"NONE"` on success. Null if no
   * response has been sent.
   */
  readonly error: string | null;
}

/** Selects where the data is stored. */
export interface StorageOptions {
  /** Keep all data in memory, which is faster. The data is discarded on close. Default: false. */
  readonly memory?: boolean;
  /** A data directory that is kept after close. Cannot be combined with `memory`. */
  readonly dataDir?: string;
  /** @deprecated Use `dataDir`. */
  readonly dataFolder?: string;
}

/** Options of `startNode`. */
export interface NodeOptions extends KafkaOptions, StorageOptions {
  /** The client port. Default: a free port. */
  readonly port?: number;
  /**
   * The node's data directory, which is kept after close. Cannot be combined with `memory`. Default: a temporary
   * directory that is deleted on close.
   */
  readonly dataDir?: string;
}

/** Options of `startCluster`. */
export interface ClusterOptions extends KafkaOptions, StorageOptions {
  /** Number of nodes. Default: 3. */
  readonly nodes?: number;
  /**
   * A directory with one subdirectory per node, which is kept after close. Cannot be combined with `memory`. Default: a
   * temporary directory that is deleted on close.
   */
  readonly dataDir?: string;
}

/** Test controls: prepare and inspect data, inject faults, and advance time. */
export interface KafkaControls {
  /**
   * Creates a topic. Resolves when every node knows about it.
   *
   * @param topic A topic name, or a name with options.
   * @throws Error if the topic already exists or the broker rejects it.
   * @example
   * ```ts
   * await kafka.createTopic({ name: "orders", partitions: 3 });
   * ```
   */
  createTopic(topic: string | TopicOptions): Promise<void>;
  /**
   * Writes records to a topic without a client. Resolves when all of them are acknowledged.
   *
   * @param topic The name of an existing topic.
   * @param records The records. Their order is preserved within each partition.
   * @throws Error if the topic does not exist.
   * @example
   * ```ts
   * await kafka.produce("orders", ["first", { key: "a", value: "second" }]);
   * ```
   */
  produce(topic: string, records: readonly RecordToProduce[]): Promise<void>;
  /**
   * Reads all records of a topic, ordered by partition and offset.
   *
   * @param topic The name of an existing topic.
   * @param options With `isolationLevel: "read_committed"`, omits the records of open and aborted transactions and any
   *   records that follow an open transaction. The default is `"read_uncommitted"`.
   * @throws Error if the topic does not exist.
   * @example
   * ```ts
   * const records = await kafka.records("orders");
   * expect(records.map(({ value }) => value)).toEqual(["first", "second"]);
   * ```
   */
  records(
    topic: string,
    options?: { readonly isolationLevel?: "read_uncommitted" | "read_committed" },
  ): Promise<StoredRecord[]>;

  /**
   * Responds to the next request of an API with an error, without executing it.
   *
   * If several faults match a request, they apply in the order in which they were added, one per request.
   *
   * @param api The API name from the Kafka protocol guide.
   * @param error A Kafka error name or code.
   * @param which Restricts the fault to a topic or client, or repeats it.
   * @throws Error if the API or the error is unknown.
   * @example
   * ```ts
   * kafka.failNext("Produce", "NOT_LEADER_OR_FOLLOWER", { topic: "orders", times: 2 });
   * ```
   */
  failNext(api: string, error: string | number, which?: NextRequests): void;
  /**
   * Executes the next request of an API but delays its response. Later responses on the same connection wait for it.
   *
   * @param api The API name from the Kafka protocol guide.
   * @param delayMs The delay in milliseconds.
   * @param which Restricts the fault to a topic or client, or repeats it.
   * @throws Error if the API is unknown.
   * @example
   * ```ts
   * kafka.delayNext("Fetch", 2000);
   * ```
   */
  delayNext(api: string, delayMs: number, which?: NextRequests): void;
  /**
   * Closes the connection that sends the next request of an API, without executing the request.
   *
   * @param api The API name from the Kafka protocol guide.
   * @param which Restricts the fault to a topic or client, or repeats it.
   * @throws Error if the API is unknown.
   * @example
   * ```ts
   * kafka.disconnectNext("OffsetCommit", { clientId: "billing" });
   * ```
   */
  disconnectNext(api: string, which?: NextRequests): void;
  /**
   * Executes the next request of an API, then closes the connection instead of responding. Use it to check that a
   * producer's retry creates no duplicates, which requires idempotence.
   *
   * @param api The API name from the Kafka protocol guide.
   * @param which Restricts the fault to a topic or client, or repeats it.
   * @throws Error if the API is unknown.
   * @example
   * ```ts
   * kafka.dropNextResponse("Produce", { topic: "orders" });
   * ```
   */
  dropNextResponse(api: string, which?: NextRequests): void;
  /** @deprecated Use `dropNextResponse`. */
  loseNextAnswer(api: string, which?: NextRequests): void;
  /**
   * Removes all pending faults.
   *
   * @example
   * ```ts
   * afterEach(() => kafka.resetFaults());
   * ```
   */
  resetFaults(): void;

  /**
   * Advances the broker's time without waiting. Records and committed offsets expire, and consumer group members whose
   * session times out are removed (and then rejoin). Resolves when all of these effects have been applied.
   *
   * Existing records keep their timestamps, and records written afterwards are not aged. Compaction still follows the
   * real clock.
   *
   * @param ms The time to skip, in milliseconds.
   * @example
   * ```ts
   * await kafka.advanceTime(8 * 24 * 60 * 60 * 1000); // past the default retention of 7 days
   * ```
   */
  advanceTime(ms: number): Promise<void>;

  /**
   * Resolves when a consumer group has committed offsets for all records of its topics. Records of aborted transactions
   * are ignored. Records of open transactions count, so the call waits for them.
   *
   * @param group The consumer group id.
   * @param options `topic` restricts the check to one topic. By default it covers every topic that the group subscribes
   *   to or has committed offsets for. `timeoutMs` defaults to 30 seconds, which is longer than test runners wait.
   *   So without `timeoutMs`, the diagnosis is also printed as a process warning after 3 seconds.
   * @throws Error on timeout. The message lists the partitions that were not fully consumed and the groups that exist.
   * @example
   * ```ts
   * await kafka.produce("orders", ["first"]);
   * await kafka.untilConsumed("billing");
   * ```
   */
  untilConsumed(group: string, options?: { readonly topic?: string; readonly timeoutMs?: number }): Promise<void>;

  /**
   * Returns the requests that clients have sent, oldest first. Up to 10,000 are kept, or fewer if they are large.
   * Requests made by these controls are not included.
   *
   * @param filter Restricts the result to an API, topic or client.
   * @example
   * ```ts
   * expect(kafka.requests({ api: "Produce", topic: "orders" })).toHaveLength(2);
   * ```
   */
  requests(filter?: RequestFilter & { readonly api?: string }): ReceivedRequest[];
}

/** A node or cluster that runs in this process. Supports `await using`. */
export interface RunningKafka extends KafkaControls, AsyncDisposable {
  /** Comma-separated `host:port` pairs, for the client setting `bootstrap.servers`. */
  readonly bootstrapServers: string;
  /** The same addresses as an array, for the KafkaJS option `brokers`. */
  readonly brokers: string[];
  /**
   * Stops all nodes, closes their connections, and deletes the data unless `dataDir` was set. Further calls have no
   * effect.
   *
   * @throws Error if a node had a fatal error or did not shut down cleanly.
   * @example
   * ```ts
   * afterAll(() => kafka.close());
   * ```
   */
  close(): Promise<void>;
}

/** One embedded node, which a test can stop, restart or pause. */
export interface KafkaNode {
  /** The node's `node.id`. */
  readonly nodeId: number;
  /** The client port on 127.0.0.1. */
  readonly port: number;
  /**
   * Shuts the node down cleanly. It keeps its data and its port; connections to the port are closed immediately. Has no
   * effect on a stopped node.
   *
   * @example
   * ```ts
   * await cluster.nodes[0].stop();
   * ```
   */
  stop(): Promise<void>;
  /**
   * Restarts a stopped node on the same port. Resolves when it serves clients, which requires a majority of the cluster
   * to be up. If a majority is stopped, start the nodes concurrently.
   *
   * @example
   * ```ts
   * await Promise.all(cluster.nodes.map((node) => node.start()));
   * ```
   */
  start(): Promise<void>;
  /**
   * Suspends the node like a process that received SIGSTOP: it accepts connections but responds to neither clients nor
   * other nodes.
   *
   * @throws Error if the node is not running.
   * @example
   * ```ts
   * cluster.nodes[0].pause();
   * ```
   */
  pause(): void;
  /**
   * Resumes a paused node, which then processes everything that was sent to it in the meantime.
   *
   * @throws Error if the node is not running.
   * @example
   * ```ts
   * cluster.nodes[0].resume();
   * ```
   */
  resume(): void;
}

/** The result of `startNode`. */
export interface RunningNode extends RunningKafka, KafkaNode {
  /**
   * Starts an independent copy of this node on a new port, with all its topics, records, groups and committed offsets.
   * Use it to prepare data once and give each test its own copy.
   *
   * Close each fork separately. Its data is deleted on close, even if the original has a `dataDir`.
   *
   * @throws Error if this node is already closed.
   * @example
   * ```ts
   * await using copy = await kafka.fork();
   * ```
   */
  fork(): Promise<RunningNode>;
}

/** The result of `startCluster`. */
export interface RunningCluster extends RunningKafka {
  /** The nodes, in order of node id. */
  readonly nodes: readonly KafkaNode[];
  /**
   * Starts an independent copy of the whole cluster on new ports. Otherwise the same as forking a single node.
   *
   * @throws Error if this cluster is already closed.
   * @example
   * ```ts
   * await using copy = await cluster.fork();
   * ```
   */
  fork(): Promise<RunningCluster>;
}
