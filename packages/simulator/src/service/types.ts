/** The public types of `@chronik/simulator`. This file imports nothing, so its declarations stand alone. */

/** The options of `simulate`: the service, its surroundings, and how to search for a failure. */
export interface SimulationOptions {
  /**
   * The topics that exist when the processes start, by name. Any other topic is created with one partition when a
   * client asks for it.
   */
  readonly topics?: Readonly<Record<string, TopicOptions>>;
  /**
   * The programs of the service, by name. An entry point runs a built service unchanged, and a function lets you
   * replace its dependencies.
   */
  readonly processes: Readonly<Record<string, ProcessFunction | ProcessOptions | EntryOptions>>;
  /**
   * Further addresses of `"kafka"`, `"postgres"`, `"schemaRegistry"` or a process, such as `{ "kafka:29092": "kafka" }`
   * or `{ "orders.internal:80": "api:3000" }`. Host names are case-insensitive. Ports 9092, 5432 and 8081 of
   * `localhost` need no alias.
   */
  readonly aliases?: Readonly<Record<string, string>>;
  /** Lists of HTTP requests that the simulator sends to the processes during the run, by name. */
  readonly requests?: Readonly<Record<string, RequestOptions>>;
  /**
   * Throws if the result is wrong. It may be asynchronous, and runs outside the simulation. It is called several times
   * after the faults have ended, so it must have no side effects.
   */
  readonly check: (result: RunResult) => unknown;
  /** The initial keys and values of the {@link Store}. Default: empty. */
  readonly store?: Readonly<Record<string, unknown>>;
  /** Adds a PostgreSQL database. It needs the package `@electric-sql/pglite`. */
  readonly postgres?: PostgresOptions;
  /** The HTTP services that the processes call, by origin, such as `https://api.example.com`. */
  readonly http?: Readonly<Record<string, HttpHandler>>;
  /**
   * Called outside the simulation before each run, for example to reset mocks. It is also called when a seed is
   * repeated or its faults are reduced.
   */
  readonly beforeRun?: (run: { readonly seed: number }) => unknown;
  /**
   * The number of seeds, which start at 1, or a list of seeds. One call uses one core; to use more, give each of
   * several test files its own list. Default: 100.
   */
  readonly seeds?: number | readonly number[];
  /**
   * The kinds of faults to inject. A list such as `["processCrashes"]` keeps only those kinds, an object such as
   * `{ processPauses: false }` switches some off, and `false` switches all off. Default: all kinds.
   */
  readonly faults?: false | FaultOptions | readonly (keyof FaultOptions)[];
  /** Simulated time during which the input is written and the faults begin. Default: 5,000. */
  readonly durationMs?: number;
  /**
   * Simulated time that the service has to recover after the last fault or input. If the check still throws after that,
   * the run fails. Keep it well above your client's session and request timeouts. Default: 120,000.
   */
  readonly settleMs?: number;
  /**
   * Simulated time for which the check must hold after all groups have caught up. Raise it if the service has slower
   * timers that could still change the result. Default: 3,000.
   */
  readonly stableMs?: number;
  /** Maximum number of timer and I/O callbacks in one run. Default: 1,000,000. */
  readonly maxEvents?: number;
  /** The path of an HTML timeline to write for a failure or a replay. Default: none is written. */
  readonly timeline?: string;
  /**
   * Stops the simulation, for example when the test times out. If it interrupts the reduction of a failed seed, the
   * failure is reported with all its faults.
   */
  readonly signal?: AbortSignal;
}

/**
 * The simulated PostgreSQL server. The inherited `setup`, a process's `postgresUrl` and the check's `sql` belong to its
 * default database.
 *
 * @example
 * ```js
 * const postgres = { databases: { orders: { setup: "CREATE TABLE orders (id text)" }, billing: {} } };
 * // In the check:
 * const orders = await database("orders").sql("SELECT id FROM orders");
 * ```
 */
