import type {
  AnyApi,
  BatchHeader,
  CompressionCodec,
  Decompression,
  RecordRules,
  RecordsReport,
} from "@chronik/kafka-protocol";
import type { NodeId, RaftNetwork } from "@chronik/raft-core";
import type { Disk, ReplicationNetwork, TimerHandle } from "@chronik/wal";
import type { ClusterEventListener, Logger, ProduceTracer } from "./monitoring-ports.ts";

export type * from "./monitoring-ports.ts";

/** Two clocks: nothing about consistency depends on the wall clock (it stamps records and ages segments). */
export interface Clock {
  /** Milliseconds since an arbitrary start; never goes back. May have a fraction. */
  monotonicMs(): number;
  /** Milliseconds since the Unix epoch, whole. */
  nowMs(): number;
}

/** The node's event loop. */
export interface Timers {
  /** Calls back once after `delayMs`; 0 means on a later turn. */
  set(delayMs: number, callback: () => void): TimerHandle;
  /** Calls back once when what this turn does is done, before any timer: where a turn's work is gathered into one write. */
  defer(callback: () => void): void;
}

/** Where every random choice comes from, so that a run can be replayed from its seed. */
export interface Random {
  /** An integer in `[0, bound)`. */
  below(bound: number): number;
  /** A version 4 UUID as 32 lower-case hexadecimal digits, never the zero UUID. */
  uuid(): string;
}

/** Where other nodes reach a node. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** The network between nodes. Incoming messages and connection events are handed to the node by its owner. */
export interface PeerNetwork {
  readonly raft: RaftNetwork;
  readonly replication: ReplicationNetwork;
  /** Whom to be connected with, and where they are: connections to others end, and those that stay the same stay. */
  setPeers(peers: ReadonlyMap<NodeId, Address>): void;
  /**
   * Tells the others with every Raft message, from now on, to which cluster this node belongs: what they hand to `BrokerNode.onRaftMessage`. A
   * network that cannot say it does without.
   */
  setBirth?(birth: number): void;
  /** Tells the others, whenever it connects, how often this node has opened its data folder. Called before anything is sent. */
  setDirectoryStarts?(starts: number): void;
  /** Sets the registered process of each node, which takes precedence over another process with the same node id. */
  setRegisteredIncarnations?(incarnations: ReadonlyMap<NodeId, number>): void;
  /**
   * Asks whoever listens at an address, who need not be a peer: there, `BrokerNode.onQuestion` answers. `done` is called once, later, with
   * the answer or with why there is none, whose `code` is `handshakeTimeout` where somebody listens and does not answer; not at all where the
   * network was closed.
   *
   * @param options With `moreFollow` the network may keep what it needs for the next question to the same address, and the question may have up to
   * 1 MB.
   */
  ask(
    address: Address,
    question: Uint8Array,
    done: (result: Uint8Array | Error) => void,
    options?: { readonly moreFollow?: boolean; readonly timeoutMs?: number },
  ): void;
}

/** A connection between two nodes came up or broke. Told by the owner of the {@link PeerNetwork}. */
export interface PeerConnectionEvent {
  readonly node: NodeId;
  readonly channel: "raft" | "replication";
  /** Who dialled: messages flow from the dialer to the acceptor. */
  readonly direction: "outgoing" | "incoming";
  readonly state: "up" | "down";
  /** The process life on the other end; see `connectionIncarnation`. */
  readonly incarnation: number;
  /** The highest feature level that the node on the other end can read. Comes with incoming connections; 0 where it is not said. */
  readonly featureLevel?: number;
  /** The data folder of the node on the other end. Comes with incoming connections; empty where it is not said. */
  readonly directoryId?: string;
  /** How often that node has opened it. Comes with incoming connections; 0 where it is not said. */
  readonly directoryStarts?: number;
}

/** One accepted client connection. */
export interface ClientConnection {
  /** Name of the listener it came in on, e.g. `PLAINTEXT`. */
  readonly listener: string;
  /** The peer's address, e.g. `/127.0.0.1`, as Kafka shows it in group descriptions. */
  readonly clientHost: string;
  /**
   * Queues the chunks, in order, and keeps reference to them until they are written out. False: more is queued than the
   * connection's limit; `ClientSession.drained` follows.
   */
  write(chunks: readonly Uint8Array[]): boolean;
  /** Who the client is by its certificate, as in `RequestOrigin.principal`. Default: nobody in particular. */
  readonly principal?: string;
  /** The process itself asks: it may do everything. Never for what comes over a network. Default: false. */
  readonly isOwn?: boolean;
  /** Clients of this listener sign in before anything else. Default: they need not. */
  readonly signIn?: SignIn;
  /** Called once, when the client first completes SASL authentication. */
  authenticated?(): void;
  /** How many bytes of what was written the client has taken. Default: nobody knows, and none is closed for taking nothing. */
  readonly takenBytes?: number;
  /** Stops, and resumes, the calls to `ClientSession.data`. */
  pause(): void;
  resume(): void;
  /** Ends the connection; `ClientSession.closed` follows. `reason` is for the log, also where that is called from `closed`. */
  close(reason: string): void;
  /** The same, at once: the client does not read, and what waits for it is dropped. Default: `close`. */
  abort?(reason: string): void;
}

