import { type Leadership, type Message, membersOf } from "@chronik/raft-core";
import type { ReplicationMessage } from "@chronik/wal";
import type { Scope } from "@chronik/wal/internal";
import type { BackupHost, BackupService, TierReader } from "../backup/index.ts";
import { checkBoolean, checkBytes, checkFunction, checkObject, omissible, withoutNulls } from "../checks.ts";
import { type BrokerOptions, normalizedOptions } from "../config/index.ts";
import {
  type DiskStall,
  formsMajority,
  HOW_TO_MIGRATE,
  PeerConnections,
  type StopVerdict,
} from "../controller/index.ts";
import { BrokerError, type BrokerErrorCode, ForgottenError } from "../errors.ts";
import type { Endpoint } from "../metadata/index.ts";
import {
  credentialsOf,
  credentialVersion,
  LEVELS,
  mayFollowRecovery,
  NO_NODE,
  PREVIOUS_RELEASE,
} from "../metadata/index.ts";
import { type MirrorSource, type mirrorSubsystem, type ReadOnlyTopics, readOnlyTopics } from "../mirror/index.ts";
import type {
  Authorizer,
  BrokerPorts,
  ClientConnection,
  ClientSession,
  PeerConnectionEvent,
  PeerRefusalEvent,
  RequestOrigin,
} from "../ports.ts";
import { authenticationServices, checkConnection, QuotaKeeper, Session, SessionMemory } from "../requests/index.ts";
import type { SchemaLog } from "../schema-log/index.ts";
import { authorizerOf, CLUSTER, hasHostAcls, isRestrictedAt, SubjectAuthorizer } from "../security/index.ts";
import { assembleNode, type NodeAssembly } from "./assembly.ts";
import { BrokerStats } from "./broker-stats.ts";
import { checkEndpoints, checkPlacement, checkValues } from "./check-init.ts";
import { handOver, ShutdownCallers } from "./shutdown.ts";
import { type NodeStanding, nodeStanding } from "./standing.ts";
import { type NodeStatus, nodeStatus } from "./status.ts";
import type { Storage, StorageTuning } from "./storage.ts";
import { NodeMetrics } from "./telemetry/node-metrics.ts";

/** How long a stopping node tries to hand over its partition leaderships. */
const LEAVE_TIMEOUT_MS = 5000;
/** Delay before a failed read-index request is retried. */
const READ_RETRY_MS = 100;
/** How long a stopping node waits for the Raft leadership transfer. */
const TRANSFER_TIMEOUT_MS = 1000;
const TRANSFER_POLL_MS = 10;
const NO_QUORUM = "this node is not connected to a majority of the voters";

/** The argument of the {@link BrokerNode} constructor. */
export interface BrokerNodeInit {
  readonly ports: BrokerPorts;
  readonly options: BrokerOptions;
  readonly storage?: StorageTuning;
  /** Creates the node's backup service. For Chronik's own server; it may change in any release. Default: no backup. */
  readonly createBackup?: ((host: BackupHost) => BackupService) | undefined;
  /** Used instead if there is no backup. For Chronik's own server; it may change in any release. Default: none. */
  readonly createTierReader?: ((host: BackupHost) => TierReader) | undefined;
  /** Creates the subsystem for mirrors. For Chronik's own server; it may change in any release. Default: none. */
  readonly createMirror?: typeof mirrorSubsystem | undefined;
  /** The cluster that the node may mirror. For Chronik's own server; it may change in any release. Default: none. */
  readonly mirrorSource?: MirrorSource | undefined;
  /** Called at most once, on a fatal error. The node acknowledges nothing afterward; exit the process. */
  readonly onFatal: (error: BrokerError) => void;
  /**
   * Called at most once, before registration, if the data directory is an older copy of the one that the cluster knows.
   * The node has not used it yet: shut down, give the directory a new id, and start again. {@link BrokerNode.recover}
   * throws the same error if it can detect this locally. Default: `onFatal`.
   */
  readonly onForgotten?: (error: ForgottenError) => void;
}

