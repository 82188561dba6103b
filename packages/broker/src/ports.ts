import type {
  AnyApi,
  BatchHeader,
  CompressionCodec,
  Decompression,
  RecordRules,
  RecordsReport,
} from "@chronik/kafka-protocol";
import type { RecordsSummary } from "@chronik/kafka-protocol/internal";
import type { NodeId, RaftNetwork } from "@chronik/raft-core";
import type { Buffers, Disk, ReplicationNetwork, TimerHandle, VerifyingReader } from "@chronik/wal";
import type { ClusterEventListener, Logger, LogLevelControl, ProduceTracer } from "./monitoring-ports.ts";

export type * from "./monitoring-ports.ts";

/**
 * A monotonic clock and a wall clock. Consistency never depends on the wall clock, which only timestamps records and
 * ages segments.
 */
export interface Clock {
  /** Milliseconds since an arbitrary start, possibly fractional. Never decreases. */
  monotonicMs(): number;
  /** Whole milliseconds since the Unix epoch. */
  nowMs(): number;
}

/** The node's event loop. */
export interface Timers {
  /** Calls back once after `delayMs`; 0 means in a later event loop turn. */
  set(delayMs: number, callback: () => void): TimerHandle;
  /**
   * Calls back once at the end of the current event loop turn, before any timer. Used to batch a turn's work into one
   * write.
   */
  defer(callback: () => void): void;
}

/** The source of all randomness, so that a run can be replayed from its seed. */
export interface Random {
  /** An integer in `[0, bound)`. */
  below(bound: number): number;
  /** A version 4 UUID as 32 lower-case hexadecimal digits, never the zero UUID. */
  uuid(): string;
}

/** The address at which other nodes reach a node. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** The network between nodes. The node's owner passes incoming messages and connection events to the node. */
export interface PeerNetwork {
  readonly raft: RaftNetwork;
  readonly replication: ReplicationNetwork;
  /** Sets the peers and their addresses. Connections to other nodes are closed, and unchanged ones are kept. */
  setPeers(peers: ReadonlyMap<NodeId, Address>): void;
  /**
   * Sets the cluster instance id to send with every Raft message; the receiver passes it to `BrokerNode.onRaftMessage`.
   * Optional for networks that cannot carry it.
   */
  setClusterInstanceId?(clusterInstanceId: number): void;
  /**
   * Sets the number of times this node has opened its data directory, to send in every handshake. Called before
   * anything is sent.
   */
  setDirectoryStarts?(starts: number): void;
  /** Sets the registered process of each node, which takes precedence over another process with the same node id. */
  setRegisteredIncarnations?(incarnations: ReadonlyMap<NodeId, number>): void;
  /** Returns whether the last attempt to connect to a peer found no listener at its address. Default: false. */
  isPortClosed?(node: NodeId): boolean;
  /**
   * Sends a request to any address, where `BrokerNode.onPeerRequest` handles it. Calls `done` once, asynchronously,
   * with the response or an error, and never after the network is closed. The error's `code` is `handshakeTimeout` if
   * the address accepts the connection but does not respond.
   *
   * @param options With `moreFollow`, the network may keep the connection for further requests, and a request may be up
   * to 1 MB.
   */
  ask(
    address: Address,
    request: Uint8Array,
    done: (result: Uint8Array | Error) => void,
    options?: { readonly moreFollow?: boolean; readonly timeoutMs?: number },
  ): void;
}

/** A connection between two nodes opened or closed. Reported by the owner of the {@link PeerNetwork}. */
export interface PeerConnectionEvent {
  readonly node: NodeId;
  readonly channel: "raft" | "replication";
  /** Which side dialed. Messages flow from the dialer to the acceptor. */
  readonly direction: "outgoing" | "incoming";
  readonly state: "up" | "down";
  /** The incarnation at the other end; see `connectionIncarnation`. */
  readonly incarnation: number;
  /** The highest feature level that the other node supports. Set for incoming connections; 0 if not sent. */
  readonly featureLevel?: number;
  /** The other node's directory id. Set for incoming connections; empty if not sent. */
  readonly directoryId?: string;
  /** Number of times that node has opened its data directory. Set for incoming connections; 0 if not sent. */
  readonly directoryStarts?: number;
  /** Why the connection closed. The code `silent` means a timeout. Any other close suggests that the peer crashed. */
  readonly error?: { readonly code: string } | null;
}