/** Finds out who clients are (SASL). */
export interface SignIn {
  /** Kafka's names of the mechanisms that clients can choose from, e.g. `SCRAM-SHA-256`. */
  readonly mechanisms: readonly string[];
  /** @param mechanism One of them. */
  begin(mechanism: string, credentials: Credentials): SignInExchange;
  /** The largest request in bytes of a client that has not signed in. Default: 512 KB. */
  readonly requestBytesMax?: number;
  /** How long a client waits until it hears that it has failed, and is disconnected. Default: 100 ms. */
  readonly failureDelayMs?: number;
  /** After how long a client has to sign in again (KIP-368). Default, and where that is 0: never. */
  sessionMsMax?(mechanism: string): number;
  /**
   * Whether the listener's configuration no longer has a user who authenticated with this mechanism. The broker then
   * closes that user's connections. Default: false.
   */
  isUserRemoved?(mechanism: string, user: string): boolean;
}

/** One client signs in. */
export interface SignInExchange {
  /** Takes what the client says next. `done` is called once, now or later, and never again after one that ends the exchange. */
  next(message: Uint8Array, done: (step: SignInStep) => void): void;
}

export type SignInStep =
  | {
      readonly kind: "goesOn";
      readonly answer: Uint8Array;
      /** The client has failed, and hears so from the answer, in the mechanism's own words. This is for the log, as in `refused`. */
      readonly failure?: string;
    }
  | {
      readonly kind: "signedIn";
      readonly answer: Uint8Array;
      readonly principal: string;
      /** When what the client showed ends, as of `Clock.nowMs`. Default: it does not. */
      readonly endsAtMs?: number;
      /** Such a client gets no tokens of its own. */
      readonly hasDelegationToken?: true;
      /** The delegation token that the client used. The broker closes the connection when the token is removed. */
      readonly delegationTokenId?: string;
    }
  | {
      readonly kind: "refused";
      /** For the client. Says nothing that helps to guess. */
      readonly reason: string;
      /** Who it was, and what was wrong, without anything secret. Default: `reason`. */
      readonly log?: string;
      /** It is not the client's fault: it is disconnected without a word, so that it tries again. */
      readonly mayRetry?: true;
    };

/** What the cluster's metadata says of users. */
export interface Credentials {
  /** @param mechanism `SCRAM-SHA-256` or `SCRAM-SHA-512`. */
  scram(mechanism: string, user: string): ScramCredential | undefined;
  /** Undefined where it has expired, too. */
  delegationToken(tokenId: string): DelegationTokenSecret | undefined;
}

/** What RFC 5802 has a server keep in place of a password. */
export interface ScramCredential {
  readonly salt: Uint8Array;
  readonly iterations: number;
  readonly storedKey: Uint8Array;
  readonly serverKey: Uint8Array;
}

export interface DelegationTokenSecret {
  /** Whom it stands for, e.g. `User:alice`. */
  readonly owner: string;
  /** What its holder uses as a password, in base64. */
  readonly hmac: string;
  readonly expiresAtMs: number;
}

/** What passwords, and what stands in their place, are checked and made with. */
export interface Hashing {
  /** HMAC (RFC 2104). */
  hmac(hash: HashName, key: Uint8Array, message: Uint8Array): Uint8Array;
  hash(hash: HashName, bytes: Uint8Array): Uint8Array;
}

export type HashName = "sha256" | "sha512";

/** The broker's side of one client connection. */
export interface ClientSession {
  /** Bytes as they came, any fragmentation. The session may keep views into them: the caller must not write to them again. */
  data(bytes: Uint8Array): void;
  /** What is missing of a large request, if one is arriving. Bytes that are read into its start, and handed to `data` as a view of it, are not copied. */
  receiveBuffer?(): Uint8Array | null;
  drained(): void;
  closed(): void;
}

/** Checks the records of compressed batches on other threads, since decompressing them takes long. */
export interface RecordsReader {
  /**
   * What `checkBatchRecords` says. `done` is called once, in any order among calls.
   *
   * @param batch Must not change until `done`.
   */
  read(batch: Uint8Array, header: BatchHeader, rules: RecordRules, done: (report: RecordsReport) => void): void;
}