const INIT_NAMES: readonly (keyof BrokerNodeInit)[] = [
  "ports",
  "options",
  "storage",
  "createBackup",
  "createTierReader",
  "createMirror",
  "mirrorSource",
  "onFatal",
  "onForgotten",
];

/** Returns a node's subsystems; null before its storage is open. */
export let assemblyOf: (node: BrokerNode) => NodeAssembly | null;

/**
 * Releases the timers and files of a node that has failed or could not start, without a clean shutdown. Does nothing if
 * the node has been shut down. For `startBroker`, whose process continues.
 */
export let abandonNode: (node: BrokerNode, done: () => void) => void;

/**
 * One node of a cluster: storage, Raft, partitions and coordinators, wired together through the node's ports. The owner
 * calls the startup steps in order: {@link recover}, {@link startRaft}, {@link whenLeaderKnown}, {@link register}, and
 * then passes client connections to {@link accept}. The methods take callbacks, and do not return promises.
 *
 * Invariants:
 * - Nothing is sent before the storage is recovered, and no client is served before this incarnation's registration has
 *   been applied locally.
 * - After a fatal error nothing is acknowledged, and the owner has been notified once.
 * - A call with an invalid argument throws a `TypeError`, and a startup step out of order an `Error`. Neither changes
 *   anything.
 */
export class BrokerNode {
  static {
    assemblyOf = (node) => node.#opened;
    abandonNode = (node, done) => node.#abandon(done);
  }

  /** The raw counters. */
  readonly stats = new BrokerStats();
  /** All metrics, as a `MetricSource`, under the names that Kafka dashboards use. */
  readonly metrics: NodeMetrics;
  readonly #ports: BrokerPorts;
  readonly #options: BrokerOptions;
  readonly #storage: StorageTuning;
  readonly #remotes: Pick<BrokerNodeInit, "createBackup" | "createTierReader" | "createMirror" | "mirrorSource">;
  readonly #onFatal: (error: BrokerError) => void;
  readonly #onForgotten: ((error: ForgottenError) => void) | undefined;
  readonly #connections = new PeerConnections();
  readonly #sessionMemory: SessionMemory;
  readonly #quotas: QuotaKeeper;
  readonly #leaderWaiters = new Set<() => void>();
  #opened: NodeAssembly | null = null;
  #openedStorage: Storage | null = null;
  #authorizer: Authorizer | undefined;
  #subjects: SubjectAuthorizer | undefined;
  readonly #shutdownCallers: ShutdownCallers;
  #isRaftStarted = false;
  #registration: "none" | "pending" | "done" = "none";
  #isLeaving = false;
  /** Whether the subsystems have been stopped, which ends the handover of a shutdown. */
  #isStopped = false;
  #leadership: Leadership = { role: "follower", term: 0, leader: NO_NODE, ready: false };
  #takeOver: Scope | null = null;
  #abandonLeaving: (() => void) | null = null;
  #abandonLastPoint: ((reason: string) => void) | null = null;
  #lastPointError: BrokerError | null = null;
  #failed = false;
  /** Whether the state in memory is no longer trusted, so that nothing derived from it may leave the node. */
  #isHalted = false;
  #unsubscribe: (() => void) | undefined;
  #isOutdated = false;