export interface PostgresOptions extends DatabaseOptions {
  /**
   * Separate databases, by name. Each has its own tables, roles, locks and session, and adds its startup time and
   * memory. A connection to any other name reaches the default database.
   */
  readonly databases?: Readonly<Record<string, DatabaseOptions>>;
}

/**
 * The initial state of a database.
 *
 * @example
 * ```js
 * const fromText = { setup: "CREATE TABLE orders (id text)" };
 * const fromMigrations = { setup: ({ postgresUrl }) => migrate(postgresUrl) };
 * ```
 */
export interface DatabaseOptions {
  /**
   * SQL text, or a function that runs migrations. It runs once, outside the simulation, and every run starts from its
   * result. The text runs as one transaction, so it cannot contain `CREATE INDEX CONCURRENTLY`. The function's
   * `postgresUrl` is valid until it returns, so close your clients before that. Default: an empty database.
   */
  readonly setup?: string | ((context: { readonly postgresUrl: string }) => unknown);
}

/**
 * Stands in for an HTTP service. It runs in simulated time, and keeps its state in the `store`, where the check can
 * read it. To close the connection without a response, return `Response.error()`.
 *
 * The run fails if a handler or the body of its response throws, or if a handler makes a request itself.
 *
 * @example
 * ```js
 * const http = {
 *   async "https://payments.example.com"(request, { store }) {
 *     const key = request.headers.get("idempotency-key") ?? crypto.randomUUID();
 *     await store.set(`payments/${key}`, await request.json());
 *     return Response.json({ key }, { status: 201 });
 *   },
 * };
 * ```
 */
export type HttpHandler = (request: Request, context: { readonly store: Store }) => Response | Promise<Response>;

/** A row of a query result, by column name. */
// biome-ignore lint/suspicious/noExplicitAny: as in the database drivers, a row is usable without a declared type
export type Row = Record<string, any>;

/**
 * Runs one read-only statement with the parameters `$1`, `$2` and so on, and resolves with its rows.
 *
 * It converts values as PGlite does, not as `pg` does. For example, it returns a `bigint` column or a `count(*)` as a
 * number if it fits, an `interval` as text, and a `date` as midnight in UTC.
 */
export type Sql = <Result = Row>(text: string, parameters?: readonly unknown[]) => Promise<Result[]>;

/** A topic of the simulated cluster, with its input. */
export interface TopicOptions {
  /** The number of partitions. Default: 3. */
  readonly partitions?: number;
  /** Topic configurations, such as `{ "cleanup.policy": "compact" }`. */
  readonly configs?: Readonly<Record<string, string>>;
  /**
   * Records that the simulator writes during the run, each exactly once, and in order within a partition. A function is
   * called for each run, and may use `Math.random()` to vary the records by seed. Default: none.
   */
  readonly input?: readonly InputRecord[] | (() => readonly InputRecord[]);
}

/** A record that the simulator writes to a topic. Strings are stored as UTF-8. */
export interface InputRecord {
  /** The key. Default: null. */
  readonly key?: string | Uint8Array | null;
  /** The value, or null for a tombstone. Use `JSON.stringify` for an object. */
  readonly value: string | Uint8Array | null;
  /** The header values, by name. */
  readonly headers?: Readonly<Record<string, string | Uint8Array>>;
  /** Headers that may repeat a name or be null. They follow those in `headers`. */
  readonly headerList?: readonly { readonly key: string; readonly value: Uint8Array | null }[];
}

/**
 * The main function of a process. It is called again after each crash, so it must create all of its clients and state.
 * As in Node.js, the process keeps running after the function returns if it has open sockets or timers.
 *
 * If you need no options, pass the function itself as the process.
 */
export type ProcessFunction = (context: ProcessContext) => unknown;

/**
 * A process that is a function, with its options.
 *
 * @example
 * ```js
 * const processes = { billing: { run: ({ brokers, store }) => startBilling(brokers, store), instances: 2 } };
 * ```
 */