/** Compresses batches anew, on other threads, for topics that say how their batches are stored (`compression.type`). */
export interface BatchRecompressor {
  /**
   * What `recompressBatch` makes of a whole batch. `done` is called once, later, in any order among calls; with null where its records cannot be
   * decompressed: whoever reads them next says why.
   *
   * @param batch Must not change until `done`.
   */
  recompress(batch: Uint8Array, to: CompressionTarget, done: (batch: Uint8Array | null) => void): void;
}

export interface CompressionTarget {
  readonly codec: CompressionCodec;
  /** As Kafka's `compression.<codec>.level`. What codecs do not have is ignored. */
  readonly level: number;
}

/** What is to be done with one whole batch of a log that is compacted. Can be sent to another thread. */
export interface BatchJob {
  readonly batch: Uint8Array;
  /** In shared memory. Nobody else uses it until the job is done. */
  readonly keys: KeyTable;
  /** Null to learn the batch's keys; else by what its records stay or go. */
  readonly rules: JobRules | null;
}

/** The last offset of each key, in a part of a log. */
export interface KeyTable {
  readonly hashKey: HashKey;
  readonly words: Int32Array;
  readonly offsets: Float64Array;
  readonly size: number;
}

/** Random words that nobody outside of the process knows. */
export type HashKey = readonly [number, number, number, number];

/** By what the records of a batch stay or go. */
export interface JobRules {
  /** Exclusive: what comes after stays as it is. */
  readonly endOffset: number;
  /** What a tombstone's time is compared with; −Infinity where none may be over. */
  readonly nowMs: number;
  /** From when on the time of a tombstone runs that is met first. */
  readonly stampMs: number;
  readonly deleteRetentionMs: number;
  /** Whether all replicas have what this one has: else one of them might never hear of a tombstone that goes. */
  readonly tombstonesMayGo: boolean;
  /** Whether a batch without records has to keep its header. */
  readonly needsHeader: boolean;
}

export interface BatchJobResult {
  /** Of the table. */
  readonly keyCount: number;
  /** False where the records cannot be decoded. */
  readonly readable: boolean;
  /** Null where nothing of the batch stays. */
  readonly cleaned: Uint8Array | "same" | null;
}

/** Does jobs on another thread, one at a time. */
export interface BatchJobRunner {
  /** `done` is called once, later. The batch may be used again then. */
  run(job: BatchJob, done: (result: BatchJobResult) => void): void;
}

/** A client's connection, for what lasts as long as it does. */
export interface ConnectionLife {
  readonly isOver: boolean;
  /** Are called once, when it is over. */
  readonly atEnd: Set<(connection: ConnectionLife) => void>;
}

/** Whose request it is, and where it came from. */
export interface RequestOrigin {
  /** As Kafka writes it in ACLs: `User:` and a name. */
  readonly principal: string;
  /** As in `ClientConnection.clientHost`. */
  readonly clientHost: string;
  readonly listener: string;
}

/** What a client may have now. Whatever goes beyond its quota makes it wait after the answer. */
export interface RequestQuota {
  /** The most that one fetch is to bring. */
  readonly fetchedBytesMax: number;
  /** Counts what a fetch is about to bring. False: that is too much for now, and it is to bring nothing. */
  takeFetched(bytes: number): boolean;
  /** Whether partitions count that are made or removed. */
  readonly limitsMutations: boolean;
  /** Counts them before it is done. False: there were too many, and it must not be done. */
  takeMutations(partitions: number): boolean;
}

/** What a handler may know of where its request came from. */
export interface RequestContext extends RequestOrigin {
  readonly apiVersion: number;
  readonly clientId: string | null;
  /** Present where the client has a quota for what the request does. */
  readonly quota?: RequestQuota;
  /** The client has signed in with one. Default: it has not. */
  readonly hasDelegationToken?: boolean;
  /** As in `ClientConnection.isOwn`. */
  readonly isOwn?: boolean;
  /** For Fetch, whose sessions remember topics: whether the client may read one, by its name. Absent where it may read all. */
  mayRead?(topic: string): boolean;
  /** For ConsumerGroupHeartbeat, whose regular expressions find topics: whether the client may know of one, by its name. Absent where it may know all. */
  maySee?(topic: string): boolean;
  /** Default: nothing is kept for the connection from one request to the next. */
  readonly connection?: ConnectionLife;
  /** Memory for the records that the client is sent. Default: there is enough. */
  readonly room?: AnswerRoom;
  /** For Fetch, which waits for new records: called when it does so no longer. How long that took says nothing of the node. Default: nobody asks. */
  woken?(): void;
  /** Ends the connection: the only way to report the failure of a request that gets no response. */
  close(reason: string): void;
}