  constructor(init: BrokerNodeInit) {
    checkObject(init, "the argument of BrokerNode");
    checkPlacement(init, INIT_NAMES);
    checkValues(init);
    checkFunction(init.onFatal, "onFatal");
    omissible(checkFunction)(init.onForgotten, "onForgotten");
    this.#ports = withoutNulls(init.ports);
    this.#options = normalizedOptions(init.options);
    this.#storage = init.storage ?? {};
    const { createBackup, createTierReader, createMirror, mirrorSource } = init;
    this.#remotes = { createBackup, createTierReader, createMirror, mirrorSource };
    this.#onFatal = init.onFatal;
    this.#onForgotten = init.onForgotten ?? undefined;
    const { queuedRequestBytesMax: requestBytesMax, queuedResponseBytesMax: responseBytesMax } = this.#options;
    const { clock, timers } = init.ports;
    this.#shutdownCallers = new ShutdownCallers(timers);
    this.metrics = new NodeMetrics({
      ...init,
      ports: this.#ports,
      options: this.#options,
      stats: this.stats,
      opened: () => this.#opened,
    });
    this.#sessionMemory = new SessionMemory({ requestBytesMax, responseBytesMax, timers });
    const stored = () => this.#open().log.metadata.image.access.clientQuotas;
    this.#quotas = new QuotaKeeper({ clock, timers, stored, windows: this.#options.quotaWindows });
  }