/** A handshake between two nodes was rejected. Reported by the owner of the {@link PeerNetwork}. */
export interface PeerRefusalEvent {
  /** `incoming` if this node has rejected the other. */
  readonly direction: "outgoing" | "incoming";
  /** The other node; null if it did not identify itself. */
  readonly node: NodeId | null;
  /** A `RefusalReason` of `@chronik/transport-tcp`, such as `unknownNode` if the dialer is not the acceptor's peer. */
  readonly reason: string;
}

/** One accepted client connection. */
export interface ClientConnection {
  /** Name of the listener it came in on, e.g. `PLAINTEXT`. */
  readonly listener: string;
  /** The peer's address, e.g. `/127.0.0.1`, as Kafka shows it in group descriptions. */
  readonly clientHost: string;
  /**
   * Queues the chunks in order and references them until they are written. Returns false if the connection's limit is
   * exceeded; `ClientSession.drained` then follows.
   *
   * @param onWritten May be called once the chunks are no longer referenced. Their memory is then reused.
   * @param mayTransfer Whether the buffer of a chunk may be transferred to another thread during this call.
   */
  write(chunks: readonly Uint8Array[], onWritten?: () => void, mayTransfer?: (chunk: Uint8Array) => boolean): boolean;
  /** The principal from the client's certificate, as in `RequestOrigin.principal`. Default: anonymous. */
  readonly principal?: string;
  /** Marks an in-process client, which is allowed everything. Never set it for a network connection. Default: false. */
  readonly isOwn?: boolean;
  /**
   * Lets the session keep the buffers passed to `ClientSession.data` instead of copies of them. They must then never be
   * modified. Default: false.
   */
  readonly zeroCopy?: boolean;
  /** Requires clients of this listener to authenticate first. Default: no authentication. */
  readonly sasl?: SaslProvider;
  /** Called once, when the client first completes SASL authentication. */
  authenticated?(): void;
  /** Number of written bytes that the client has read. Default: unknown, and stalled clients are not closed. */
  readonly takenBytes?: number;
  /** Pauses the calls to `ClientSession.data`. */
  pause(): void;
  /** Resumes the calls to `ClientSession.data`. */
  resume(): void;
  /**
   * Closes the connection; `ClientSession.closed` follows. `reason` is logged, even if this is called from `closed`.
   */
  close(reason: string): void;
  /** Closes the connection immediately and discards queued data, for a client that does not read. Default: `close`. */
  abort?(reason: string): void;
  /**
   * Ends the stream to the client after the queued data, and discards later writes. `ClientSession.data` is still called
   * until the client closes its side. Default: nothing happens.
   */
  halfClose?(): void;
}

/** Authenticates clients with SASL. */
export interface SaslProvider {
  /** The enabled mechanisms by Kafka name, e.g. `SCRAM-SHA-256`. */
  readonly mechanisms: readonly string[];
  /**
   * Starts an exchange.
   * @param mechanism One of {@link mechanisms}.
   */
  begin(mechanism: string, credentials: Credentials): SaslExchange;
  /** Maximum request size in bytes before authentication. Default: 512 KB. */
  readonly requestBytesMax?: number;
  /** Delay before a failed authentication is reported and the client disconnected. Default: 100 ms. */
  readonly failureDelayMs?: number;
  /** Time after which a client must re-authenticate (KIP-368). 0, the default, means never. */
  sessionMsMax?(mechanism: string): number;
  /**
   * Whether the listener's configuration no longer has a user who authenticated with this mechanism. The broker then
   * closes that user's connections. Default: false.
   */
  isUserRemoved?(mechanism: string, user: string): boolean;
}

/** The authentication exchange of one client. */
export interface SaslExchange {
  /** Processes the client's next message. Calls `done` once, possibly synchronously. No step follows a final one. */
  next(message: Uint8Array, done: (step: SaslStep) => void): void;
}