export interface ProcessOptions {
  /** The function that starts the process. */
  readonly run: ProcessFunction;
  /** The number of copies that run at the same time. They are named `billing-1`, `billing-2` and so on. Default: 1. */
  readonly instances?: number;
  /**
   * `false` exempts the process from the faults that target a process, for example if it only produces test data.
   * Brokers still fail. Default: `true`.
   */
  readonly faults?: boolean;
  /** Simulated time between SIGTERM and SIGKILL. Default: 30,000. */
  readonly gracePeriodMs?: number;
  /**
   * Commands of child processes that succeed without running, such as `knex migrate:latest`. Any other child process
   * fails the run. A command is the program and its arguments, joined by spaces, and `*` matches any text. With `exec`,
   * `execFile`, `spawn` and their synchronous forms, it exits with code 0 and has no output. If you skip a migration,
   * create its tables in the database's `setup`.
   */
  readonly skipCommands?: readonly string[];
}

/**
 * A process that runs a built service unchanged, as `node` would. Each start has its own modules, globals,
 * `process.env` and signal handlers.
 *
 * @example
 * ```js
 * const processes = { api: { entry: "dist/main.js", env: { PORT: 3000 }, instances: 2 } };
 * ```
 */
export interface EntryOptions extends Omit<ProcessOptions, "run"> {
  /** The path of a CommonJS or ES module, relative to `cwd` if that is given. Compile TypeScript first. */
  readonly entry: string;
  /**
   * Environment variables. A value of `undefined` counts as omitted. The process inherits only `HOME`, `PATH`, `TMPDIR`
   * and `TZ`, and its `HOSTNAME` is the name of the instance, such as `api-1`.
   */
  readonly env?: Readonly<Record<string, string | number | boolean | undefined>>;
  /**
   * Files in the format of `node --env-file`, relative to `cwd` if that is given. Later files override earlier ones,
   * and `env` overrides them all.
   */
  readonly envFiles?: readonly string[];
  /** Packages or files to load before the entry point at each start, as with `node --require`. */
  readonly require?: readonly string[];
  /** The command-line arguments. */
  readonly args?: readonly string[];
  /** The working directory. Default: the nearest directory of the entry point that has a `package.json`. */
  readonly cwd?: string;
}

/**
 * A list of HTTP requests that the simulator sends to a process while the faults occur.
 *
 * @example
 * ```js
 * const requests = { orders: { to: "api", input: [{ path: "/orders", body: { id: "order-1" } }] } };
 * ```
 */
export interface RequestOptions {
  /** The name of a process, followed by a port if it listens on several, as in `api:3000`. */
  readonly to: string;
  /**
   * The requests. They are sent in order, one at a time, whenever an instance is listening. HTTP faults hit them, they
   * time out after 30 s, and they are not retried.
   */
  readonly input: readonly InputRequest[];
}

/** An HTTP request that the simulator sends to a process. */
export interface InputRequest {
  /** The HTTP method. Default: `POST` with a body, and otherwise `GET`. */
  readonly method?: string;
  /** The path, which starts with a slash. */
  readonly path: string;
  /**
   * The header values, by name. The simulator sets `content-length`, `transfer-encoding` and the headers of the
   * connection itself.
   */
  readonly headers?: Readonly<Record<string, string>>;
  /** The body. Anything but a string is sent as JSON. */
  // biome-ignore lint/suspicious/noExplicitAny: a check reads it back without a declared type
  readonly body?: any;
  /** A binary body, in place of `body`. */
  readonly bodyBytes?: Uint8Array;
}

/** A request of the option `requests`, with its outcome. */
export interface SentRequest extends Required<Omit<InputRequest, "bodyBytes">> {
  /** The request's position in the input, from 0. */
  readonly index: number;
  /** The status of the response, or null if none arrived. Such a request may still have taken effect. */
  readonly status: number | null;
  /** The body of the response, or null if none arrived. */
  readonly response: string | null;
  /** Whether the status is from 200 to 299. */
  readonly isAcknowledged: boolean;
}