/** What one connection may take of the memory that the answers of all have in common. */
export interface AnswerRoom {
  /** So many bytes may be read for the client now; `Infinity` where there is enough. */
  readonly bytesMax: number;
  /** For whoever needs more: `proceed` is called later, once, unless the connection ends before. Then up to `turnBytesMax` are there, or a larger batch. */
  wait(proceed: () => void): void;
  readonly turnBytesMax: number;
}

/** A request that has been decoded, and not been handled. */
export interface InterceptedRequest {
  readonly api: AnyApi;
  /** May have views of memory that changes when the request is handled, and afterwards. */
  readonly body: unknown;
  readonly context: RequestContext;
  /** The name of a topic that the request has the id of. */
  topicName(topicId: string): string | undefined;
  /** Does what the request asks for; `answer` gets the response, or null where there is to be none. */
  handle(answer: (response: unknown) => void): void;
  /** To be called at most once, now or later, with a response of the API, or null for none. */
  respond(response: unknown): void;
}

/** Decides what becomes of each request of a client. */
export type InterceptRequest = (request: InterceptedRequest) => void;

/** Kafka's kinds of resources that ACLs are about. */
export type ResourceType = "cluster" | "topic" | "group" | "transactionalId" | "delegationToken" | "user";

/** Kafka's operations on them. */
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

/** Says who may do what. It is asked while a request is handled, so it answers at once, from what it knows. */
export interface Authorizer {
  /** @param name The cluster's is `kafka-cluster`. */
  allows(client: RequestOrigin, operation: ResourceOperation, type: ResourceType, name: string): boolean;
  /** Whether there may be any resource of this type that the client may do this with. */
  allowsAny(client: RequestOrigin, operation: ResourceOperation, type: ResourceType): boolean;
  /** For the log: why it does not allow this. Default: it does not say. */
  reason?(client: RequestOrigin, operation: ResourceOperation, type: ResourceType, name: string): string;
}

/** What listeners have that changes while the node runs: their certificates, and the users of PLAIN. Names are as in `listener.name.ssl.ssl.keystore.location`. */
export interface ListenerSettings {
  /** Returns why setting this name would not take effect, or null if it would. Default: every name takes effect. */
  whyIneffective?(name: string): string | null;
  /** Calls back once, later, with why the listeners cannot have these, or with null where they can. Nothing changes yet. */
  check(settings: ReadonlyMap<string, string>, done: (problem: string | null) => void): void;
  /** These hold from now on, over those that the node was started with. Files are read again, even where the settings are the same. */
  use(settings: ReadonlyMap<string, string>): void;
}

/** Lets time pass for clients, and for what they have stored, that does not pass for the node itself. */
export interface ClientTime {
  /** All of it so far, in whole milliseconds: grows, and never shrinks. */
  readonly skippedMs: number;
  /** For the sessions of group members. They fire when so much time has passed, skipped time included. */
  readonly timers: Timers;
  /** For looking, every so often, for what is too old. They may fire sooner than they were set for. */
  readonly looks: Timers;
  /** The time by which records are old that are kept for `ageMs`; `nowMs` is what the node takes it for. */
  recordsNowMs(nowMs: number, ageMs: number): number;
}

/** Everything a node touches outside of itself. */
export interface BrokerPorts {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly disk: Disk;
  /** A buffer of so many bytes, for what is read from the disk and received from clients; its contents may be anything. Default: a new `Uint8Array`. */
  readonly allocate?: (sizeBytes: number) => Uint8Array;
  readonly network: PeerNetwork;
  /** For the records of small produced batches, and those that a look-up by time or compaction has to decode. */
  readonly decompression: Decompression;
  /** For those of large produced batches. Default: {@link decompression}, on the turn of the request. */
  readonly recordsReader?: RecordsReader;
  /** Default: batches are stored as they came. */
  readonly recompressor?: BatchRecompressor;
  /** For batches that compaction has much to do with. Default: they are worked on here. */
  readonly compactionThread?: BatchJobRunner;
  /** For what compaction leaves of a compressed batch: every client reads gzip. Neither keeps nor changes its argument. */
  readonly gzip: (bytes: Uint8Array) => Uint8Array;
  readonly logger: Logger;
  /**
   * Hears of what the whole cluster agrees on, and not only of what the log of this node tells. Default: nobody listens.
   */
  readonly onEvent?: ClusterEventListener;
  /** Default: users get neither SCRAM credentials nor delegation tokens here. */
  readonly hashing?: Hashing;
  /** Default: every request is handled. */
  readonly intercept?: InterceptRequest;
  /** Default: everybody may do everything. */
  readonly authorizer?: Authorizer;
  /** Default: no request is traced. */
  readonly produceTracer?: ProduceTracer;
  /** Default: nobody acts on them. */
  readonly listenerSettings?: ListenerSettings;
  /** Default: {@link clock} and {@link timers}. */
  readonly clientTime?: ClientTime;
}