/** The outcome of one step of a {@link SaslExchange}: it continues, authenticates the client, or rejects it. */
export type SaslStep =
  | {
      readonly kind: "goesOn";
      readonly answer: Uint8Array;
      /**
       * Set if authentication has failed and the response reports that in the mechanism's own format. Used for logging,
       * as in `refused`.
       */
      readonly failure?: string;
    }
  | {
      readonly kind: "signedIn";
      readonly answer: Uint8Array;
      readonly principal: string;
      /** When the client's credential expires, by `Clock.nowMs`. Default: never. */
      readonly endsAtMs?: number;
      /** Set if the client used a delegation token. Such a client cannot create tokens. */
      readonly hasDelegationToken?: true;
      /** The delegation token that the client used. The broker closes the connection when the token is removed. */
      readonly delegationTokenId?: string;
      /**
       * Whether the credential has been changed or removed since. The broker then closes the connection. It calls this
       * before each request and after a dynamic configuration has changed, so it must be fast. Default: false.
       */
      readonly isRevoked?: () => boolean;
    }
  | {
      readonly kind: "refused";
      /** The message for the client. Must not help it guess credentials. */
      readonly reason: string;
      /** The user and the cause, without secrets. Default: `reason`. */
      readonly log?: string;
      /** Set if the failure is not the client's fault. It is disconnected without a response, so that it retries. */
      readonly mayRetry?: true;
    };

/** The credentials in the cluster metadata. */
export interface Credentials {
  /**
   * Returns a user's SCRAM credential, or undefined if there is none.
   *
   * @param mechanism `SCRAM-SHA-256` or `SCRAM-SHA-512`.
   */
  scram(mechanism: string, user: string): ScramCredential | undefined;
  /** Returns undefined for an unknown or expired token. */
  delegationToken(tokenId: string): DelegationTokenSecret | undefined;
}

/** What a server stores instead of a password, as defined by RFC 5802. */
export interface ScramCredential {
  readonly salt: Uint8Array;
  readonly iterations: number;
  readonly storedKey: Uint8Array;
  readonly serverKey: Uint8Array;
}

/** What a SASL provider needs to authenticate a client that presents a delegation token. */
export interface DelegationTokenSecret {
  /** The principal that the token represents, e.g. `User:alice`. */
  readonly owner: string;
  /** The token's password, in base64. */
  readonly hmac: string;
  readonly expiresAtMs: number;
}

/** Hash functions for credentials and delegation tokens. */
export interface Hashing {
  /** HMAC (RFC 2104). */
  hmac(hash: HashName, key: Uint8Array, message: Uint8Array): Uint8Array;
  /** Returns the digest of the bytes. */
  hash(hash: HashName, bytes: Uint8Array): Uint8Array;
  /**
   * Salts a password as SCRAM does (`Hi` in RFC 5802). Without this method, a user's PLAIN password is assumed to
   * differ from its new SCRAM password.
   */
  saltPassword?(hash: HashName, password: string, salt: Uint8Array, iterations: number): Uint8Array;
}

/** A hash function that the {@link Hashing} port supports. */
export type HashName = "sha256" | "sha512";

/** The broker's side of one client connection. */
export interface ClientSession {
  /**
   * Passes received bytes, in any fragmentation. The caller may reuse the buffer, unless it has set
   * `ClientConnection.zeroCopy`.
   *
   * @throws TypeError if `bytes` is not a `Uint8Array`.
   */
  data(bytes: Uint8Array): void;
  /** Like {@link data}, but the caller may reuse the buffer even if it has set `ClientConnection.zeroCopy`. */
  transientData?(bytes: Uint8Array): void;
  /**
   * Returns the unfilled part of a large request that is arriving, if any. Bytes that are read into its start and
   * passed to `data` as a view of it are not copied.
   */
  receiveBuffer?(): Uint8Array | null;
  /** Reports that the connection accepts data again, after `ClientConnection.write` has returned false. */
  drained(): void;
  /** Reports that the connection has closed, whichever side closed it. */
  closed(): void;
}

/** Validates the records of compressed batches on worker threads, because decompression is slow. */
export interface RecordsReader {
  /**
   * Runs `checkBatchRecords`. Calls `done` once; calls may complete in any order.
   *
   * @param batch Must not change until `done`.
   */
  read(batch: Uint8Array, header: BatchHeader, rules: RecordRules, done: (report: RecordsReport) => void): void;
}