/** The argument of a {@link ProcessFunction}. */
export interface ProcessContext {
  /** The bootstrap servers, as `host:port`. */
  readonly brokers: string[];
  /**
   * The URL of a schema registry with Confluent's REST API. It is empty at the start of each run, and no fault affects
   * it. Brokers do not validate records against it.
   */
  readonly schemaRegistry: string;
  /** The URL of the default database. It is reachable only with the option `postgres`. */
  readonly postgresUrl: string;
  /** The store that all processes share. */
  readonly store: Store;
  /** The name of the instance, such as `billing-2`. It stays the same after a restart. */
  readonly name: string;
}

/**
 * The kinds of faults. Each is on unless it is set to `false`.
 *
 * The database faults need the option `postgres`. The HTTP faults need `http`, `requests` or several entry points.
 * Without those, they are left out, and asking for one is a `TypeError`.
 */
export interface FaultOptions {
  /** A broker is killed or loses power, and restarts within about 3 s. */
  readonly brokerCrashes?: boolean;
  /** A broker is isolated for about 3 s at most, or a process is cut off from one or all brokers for up to 60 s. */
  readonly networkPartitions?: boolean;
  /** A broker executes a produce request or a commit, and the connection is reset before the response. */
  readonly lostResponses?: boolean;
  /**
   * A process is killed without running any handler, and restarts within about 3 s. Setting this to `false` also
   * switches `processTerminations` off, unless that is `true`.
   */
  readonly processCrashes?: boolean;
  /**
   * A process is suspended, and then resumes. Half of the pauses last up to 60 s. The others outlast the process's
   * longest session timeout (45 s if it has none) by 6 to 12 s.
   */
  readonly processPauses?: boolean;
  /**
   * A process receives SIGTERM, is killed after its `gracePeriodMs`, and restarts. In a process that is a function, the
   * signal does not reach the listeners that top-level code has added.
   */
  readonly processTerminations?: boolean;
  /**
   * A statement fails with a timeout (57014) or a deadlock (40P01), which aborts its transaction. This spares any query
   * that starts by beginning or ending a transaction or a savepoint.
   */
  readonly databaseErrors?: boolean;
  /** A statement waits for up to 60 s before it runs. */
  readonly databaseDelays?: boolean;
  /** All database connections of a process are reset before a statement runs, including the idle ones. */
  readonly databaseDisconnects?: boolean;
  /** The database commits a change or a row lock, and the connection is reset before the response. */
  readonly databaseLostResponses?: boolean;
  /** A request gets the status 503 without reaching its handler. */
  readonly httpErrors?: boolean;
  /** A handler runs, and its response takes up to 60 s. */
  readonly httpDelays?: boolean;
  /** A connection is closed before its request reaches the handler. */
  readonly httpDisconnects?: boolean;
  /** A handler runs for a write, and the connection is closed before the response. */
  readonly httpLostResponses?: boolean;
}

/** The operations of the {@link Store}, and of its transactions. Values are stored as JSON. */
export interface StoreOperations {
  /** Resolves with the value of a key, or with `undefined` if the key does not exist. */
  get<Value = unknown>(key: string): Promise<Value | undefined>;
  /**
   * Sets the value of a key. Outside a transaction, a write that was sent takes effect even if the process then
   * crashes.
   */
  set(key: string, value: unknown): Promise<void>;
  /** Deletes a key. */
  delete(key: string): Promise<void>;
  /** Resolves with the entries whose keys start with the prefix, in the order in which they were last written. */
  entries<Value = unknown>(prefix?: string): Promise<StoreEntry<Value>[]>;
}

/**
 * A key-value database for the effects that you want to check. All processes share it. It survives crashes and never
 * fails, and each call takes 2 to 10 ms.
 *
 * To model a side effect such as sending an email, write it under a random key, so that a repetition leaves a second
 * entry.
 */
export interface Store extends StoreOperations {
  /**
   * Runs a serializable transaction: all of its writes take effect, or none. If another process changes what it has
   * read, `body` is called again.
   *
   * @example
   * ```js
   * await store.transaction(async (tx) => {
   *   const balance = (await tx.get("balance")) ?? 0;
   *   await tx.set("balance", balance + 450);
   * });
   * ```
   */
  transaction<Result>(body: (transaction: StoreOperations) => Result | Promise<Result>): Promise<Result>;
}