  /** First startup step: opens and recovers the journals and the partition logs. Throws on failure. */
  recover(): void {
    if (this.#opened !== null)
      throw new Error("recover() has already been called; to restart, create a new BrokerNode");
    this.#opened = assembleNode({
      ports: this.#ports,
      options: this.#options,
      connections: this.#connections,
      storage: this.#storage,
      stats: this.stats,
      quotas: this.#quotas,
      ...this.#remotes,
      peerHandlers: this.metrics.peerHandlers,
      onStorageOpened: (storage) => {
        this.#openedStorage = storage;
      },
      onLeadership: (leadership) => this.#onLeadership(leadership),
      onFailure: (code, error) => this.#fail(code, error),
      onOutdated: () => this.#reportOutdated(),
    });
    this.#unsubscribe = this.#ports.onViolation?.((error) => this.#fail("invariantViolated", error));
  }

  /** Second startup step: starts Raft. From now on the node accepts peer messages and ticks. */
  startRaft(): void {
    const { log, elections, voting } = this.#open();
    log.loop.start();
    this.#isRaftStarted = true;
    // Publish the recovered state before serving any request.
    log.metadata.flush();
    // A single node has just become the leader, and the owner may have shut it down from its logger or listener.
    if (this.#isStopped) return;
    elections.ticker.start();
    voting.start();
  }

  /** Handles a Raft message. `clusterInstanceId` is the sender's; see `PeerNetwork.setClusterInstanceId`. */
  onRaftMessage(message: Message, clusterInstanceId = 0): void {
    if (this.#opened?.voting.quorum.accepts(message, clusterInstanceId)) this.#opened.log.loop.step(message);
  }

  /** Handles a peer request, possibly from a node that is not a member; see `PeerNetwork.ask`. */
  onPeerRequest(request: Uint8Array, send: (bytes: Uint8Array) => void): void {
    checkBytes(request, "request");
    checkFunction(send, "send");
    if (this.#opened === null || !this.#opened.log.loop.running) return;
    const respond = (bytes: Uint8Array) => {
      try {
        if (!this.#isHalted) send(bytes);
      } catch (error) {
        if ((error as { code?: unknown } | null)?.code !== "frameTooLarge") throw error;
        // Only this request fails, by its timeout.
        this.#ports.logger.error("cannot respond to a peer request", { error: (error as Error).message });
      }
    };
    this.#opened.onPeerRequest(request, respond);
  }

  /**
   * Handles a replication message from another node.
   *
   * @param release Called if the payload is from `BrokerPorts.buffers`, once the node has borrowed what it needs.
   */
  onReplicationMessage(node: number, message: ReplicationMessage, release?: () => void): void {
    if (!this.#isHalted) this.#opened?.services.replicas.onMessage(node, message);
    if (message.kind === "batches" && this.#ports.buffers?.isReused(message.payload)) release?.();
  }

  /** Resumes replication to a node whose connection accepts messages again. */
  onReplicationWritable(node: number): void {
    this.#opened?.services.replicas.onWritable(node);
  }

  /** Reports that a connection to another node has opened or closed. */
  onPeerConnection(event: PeerConnectionEvent): void {
    this.#connections.note(event, this.#ports.clock.monotonicMs());
    if (this.#opened === null) return;
    if (event.channel === "replication") this.#opened.services.replicas.onConnection(event);
    if (event.channel !== "raft") return;
    // A restarted process may have a shorter log than it acknowledged, so the leader must probe it.
    if (event.state === "up" && event.direction === "incoming") {
      this.#opened.log.loop.reportUnreachable(event.node);
      if (this.#connections.isTooOld(event.node)) this.#warnOfOldNode(event.node);
    }
    if (this.#connections.isConnected(event.node)) return this.#opened.voting.quorum.onPeerConnected();
    this.#opened.elections.ticker.wake();
    if (this.#connections.brokenAtMs(event.node) !== undefined)
      this.#opened.elections.leaderWatch.connectionBroke(event.node);
    if (this.#hasMajority()) return;
    this.#abandonLastPoint?.(NO_QUORUM);
    this.#abandonLeaving?.();
  }

  #warnOfOldNode(node: number): void {
    const isMigrated = this.#open().log.metadata.image.featureLevel >= LEVELS.oldest;
    const remedy = isMigrated ? "start it with this version" : HOW_TO_MIGRATE;
    this.#ports.logger.warn(`a node runs a version before ${PREVIOUS_RELEASE}, and is ignored; ${remedy}`, { node });
  }

  /** Reports a rejected handshake, from which a node that has lost its disk and its former peers find each other. */
  onPeerRefused(event: PeerRefusalEvent): void {
    this.#opened?.voting.quorum.onPeerRefused(event);
  }

  /** Third startup step: calls back once, asynchronously, when a leader is known. Returns a cancel function. */
  whenLeaderKnown(callback: () => void): () => void {
    checkFunction(callback, "callback");
    const waiter = () => {
      this.#leaderWaiters.delete(waiter);
      callback();
    };
    this.#leaderWaiters.add(waiter);
    this.#ports.timers.defer(() => this.#notifyLeaderWaiters());
    return () => this.#leaderWaiters.delete(waiter);
  }

  /** Last startup step: calls `done` once this incarnation is registered and its replicas have taken their roles. */
  register(endpoints: readonly Endpoint[], done: () => void): void {
    const { services, membership, partitions, control, users, running } = this.#open();
    const { image, quorum, replicas } = services;
    checkEndpoints(endpoints, "endpoints");
    checkFunction(done, "done");
    if (!this.#isRaftStarted) throw new Error("Raft has not been started: call startRaft() before register()");
    if (this.#registration !== "none") throw new Error("register() has already been called; a node registers once");
    this.#registration = "pending";
    const advertised = endpoints.map((endpoint) => ({ ...endpoint }));
    const ready = (): void => {
      this.#registration = "done";
      if (!this.#isLeaving) running.begin("whileServing");
      done();
    };
    this.#whenReady(() => {
      if (quorum.isOutdated) return this.#reportOutdated();
      const { nodeId, directoryId } = this.#options;
      const before = image().nodes.get(nodeId);
      const isNewDirectory = before?.directoryId !== directoryId || mayFollowRecovery(image(), before);
      membership.registration.register(advertised, () => {
        partitions.truncated.registered();
        replicas.start(image(), { isNewDirectory }, () => {
          if (this.#isHalted && this.#isStopped) return;
          running.begin("whileRegistered");
          quorum.whenAddressesConfirmed(() => control.whenUsersCreated(() => users.start(ready)));
        });
      });
    });
  }

  /** Waits for current metadata and a clock comparison, so that no record is timestamped with an unverified clock. */
  #whenReady(callback: () => void): void {
    this.#whenUpToDate(() => {
      this.#open().voting.clocks.ask(() => {
        if (!this.#isLeaving) callback();
      });
    });
  }

  /** A joining or restarted node must not act on stale metadata. Never calls back after shutdown. */
  #whenUpToDate(callback: () => void): void {
    this.#open().log.loop.readIndex((outcome) => {
      if (this.#isLeaving || (!outcome.ok && outcome.reason === "stopped")) return;
      if (outcome.ok) callback();
      else this.#ports.timers.set(READ_RETRY_MS, () => this.#whenUpToDate(callback));
    });
  }

  /** Takes over a client connection. Call it only after {@link register} has completed. */
  accept(connection: ClientConnection): ClientSession {
    const { timers, logger, allocate, buffers } = this.#ports;
    const { handlers, log } = this.#open();
    checkConnection(connection);
    if (this.#registration !== "done")
      throw new Error("the node is not registered yet: call accept() after register() has called back");
    const { requestBytesMax } = this.#options;
    const authentication = authenticationServices(
      { ports: this.#ports, options: this.#options },
      log.metadata,
      this.stats.failedAuthentications,
    );
    const shared = {
      memory: this.#sessionMemory,
      quotas: this.#quotas,
      authentication,
      requests: this.metrics.requests,
      isHalted: () => this.#isHalted,
    };
    return new Session({ connection, handlers, requestBytesMax, timers, logger, allocate, buffers, ...shared });
  }

  /**
   * Returns a value that changes when a SCRAM credential or its user is deleted, even if the user is then created
   * again. Undefined if the credential does not exist.
   */
  credentialVersion(mechanism: string, user: string): number | undefined {
    return this.#opened === null ? undefined : credentialVersion(this.#opened.log.metadata.image, mechanism, user);
  }

  /** Returns the current SCRAM credentials, for a service that authenticates its own clients. */
  credentials(): ReturnType<typeof credentialsOf> {
    return credentialsOf(this.#open().log.metadata.image, this.#ports.clock.nowMs());
  }

  /** Whether the cluster's ACLs are enforced. That can change while the node runs, if another node enables them. */
  get hasAcls(): boolean {
    return this.#acls !== undefined;
  }

  get #acls(): BrokerOptions["acls"] {
    return (this.#opened?.services.config.options ?? this.#options).acls;
  }

  /** Whether the ACLs allow an operation on a subject of the schema registry. True if the node does not use ACLs. */
  allowsSubject(...query: Parameters<SubjectAuthorizer["allows"]>): boolean {
    this.#subjects ??= new SubjectAuthorizer(
      () => this.#acls,
      () => this.#open().log.metadata.image.access.acls,
    );
    return this.#subjects.allows(...query);
  }

  /** Whether the client may create a topic of some name. */
  allowsCreatingTopics(client: RequestOrigin): boolean {
    this.#authorizer ??= authorizerOf(this.#open().services);
    return (
      this.#authorizer.allows(client, "create", "cluster", CLUSTER) ||
      this.#authorizer.allowsAny(client, "create", "topic")
    );
  }

  /** Whether an ACL that applies to a principal names a host. True until the metadata is loaded. */
  hasHostAcls(principal: string): boolean {
    return this.#opened === null || hasHostAcls(this.#opened.log.metadata.image.access.acls, principal);
  }

  /**
   * Whether host-specific ACLs may give a principal fewer permissions at this address than at another. A service that
   * connects on behalf of such a client could exceed its permissions.
   *
   * @param address Null if it is unknown.
   */
  isRestrictedAt(principal: string, address: string | null): boolean {
    const acls = this.#acls;
    if (acls === undefined || acls.superUsers.has(principal)) return false;
    return this.#opened === null || isRestrictedAt(this.#opened.log.metadata.image.access.acls, principal, address);
  }

  /** The connection rate quota of an address, per second; undefined if there is none. */
  connectionRate(address: string): number | undefined {
    return this.#opened === null ? undefined : this.#quotas.connectionRate(address);
  }

  /**
   * Stores a last restore point if the node has a backup, hands over leadership, stops all subsystems and closes the
   * storage. Calls `done` once, even if no node took over in time. It gets an error if the storage could not be closed
   * cleanly, in which case the next start recovers it, or one with the code `backupIncomplete`. A repeated call gets the
   * result of the first.
   *
   * @param handedOver Called after the handover, while requests are still served. The owner closes the client
   * connections and then calls `stop`.
   */
  shutdown(done: (error: Error | null) => void, handedOver: (stop: () => void) => void = (stop) => stop()): void {
    checkFunction(done, "done");
    checkFunction(handedOver, "handedOver");
    const opened = this.#opened;
    opened?.running.end("whileServing");
    if (this.#failed) opened?.running.stop(opened.backup);
    if (opened === null || this.#failed) return done(null);
    if (this.#isLeaving) return this.#shutdownCallers.add(done);
    this.#isLeaving = true;
    const stop = () =>
      this.#stop(opened, (storageError) => {
        const error = storageError ?? this.#lastPointError;
        this.#shutdownCallers.finish(error);
        done(error);
      });
    // A single node has nothing to hand over. It closes its clients first, so that the point has every record that it
    // ever acknowledged. A node of a cluster can store its records only while it still leads their partitions.
    if (membersOf(opened.voting.quorum.configuration).length <= 1)
      handOver(handedOver, () => this.#storeLastPoint(opened, stop));
    else this.#storeLastPoint(opened, () => this.#leave(opened, () => handOver(handedOver, stop)));
  }

  /**
   * Flushes everything acknowledged so far, so that the next start has little to recover. Use it before copying the
   * data directory of a running node. `done` gets an error if the checkpoint is incomplete.
   */
  checkpoint(done: (error: Error | null) => void): void {
    checkFunction(done, "done");
    const { wal } = this.#open().storage;
    if (this.#isStopped)
      this.#ports.timers.defer(() => done(new Error("cannot checkpoint: the node has been shut down")));
    else wal.checkpoint(done);
  }

  /** Starts a Raft election without waiting for the election timeout. For owners that know there is no leader. */
  campaign(): void {
    this.#opened?.log.loop.campaign();
  }

  /** Returns the node's current state; null before its storage is open. */
  status(): NodeStatus | null {
    if (this.#opened === null) return null;
    const { loop, metadata } = this.#opened.log;
    const { replicas } = this.#opened.services;
    const { nodeId: self } = this.#options;
    return nodeStatus({ raft: loop.status(), image: metadata.image, replicas, self, diskFull: this.diskFull });
  }

  /** Reports whether this node is in sync, and what depends on it. Null before its storage is open. */
  standing(): NodeStanding | null {
    return this.#opened === null ? null : nodeStanding(this.#opened.standing());
  }

  /**
   * Asks the controller whether this node can safely be stopped. Calls `done` once, possibly synchronously. After a
   * yes, the node holds a lease for 60 s, during which the verdicts of other nodes count it as down.
   *
   * @param options With `lease: false`, the node takes no lease. Use that to display the verdict.
   */
  canStop(options: { readonly lease?: boolean }, done: (verdict: StopVerdict) => void): void {
    checkObject(options, "options");
    const { lease = true } = options;
    checkBoolean(lease, "options.lease");
    checkFunction(done, "done");
    if (this.#opened === null) done({ ok: true, reason: "" });
    else this.#opened.stopping.stopLease.check(lease, done);
  }

  /** The log in which a schema registry stores its state. Use it only after {@link register} has completed. */
  get schemaLog(): SchemaLog {
    return this.#open().schemas.schemaLog;
  }

  /** Why this node, whose data directory is empty, does not start a new cluster yet; otherwise null. */
  get bootstrapBlocker(): string | null {
    return this.#opened?.voting.quorum.bootstrapBlocker ?? null;
  }

  /** Whether this node currently rejects records because its disk is full. */
  get diskFull(): boolean {
    return this.#opened?.storage.wal.diskFull === true;
  }

  /** Null unless this node's disk has stalled, or the node has not returned yet after a stall. */
  get diskStall(): DiskStall | null {
    return this.#opened?.stalledDisks.reporter.stall ?? null;
  }

  /** The nodes that have reported a full disk. */
  get fullNodes(): readonly number[] {
    const nodes = this.#opened?.log.metadata.image.nodes.values() ?? [];
    return [...nodes].filter(({ diskFull }) => diskFull).map(({ nodeId }) => nodeId);
  }

  /** The nodes that have been replaced because their disks have stalled. */
  get stalledNodes(): readonly number[] {
    const nodes = this.#opened?.log.metadata.image.nodes.values() ?? [];
    return [...nodes].filter(({ diskStalled }) => diskStalled).map(({ nodeId }) => nodeId);
  }

  /**
   * Null if the cluster has no mirror.
   *
   * @internal
   */
  get readOnlyTopics(): ReadOnlyTopics | null {
    return this.#opened && readOnlyTopics(this.#opened.log.metadata.image);
  }

  #onLeadership(leadership: Leadership): void {
    const before = this.#leadership;
    this.#leadership = leadership;
    const { log, control, running } = this.#open();
    // First, so that the controller's pending fencings are not resent to the new leader.
    if (!leadership.ready) {
      this.#takeOver?.close();
      running.end("whileController");
    }
    if (leadership.leader !== before.leader) {
      log.metadata.leaderChanged();
      this.#notifyLeaderWaiters();
    }
    if (leadership.ready && !before.ready) this.#takeOver = control.takeOver(() => running.begin("whileController"));
    if (leadership.role === before.role && leadership.leader === before.leader) return;
    const { role, term } = leadership;
    const leader = leadership.leader === NO_NODE ? null : leadership.leader;
    this.#ports.logger.info("controller election", { role, term, leader });
    const node = leader ?? this.#options.nodeId;
    this.#ports.onEvent?.({
      kind: "election",
      node,
      message: leader === null ? "no controller is known" : "is the controller",
      fields: () => ({ term }),
    });
  }

  #notifyLeaderWaiters(): void {
    if (this.#leadership.leader === NO_NODE) return;
    for (const waiter of [...this.#leaderWaiters]) waiter();
  }

  /** Whether this node and its connected peers form a majority. */
  #hasMajority(): boolean {
    const { voters } = this.#open().voting.quorum.configuration;
    return formsMajority(voters, this.#options.nodeId, (node) => this.#connections.isConnected(node));
  }

  #storeLastPoint({ backup }: NodeAssembly, done: () => void): void {
    if (this.#failed) return done();
    const onStored = (failure: string | null) => {
      if (failure !== null) this.#lastPointError = new BrokerError("backupIncomplete", failure);
      done();
    };
    this.#abandonLastPoint = backup.service?.storeLastPoint(onStored) ?? null;
    if (this.#abandonLastPoint === null) done();
    else if (!this.#hasMajority()) this.#abandonLastPoint(NO_QUORUM);
  }

  /** Hands over partition leadership and then Raft leadership, and lets the producers leave. */
  #leave(opened: NodeAssembly, done: () => void): void {
    if (!this.#hasMajority()) return done();
    let left = false;
    const once = () => {
      if (left) return;
      left = true;
      this.#abandonLeaving = null;
      this.#transferRaftLeadership(opened, () => opened.producing.drain(done));
    };
    this.#abandonLeaving = once;
    opened.membership.registration.leave({ timeoutMs: LEAVE_TIMEOUT_MS }, once);
  }

  #transferRaftLeadership({ log: { loop, metadata }, voting: { quorum } }: NodeAssembly, done: () => void): void {
    const canLead = (node: number) => quorum.isVoter(node) && metadata.image.nodes.get(node)?.diskStalled !== true;
    const successor = this.#connections.connectedNodes().find(canLead);
    if (this.#leadership.role !== "leader" || successor === undefined) return done();
    if (!loop.transferLeadership(successor).ok) return done();
    SIMULATION: globalThis.chronikSometimes?.("a node that stops hands over the metadata log");
    const deadlineMs = this.#ports.clock.monotonicMs() + TRANSFER_TIMEOUT_MS;
    const wait = () => {
      const over = this.#leadership.role !== "leader" || this.#ports.clock.monotonicMs() >= deadlineMs;
      if (over) done();
      else this.#ports.timers.set(TRANSFER_POLL_MS, wait);
    };
    wait();
  }

  #stop(opened: NodeAssembly, done: (error: Error | null) => void): void {
    const { metadata } = opened.log;
    const { wal } = opened.storage;
    const { nodeId, incarnation } = this.#options;
    // A process that never registered changed nothing, so the previous clean-shutdown marker still applies.
    const isRegistered = metadata.image.nodes.get(nodeId)?.incarnation === incarnation;
    const shutdownMarker = isRegistered ? incarnation : (wal.shutdownMarker ?? "");
    this.#stopSubsystems(opened);
    const close = () => this.#closeStorage(opened.storage, shutdownMarker, done);
    opened.maintenance.scrubber.startupFiles.beforeShutdown(close);
  }

  #abandon(done: () => void): void {
    const storage = this.#openedStorage;
    if (storage === null || this.#isLeaving) return done();
    this.#isLeaving = true;
    // The owner has the original error, so the failures that halting causes are not reported again.
    this.#failed = true;
    this.#leaderWaiters.clear();
    this.#halt(new Error("the node has failed"));
    if (this.#opened !== null) this.#stopSubsystems(this.#opened);
    storage.raftLog.abandon();
    storage.memory.close();
    storage.wal.close(() => done());
  }

  #stopSubsystems({ running }: NodeAssembly): void {
    this.#isStopped = true;
    running.stopAll();
  }

  #closeStorage({ wal, raftLog, memory }: Storage, shutdownMarker: string, done: (error: Error | null) => void): void {
    wal.close((walError) => {
      const closeRaftLog = () =>
        raftLog.close((raftError) => {
          memory.close();
          this.#unsubscribe?.();
          done(walError ?? raftError);
        });
      if (walError === null && !wal.hasInPlaceReferences) this.#allowDowngrade(closeRaftLog);
      else closeRaftLog();
    }, shutdownMarker);
  }

  #allowDowngrade(next: () => void): void {
    const { logger } = this.#ports;
    this.#open().storage.format.lower((error) => {
      if (error !== null) {
        const { message } = error;
        logger.warn("cannot write meta.properties: start and stop this version again before you downgrade", {
          error: message,
        });
      }
      next();
    });
  }

  #reportOutdated(): void {
    if (this.#isOutdated || this.#isLeaving) return;
    this.#isOutdated = true;
    SIMULATION: globalThis.chronikSometimes?.("a node has a stale copy of its data directory");
    const message =
      "the data directory is an older copy, such as a restored backup or snapshot; this node fetches the " +
      "missing records from the other nodes";
    const error = new ForgottenError(message, { keepsLogs: false });
    if (this.#onForgotten === undefined) this.#fail(error.code, error);
    else this.#onForgotten(error);
  }

  #fail(code: BrokerErrorCode, error: Error): void {
    const isFirst = !this.#failed;
    this.#failed = true;
    // Also while the node is stopping after another error.
    if (!this.#isHalted && (code === "invariantViolated" || code === "metadataFailed")) this.#halt(error);
    this.#abandonLastPoint?.("the node has failed");
    if (isFirst) this.#onFatal(new BrokerError(code, error.message, error));
  }

  /** Stops all writes and responses at once. An owner that embeds the node takes several turns to close it. */
  #halt(error: Error): void {
    this.#isHalted = true;
    this.#unsubscribe?.();
    this.#openedStorage?.wal.halt(error);
    this.#openedStorage?.raftLog.halt(error);
    this.#opened?.log.loop.stop();
    this.#opened?.running.stop(this.#opened.backup);
  }

  #open(): NodeAssembly {
    if (this.#opened === null) throw new Error("the node's storage is not open yet: call recover() first");
    return this.#opened;
  }
}