/** The subjects of a schema registry, for topics that validate schema ids. */
export interface SubjectDirectory {
  /** Why the registry rejects new schemas although its topic is usable, with the remedy. Default: null. */
  readonly problem?: string | null;
  /**
   * Calls `done` once, asynchronously, with whether a live version of the subject has the schema, or with an error if
   * the registry is unavailable. The result covers every change that was acknowledged before the call, on any node.
   *
   * @param id A schema id, or a GUID in lowercase with hyphens.
   */
  hasSchema(subject: string, id: number | string, done: (result: boolean | Error) => void): void;
  /**
   * Appends records that a client has produced to `_schemas`. Calls `done` once, asynchronously: with null when they are
   * committed, with the reason if they are not allowed, or with an error. Default: they are appended like any others.
   */
  addRecords?(
    records: readonly { readonly key: Uint8Array | null; readonly value: Uint8Array | null }[],
    origin: Pick<RequestOrigin, "principal" | "clientHost">,
    done: (result: string | null | Error) => void,
  ): void;
}

/** Recompresses batches on worker threads, for topics that set `compression.type`. */
export interface BatchRecompressor {
  /**
   * Runs `recompressBatch` on a whole batch. Calls `done` once, asynchronously; calls may complete in any order. The
   * result is null if the records cannot be decompressed, which the following validation reports.
   *
   * @param batch Must not change until `done`.
   */
  recompress(batch: Uint8Array, to: CompressionTarget, done: (batch: Uint8Array | null) => void): void;
}

/** The codec and level with which a batch is recompressed. */
export interface CompressionTarget {
  readonly codec: CompressionCodec;
  /** As Kafka's `compression.<codec>.level`. Ignored by codecs without levels. */
  readonly level: number;
}

/** A compaction job for one whole batch. Can be sent to a worker thread. */
export interface BatchJob {
  readonly batch: Uint8Array;
  /** In shared memory, and used exclusively by the job until it is done. */
  readonly keys: KeyTable;
  /** Null to collect the batch's keys; otherwise the rules for cleaning it. */
  readonly rules: JobRules | null;
}

/** The last offset of each key in a range of a log. */
export interface KeyTable {
  readonly hashKey: HashKey;
  readonly words: Int32Array;
  readonly offsets: Float64Array;
  readonly size: number;
}

/** A random hash key that is secret to the process. */
export type HashKey = readonly [number, number, number, number];

/** Determines which records of a batch are retained. */
export interface JobRules {
  /** Records at or after this offset are left unchanged. */
  readonly endOffset: number;
  /** The time against which tombstones expire; −Infinity if none may expire. */
  readonly nowMs: number;
  /** The start of the retention period for tombstones that are seen for the first time. */
  readonly stampMs: number;
  readonly deleteRetentionMs: number;
  /** Whether all replicas have caught up. Otherwise one of them could miss a removed tombstone. */
  readonly tombstonesMayGo: boolean;
  /** Whether a batch without records has to keep its header. */
  readonly needsHeader: boolean;
}

/** The result of a {@link BatchJob}. */
export interface BatchJobResult {
  /** Number of keys in the table. */
  readonly keyCount: number;
  /** False if the records cannot be decoded. */
  readonly readable: boolean;
  /** Null if nothing of the batch is retained. */
  readonly cleaned: Uint8Array | "same" | null;
}

/** Runs jobs on a worker thread, one at a time. */
export interface BatchJobRunner {
  /** Calls `done` once, asynchronously. The batch may then be reused. */
  run(job: BatchJob, done: (result: BatchJobResult) => void): void;
}

/** The lifetime of a client connection, for state that is tied to it. */
export interface ConnectionLifetime {
  readonly isOver: boolean;
  /** Callbacks that are called once when the connection closes. */
  readonly atEnd: Set<(connection: ConnectionLifetime) => void>;
  /** See `ClientConnection.halfClose`. */
  halfClose?(): void;
}

/** The principal and source of a request. */
export interface RequestOrigin {
  /** In Kafka's ACL format: `User:` and a name. */
  readonly principal: string;
  /** As in `ClientConnection.clientHost`. */
  readonly clientHost: string;
  readonly listener: string;
}

/** A client's quota for one request. Exceeding it throttles the client after the response. */
export interface RequestQuota {
  /** Maximum bytes that one fetch should return. */
  readonly fetchedBytesMax: number;
  /** Charges the bytes that a fetch is about to return. If it returns false, the fetch must return no records. */
  takeFetched(bytes: number): boolean;
  /** Whether partition creations and deletions are limited. */
  readonly limitsMutations: boolean;
  /** Charges partition mutations in advance. If it returns false, they must not be performed. */
  takeMutations(partitions: number): boolean;
}