/** A key of the {@link Store}, with its value. */
export interface StoreEntry<Value = unknown> {
  readonly key: string;
  readonly value: Value;
}

/** The argument of the check: the state of the topics, the groups, the databases and the store at one moment. */
export interface RunResult {
  /** The seed of the run. */
  readonly seed: number;
  /** The names of all topics, except the internal ones. */
  readonly topics: readonly string[];
  /**
   * Returns a topic's committed records, by partition and offset.
   *
   * @throws Error if the topic does not exist.
   */
  records(topic: string): TopicRecord[];
  /**
   * Returns the requests of a list in the option `requests`, with their outcomes.
   *
   * @throws Error if there is no such list.
   */
  requests(name: string): SentRequest[];
  /**
   * Returns a consumer group or share group.
   *
   * @throws Error if the group does not exist.
   */
  group(id: string): GroupResult;
  /** Reads what is committed in the default database. Rejects without the `postgres` option. */
  readonly sql: Sql;
  /**
   * Returns one of `postgres.databases`.
   *
   * @throws Error if the database is not declared.
   */
  database(name: string): { readonly sql: Sql };
  /** The contents of the {@link Store}. Its `get` and `entries` are like the store's own, but synchronous. */
  readonly store: {
    /** Returns the value of a key, or `undefined`. */
    get<Value = unknown>(key: string): Value | undefined;
    /** Returns the entries whose keys start with the prefix, in the order in which they were last written. */
    entries<Value = unknown>(prefix?: string): StoreEntry<Value>[];
  };
}

/** A record that the check has read from a topic. */
export interface TopicRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** Milliseconds since the Unix epoch. */
  readonly timestamp: number;
  /** The key, decoded as UTF-8. */
  readonly key: string | null;
  /** The value, decoded as UTF-8. */
  readonly value: string | null;
  /** The header values by name, decoded as UTF-8. A repeated header has its last value. */
  readonly headers: Readonly<Record<string, string | null>>;
  /** The raw key. */
  readonly keyBytes: Uint8Array | null;
  /** The raw value. */
  readonly valueBytes: Uint8Array | null;
  /** All headers in order, with their raw values. */
  readonly headerList?: readonly { readonly key: string; readonly value: Uint8Array | null }[];
}

/** The progress of a consumer group or share group. */
export interface GroupResult {
  /** The group id. */
  readonly id: string;
  /** The partitions of the topics that the group subscribes to or has committed offsets for. */
  readonly partitions: readonly GroupPartition[];
}

/** A group's progress in one partition. */
export interface GroupPartition {
  readonly topic: string;
  readonly partition: number;
  /** The committed offset, or null if the group has not committed one. */
  readonly committed: number | null;
  /** Number of records that the group has yet to consume. Transaction markers and aborted records do not count. */
  readonly lag: number;
}

/** The result of a simulation in which every seed passed. */
export interface SimulationSummary {
  /** One summary for each seed. */
  readonly runs: readonly RunSummary[];
}

/** The summary of a run that passed. */
export interface RunSummary {
  readonly seed: number;
  /** A hash of everything that happened. Two runs with the same hash were identical. */
  readonly trace: string;
  /** The duration of the run, in simulated time. */
  readonly simulatedMs: number;
  /** Number of faults that occurred. */
  readonly faults: number;
  /** The uncaught errors after which processes were restarted. */
  readonly errors: readonly string[];
}

/** The reason for a `SimulationError`. */
export type FailureKind =
  /** The check threw. */
  | "check"
  /** A process failed an assertion or keeps crashing, or an HTTP handler threw. */
  | "process"
  /** A process used something that is not simulated, such as the real network or a worker thread. */
  | "escape"
  /** A run exceeded `maxEvents`, a callback is in an endless loop, or a database transaction never ends. */
  | "limit"
  /** Two runs of one seed differed, usually because of state in a module variable. */
  | "nondeterminism"
  /** A bug in Chronik. */
  | "internal";