/** What a handler knows about its request's client and connection. */
export interface RequestContext extends RequestOrigin {
  readonly apiVersion: number;
  readonly clientId: string | null;
  /** Present if the client has a quota for this kind of request. */
  readonly quota?: RequestQuota;
  /** Whether the client authenticated with a delegation token. Default: false. */
  readonly hasDelegationToken?: boolean;
  /** As in `ClientConnection.isOwn`. */
  readonly isOwn?: boolean;
  /** Whether the client may read a topic. For fetch and share sessions. Absent if it may read all. */
  mayRead?(topic: string): boolean;
  /**
   * Whether the client may describe a topic. For the regular expressions of ConsumerGroupHeartbeat. Absent if it may
   * describe all.
   */
  maySee?(topic: string): boolean;
  /** Default: no per-connection state is kept between requests. */
  readonly connection?: ConnectionLifetime;
  /** The memory budget for records in the response. Default: unlimited. */
  readonly responseMemory?: ResponseMemoryBudget;
  /**
   * Lets the request's memory be reused. Only a handler that keeps no view of it may call this. Absent if the memory is
   * not from `BrokerPorts.buffers`.
   */
  releaseRequest?(): void;
  /**
   * Returns the summary of a batch in a Produce request, if a network thread has verified its checksum and its records.
   *
   * @internal
   */
  summaryOf?(batch: Uint8Array): RecordsSummary | undefined;
  /**
   * Calls back when the response has been written, and never if the connection closes first.
   *
   * @param mayTransfer Whether only the response uses the buffer of a chunk. Default: false.
   */
  afterResponse?(callback: () => void, mayTransfer?: (chunk: Uint8Array) => boolean): void;
  /** Called when a Fetch stops waiting for records, so that latency metrics can exclude the wait. */
  woken?(): void;
  /** Closes the connection: the only way to report the failure of a request that gets no response. */
  close(reason: string): void;
}

/** One connection's share of the response memory pool. */
export interface ResponseMemoryBudget {
  /** Number of bytes that may be read for the client now; `Infinity` if memory is not short. */
  readonly bytesMax: number;
  /**
   * Waits for more memory. Calls `proceed` once, asynchronously, unless the connection closes first. Up to
   * `turnBytesMax`, or one larger batch, is then available.
   *
   * @param onClosed Called instead of `proceed` when the connection closes, or immediately if it has closed.
   */
  wait(proceed: () => void, onClosed?: () => void): void;
  readonly turnBytesMax: number;
}

/** A request that has been decoded but not handled yet. */
export interface InterceptedRequest {
  readonly api: AnyApi;
  /** May contain views of memory that changes during and after handling. */
  readonly body: unknown;
  readonly context: RequestContext;
  /** Resolves a topic id in the request to its name. */
  topicName(topicId: string): string | undefined;
  /** Handles the request normally. The callback gets the response, or null if there is none. */
  handle(callback: (response: unknown) => void): void;
  /** Sends a response of the API, or none for null. Call it at most once, now or later. */
  respond(response: unknown): void;
}

/** Intercepts each client request before it is handled. */
export type InterceptRequest = (request: InterceptedRequest) => void;

/** Kafka's ACL resource types. */
export type ResourceType = "cluster" | "topic" | "group" | "transactionalId" | "delegationToken" | "user";

/** Kafka's ACL operations. */
export type ResourceOperation =
  | "read"
  | "write"
  | "create"
  | "delete"
  | "alter"
  | "describe"
  | "clusterAction"
  | "describeConfigs"
  | "alterConfigs"
  | "idempotentWrite"
  | "createTokens"
  | "describeTokens"
  | "twoPhaseCommit";

/** Authorizes operations. It is called during request handling, so it must decide synchronously. */
export interface Authorizer {
  /**
   * Whether the client may perform the operation on the resource.
   *
   * @param name The resource name; `kafka-cluster` for the cluster.
   */
  allows(client: RequestOrigin, operation: ResourceOperation, type: ResourceType, name: string): boolean;
  /** Whether the client may be allowed this operation on any resource of the type. */
  allowsAny(client: RequestOrigin, operation: ResourceOperation, type: ResourceType): boolean;
  /** Explains a denial, for the log. Optional. */
  reason?(client: RequestOrigin, operation: ResourceOperation, type: ResourceType, name: string): string;
}

/**
 * Dynamic listener settings: certificates and PLAIN users. Names have the form
 * `listener.name.ssl.ssl.keystore.location`.
 */
export interface ListenerSettings {
  /** Returns why setting this name would not take effect, or null if it would. Default: every name takes effect. */
  whyIneffective?(name: string): string | null;
  /** Validates settings without applying them. Calls back once, asynchronously, with the problem or null. */
  check(settings: ReadonlyMap<string, string>, done: (problem: string | null) => void): void;
  /** Applies these settings over the startup configuration. Files are reread even if the settings are unchanged. */
  use(settings: ReadonlyMap<string, string>): void;
  /**
   * Returns the passwords that a PLAIN user has on this node's listeners now. The broker revokes the user's delegation
   * tokens when one of them is changed or removed. Default: none.
   */
  plainPasswords?(user: string): readonly string[];
  /**
   * Disables the PLAIN passwords that match, and enables all others again.
   *
   * @internal
   */
  disablePlainPasswords?(matches: (user: string, password: string) => boolean): void;
}

/** Simulated time that passes for clients and their data, but not for the node itself. */
export interface SkippingTime {
  /** Total skipped time in whole milliseconds. Never decreases. */
  readonly skippedMs: number;
  /** Timers for group member sessions, which include skipped time. */
  readonly timers: Timers;
  /** Timers for periodic expiration checks, which may fire early. */
  readonly expirationTimers: Timers;
  /** Returns the time that determines the age of records retained for `ageMs`, given the node's own time `nowMs`. */
  recordsNowMs(nowMs: number, ageMs: number): number;
}

/** All of a node's external dependencies. */
export interface BrokerPorts {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly disk: Disk;
  /** Allocates a possibly uninitialized buffer for disk reads and client requests. Default: a new `Uint8Array`. */
  readonly allocate?: (sizeBytes: number) => Uint8Array;
  /**
   * Reusable memory for requests, reads and replication. With it, the other ports must not keep a view of a batch after
   * their work on it has ended. Default: every buffer is new.
   */
  readonly buffers?: Buffers | undefined;
  /** Reads large ranges of recent records for consumers. Default: they are read on the event loop. */
  readonly verifyingReader?: VerifyingReader;
  readonly network: PeerNetwork;
  /** Decompresses small produced batches, and batches that timestamp lookups or compaction decode. */
  readonly decompression: Decompression;
  /** Validates large produced batches that no network thread has. Default: {@link decompression}, on the event loop. */
  readonly recordsReader?: RecordsReader;
  /** Default: batches are stored as produced. */
  readonly recompressor?: BatchRecompressor;
  /** Default: topics that validate schema ids reject every record that has one. */
  readonly subjects?: SubjectDirectory | undefined;
  /** Runs expensive compaction jobs. Default: they run on the event loop. */
  readonly compactionThread?: BatchJobRunner;
  /**
   * Compresses what compaction retains of a compressed batch; every client supports gzip. Must neither keep nor modify
   * its argument.
   */
  readonly gzip: (bytes: Uint8Array) => Uint8Array;
  readonly logger: Logger;
  /** Lets clients read and change the level of {@link logger}. Default: they cannot. */
  readonly logLevel?: LogLevelControl | undefined;
  /**
   * Subscribes to failed assertions anywhere in the process, and returns a function that unsubscribes. Without it, a
   * failed assertion is only thrown, and the owner must end the node when an exception is uncaught.
   */
  readonly onViolation?: (listener: (error: Error) => void) => () => void;
  /** Receives events for the whole cluster, including those that this node does not log. Default: none. */
  readonly onEvent?: ClusterEventListener;
  /** Default: SCRAM credentials and delegation tokens are unavailable. */
  readonly hashing?: Hashing;
  /** Default: every request is handled. */
  readonly intercept?: InterceptRequest;
  /** Default: everything is allowed. */
  readonly authorizer?: Authorizer;
  /** Default: no request is traced. */
  readonly produceTracer?: ProduceTracer;
  /** Default: dynamic listener settings have no effect. */
  readonly listenerSettings?: ListenerSettings;
  /** Default: {@link clock} and {@link timers}. */
  readonly clientTime?: SkippingTime;
}
