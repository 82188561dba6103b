import { type Leadership, type Message, membersOf } from "@chronik/raft-core";
import type { ReplicationMessage } from "@chronik/wal";
import { PeerConnections } from "../cluster/quorum/peer-connections.ts";
import type { BrokerOptions } from "../config/broker-options.ts";
import { BrokerError, type BrokerErrorCode, ForgottenError } from "../errors.ts";
import type { Endpoint } from "../metadata/image.ts";
import { NO_NODE } from "../metadata/raft-id.ts";
import { credentialVersion } from "../metadata/scram-credentials.ts";
import { sayLoss } from "../partition/early-acks.ts";
import type { BrokerPorts, ClientConnection, ClientSession, PeerConnectionEvent } from "../ports.ts";
import { QuotaKeeper } from "../session/quotas/quota-keeper.ts";
import { Session } from "../session/session.ts";
import { SessionMemory } from "../session/session-memory.ts";
import { signInTools } from "../session/sign-in-tools.ts";
import { assembleNode, type NodeAssembly } from "./assembly.ts";
import { BrokerStats } from "./broker-stats.ts";
import { FolderFormat } from "./folder-format.ts";
import { type NodeStanding, nodeStanding } from "./standing.ts";
import { type NodeStatus, nodeStatus } from "./status.ts";
import type { StorageTuning } from "./storage.ts";
import { NodeMetrics } from "./telemetry/node-metrics.ts";

/** How long a node that stops tries to hand over what it leads. */
const LEAVE_TIMEOUT_MS = 5000;
/** How long it waits before it asks again what is committed. */
const READ_RETRY_MS = 100;
/** How long it then waits for another node to lead the metadata log. */
const TRANSFER_TIMEOUT_MS = 1000;
const TRANSFER_POLL_MS = 10;

export interface BrokerNodeInit {
  readonly ports: BrokerPorts;
  readonly options: BrokerOptions;
  readonly storage?: StorageTuning;
  /** The node cannot go on: end the process. Called at most once; from then on nothing is acknowledged. */
  readonly onFatal: (error: BrokerError) => void;
  /**
   * The data folder is an older copy of what the cluster knows. The node has done nothing with it yet: shut it down, give the folder another id, and
   * start again. Called at most once, and before the node is registered. {@link recover} throws the same error where it can tell by itself. Default:
   * `onFatal`.
   */
  readonly onForgotten?: (error: ForgottenError) => void;
}

/** What a node consists of; null before its storage is open. For `@chronik/broker/testing`. */
export let assemblyOf: (node: BrokerNode) => NodeAssembly | null;

/**
 * One node of a cluster: storage, Raft, partitions and coordinators, wired together over the node's ports. Its owner calls the
 * steps of the startup sequence in order: {@link recover}, {@link startRaft}, {@link whenLeaderKnown}, {@link register}, and then
 * hands over client connections to {@link accept}.
 *
 * Invariants:
 * - Nothing is sent before the storage is recovered, and no client is served before the registration of this process life is
 *   applied here.
 * - After a fatal error nothing is acknowledged any more, and the owner has been told once.
 */
export class BrokerNode {
  static {
    assemblyOf = (node) => node.#opened;
  }

  readonly stats = new BrokerStats();
  readonly metrics: NodeMetrics;
  readonly #ports: BrokerPorts;
  readonly #options: BrokerOptions;
  readonly #storage: StorageTuning;
  readonly #onFatal: (error: BrokerError) => void;
  readonly #onForgotten: ((error: ForgottenError) => void) | undefined;
  readonly #connections = new PeerConnections();
  readonly #sessionMemory: SessionMemory;
  readonly #quotas: QuotaKeeper;
  readonly #leaderWaiters = new Set<() => void>();
  #opened: NodeAssembly | null = null;
  #isLeaving = false;
  #leadership: Leadership = { role: "follower", term: 0, leader: NO_NODE, ready: false };
  #abandonLeaving: (() => void) | null = null;
  #failed = false;
  #isOutdated = false;

  constructor(init: BrokerNodeInit) {
    this.#ports = init.ports;
    this.#options = init.options;
    this.#storage = init.storage ?? {};
    this.#onFatal = init.onFatal;
    this.#onForgotten = init.onForgotten;
    const { queuedRequestBytesMax: requestBytesMax, queuedResponseBytesMax: responseBytesMax } = init.options;
    const { clock, timers } = init.ports;
    this.metrics = new NodeMetrics({ ...init, stats: this.stats, opened: () => this.#opened });
    this.#sessionMemory = new SessionMemory({ requestBytesMax, responseBytesMax, timers });
    const stored = () => this.#open().metadata.image.access.clientQuotas;
    this.#quotas = new QuotaKeeper({ clock, timers, stored, windows: init.options.quotaWindows });
  }

  /** Startup step 2: opens and recovers the journals and the partition logs. Throws where they cannot be. */
  recover(): void {
    this.#opened = assembleNode({
      ports: this.#ports,
      options: this.#options,
      connections: this.#connections,
      storage: this.#storage,
      stats: this.stats,
      onLeadership: (leadership) => this.#onLeadership(leadership),
      onFailure: (code, error) => this.#fail(code, error),
      onOutdated: () => this.#forgotten(),
    });
  }

  /** Startup step 3. From now on messages of other nodes are taken, and the clock runs. */
  startRaft(): void {
    const { loop, metadata, ticker, quorum, clocks } = this.#open();
    loop.start();
    // Whoever asks from now on is answered by what was recovered.
    metadata.flush();
    ticker.start();
    quorum.start();
    clocks.start();
  }

  /** `birth`: what the sender told its network of the cluster that it belongs to (`PeerNetwork.setBirth`). */
  onRaftMessage(message: Message, birth = 0): void {
    if (this.#opened?.quorum.isHeard(message, birth)) this.#opened.loop.step(message);
  }

  /** Another node asks, which need not be a peer; see `PeerNetwork.ask`. */
  onQuestion(question: Uint8Array, answer: (bytes: Uint8Array) => void): void {
    if (this.#opened === null || !this.#opened.loop.running) return;
    const { quorum, transactionAnswers } = this.#opened;
    const isTaken = transactionAnswers.asked(question, answer) || this.metrics.asked(question, answer);
    if (!isTaken) quorum.asked(question, answer);
  }

  onReplicationMessage(node: number, message: ReplicationMessage): void {
    this.#opened?.replicas.onMessage(node, message);
  }

  onReplicationWritable(node: number): void {
    this.#opened?.replicas.onWritable(node);
  }

  onPeerConnection(event: PeerConnectionEvent): void {
    this.#connections.note(event, this.#ports.clock.monotonicMs());
    if (this.#opened === null) return;
    if (event.channel === "replication") this.#opened.replicas.onConnection(event);
    if (event.channel !== "raft") return;
    // A process that comes back may have less in its log than it had acknowledged: the leader has to ask.
    if (event.state === "up" && event.direction === "incoming") this.#opened?.loop.reportUnreachable(event.node);
    if (this.#connections.hears(event.node)) return this.#opened.quorum.onPeerConnected();
    this.#opened.leaderWatch.connectionBroke(event.node);
    if (!this.#quorumHeard()) this.#abandonLeaving?.();
  }

  /** Startup step 5: calls back, once and never from inside this call, when a leader is known. Returns what cancels it. */
  whenLeaderKnown(callback: () => void): () => void {
    const waiter = () => {
      this.#leaderWaiters.delete(waiter);
      callback();
    };
    this.#leaderWaiters.add(waiter);
    this.#ports.timers.defer(() => this.#tellLeaderWaiters());
    return () => this.#leaderWaiters.delete(waiter);
  }

  /** Startup step 6: `done` when this process life is registered, and leads and follows what the metadata says. */
  register(endpoints: readonly Endpoint[], done: () => void): void {
    const { registration, replicas, retention, producerExpiration, metadata, quorum, cleaner, foundingUsers } =
      this.#open();
    this.#whenReady(() => {
      if (quorum.isOutdated) return this.#forgotten();
      const { nodeId, directoryId } = this.#options;
      const isNewFolder = metadata.image.nodes.get(nodeId)?.directoryId !== directoryId;
      registration.register(endpoints, () => {
        replicas.start(metadata.image, { isNewFolder }, () => {
          sayLoss(this.#ports.logger, metadata.image, this.#options.nodeId);
          retention.start();
          producerExpiration.start();
          cleaner?.start();
          if (this.#options.peering.autoJoin) quorum.autoJoin.start();
          quorum.whenAddressesConfirmed(() => foundingUsers.whenThere(done));
        });
      });
    });
  }

  /** What it leads gets its time from a clock that has been compared with the others. */
  #whenReady(callback: () => void): void {
    this.#whenUpToDate(() => {
      this.#open().clocks.ask(() => {
        if (!this.#isLeaving) callback();
      });
    });
  }

  /** A node that joins or was away must not decide anything by metadata that it has not got. Not called back after the end. */
  #whenUpToDate(callback: () => void): void {
    this.#open().loop.readIndex((outcome) => {
      if (this.#isLeaving || (!outcome.ok && outcome.reason === "stopped")) return;
      if (outcome.ok) callback();
      else this.#ports.timers.set(READ_RETRY_MS, () => this.#whenUpToDate(callback));
    });
  }

  /** Startup step 7: takes over a client connection. */
  accept(connection: ClientConnection): ClientSession {
    const { timers, logger, allocate } = this.#ports;
    const { handlers, metadata } = this.#open();
    const { requestBytesMax } = this.#options;
    const signIn = signInTools({ ports: this.#ports, options: this.#options }, metadata);
    const shared = { memory: this.#sessionMemory, quotas: this.#quotas, signIn, requests: this.metrics.requests };
    return new Session({ connection, handlers, requestBytesMax, timers, logger, allocate, ...shared });
  }

  /**
   * Returns a value that changes when a SCRAM credential or its user is deleted, even if the user is then created
   * again. Undefined if the credential does not exist.
   */
  credentialVersion(mechanism: string, user: string): number | undefined {
    return this.#opened === null ? undefined : credentialVersion(this.#opened.metadata.image, mechanism, user);
  }

  /** How many connections a second clients may open from an address; undefined where no quota says it. */
  connectionRate(address: string): number | undefined {
    return this.#opened === null ? undefined : this.#quotas.connectionRate(address);
  }

  /**
   * Hands over what this node leads, then stops everything and closes the storage. `done` is called once, also where nobody could
   * take over in time; with an error where the storage could not be closed cleanly (the next start recovers it).
   *
   * @param handedOver Called in between, while all requests are still answered: the owner ends the connections of clients, and calls `stop`.
   */
  shutdown(done: (error: Error | null) => void, handedOver: (stop: () => void) => void = (stop) => stop()): void {
    const opened = this.#opened;
    if (opened === null || this.#failed) return done(null);
    this.#isLeaving = true;
    this.#leave(opened, () => handedOver(() => this.#stop(opened, done)));
  }

  /**
   * Calls back when all that was acknowledged before is on the disk and the next start has little to recover, or with the reason why there is more: for
   * whoever copies the data folder while the node runs.
   */
  checkpoint(done: (error: Error | null) => void): void {
    this.#open().wal.checkpoint(done);
  }

  /**
   * Asks the others to let this node lead the metadata log. It would do so by itself, once it has waited for a leader; this is for owners who know that there
   * is none.
   */
  campaign(): void {
    this.#opened?.loop.campaign();
  }

  /** For people and monitoring. */
  status(): NodeStatus | null {
    if (this.#opened === null) return null;
    const { loop, metadata, replicas } = this.#opened;
    const { nodeId: self } = this.#options;
    return nodeStatus({ raft: loop.status(), image: metadata.image, replicas, self, diskFull: this.diskFull });
  }

  /** Whether this node is in sync, and whether the others can do without it. Null before its storage is open. */
  standing(): NodeStanding | null {
    if (this.#opened === null) return null;
    const { metadata, quorum } = this.#opened;
    const { voters } = quorum.configuration;
    const hears = (node: number) => this.#connections.hears(node);
    return nodeStanding({ image: metadata.image, self: this.#options.nodeId, voters, hears });
  }

  /** Whether this node takes no records now, for want of room on its disk. */
  get diskFull(): boolean {
    return this.#opened?.wal.diskFull === true;
  }

  /** The nodes that the cluster gives no records now, for want of room on their disks. */
  get fullNodes(): readonly number[] {
    const nodes = this.#opened?.metadata.image.nodes.values() ?? [];
    return [...nodes].filter(({ diskFull }) => diskFull).map(({ nodeId }) => nodeId);
  }

  #onLeadership(leadership: Leadership): void {
    const before = this.#leadership;
    this.#leadership = leadership;
    const { metadata, controller, leaderBalance, replicaGrowth, featureUpgrade, quorum } = this.#open();
    const { foundingUsers, expiredTokens } = this.#open();
    if (leadership.leader !== before.leader) {
      metadata.leaderChanged();
      this.#tellLeaderWaiters();
    }
    if (leadership.ready && !before.ready) {
      controller.start(leadership.term);
      leaderBalance.start();
      replicaGrowth.start();
      featureUpgrade.start();
      foundingUsers.start();
      expiredTokens.start();
      quorum.keeper.start();
    } else if (!leadership.ready && before.ready) {
      controller.stop();
      leaderBalance.stop();
      replicaGrowth.stop();
      featureUpgrade.stop();
      foundingUsers.stop();
      expiredTokens.stop();
      quorum.keeper.stop();
    }
    if (leadership.role === before.role && leadership.leader === before.leader) return;
    const { role, term } = leadership;
    const leader = leadership.leader === NO_NODE ? null : leadership.leader;
    this.#ports.logger.info("metadata leadership", { role, term, leader });
    const node = leader ?? this.#options.nodeId;
    this.#ports.onEvent?.({
      kind: "election",
      node,
      message: leader === null ? "looks for a leader of the metadata log" : "leads the metadata log",
      fields: () => ({ term }),
    });
  }

  #tellLeaderWaiters(): void {
    if (this.#leadership.leader === NO_NODE) return;
    for (const waiter of [...this.#leaderWaiters]) waiter();
  }

  /** Whether this node and those that talk to it could commit something. */
  #quorumHeard(): boolean {
    const { voters } = this.#open().quorum.configuration;
    const { nodeId } = this.#options;
    const heard = voters.filter((node) => node === nodeId || this.#connections.hears(node));
    return heard.length > voters.length / 2;
  }

  /** Moves partitions, then Raft leadership, to others. There is nobody to move anything to in a cluster of one. */
  #leave(opened: NodeAssembly, done: () => void): void {
    const isAlone = membersOf(opened.quorum.configuration).length <= 1;
    if (isAlone || !this.#quorumHeard()) return done();
    let left = false;
    const once = () => {
      if (left) return;
      left = true;
      this.#abandonLeaving = null;
      this.#transferRaftLeadership(opened, done);
    };
    this.#abandonLeaving = once;
    opened.registration.leave({ timeoutMs: LEAVE_TIMEOUT_MS }, once);
  }

  #transferRaftLeadership({ loop, quorum }: NodeAssembly, done: () => void): void {
    const successor = this.#connections.heardNodes().find((node) => quorum.isVoter(node));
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
    const { registration, controller, leaderBalance, replicaGrowth, featureUpgrade, quorum } = opened;
    const { ticker, leaderWatch, groups, transactions, retention, producerExpiration, replicas } = opened;
    const { metadata, loop, wal, raftLog, memory } = opened;
    const { nodeId, incarnation } = this.#options;
    // Who never registered has changed nothing: what was said of the life before it still holds.
    const isRegistered = metadata.image.nodes.get(nodeId)?.incarnation === incarnation;
    const farewell = isRegistered ? incarnation : (wal.farewell ?? "");
    registration.stop();
    opened.diskReport.stop();
    controller.stop();
    leaderBalance.stop();
    replicaGrowth.stop();
    featureUpgrade.stop();
    opened.foundingUsers.close();
    opened.expiredTokens.stop();
    quorum.stop();
    opened.clocks.stop();
    ticker.stop();
    leaderWatch.stop();
    groups.close();
    transactions.close();
    opened.cleaner?.stop();
    retention.stop();
    producerExpiration.stop();
    replicas.stop();
    metadata.stop();
    opened.changeLog.stop();
    loop.stop();
    wal.close((walError) => {
      const closeRaftLog = () =>
        raftLog.close((raftError) => {
          memory.close();
          done(walError ?? raftError);
        });
      if (walError === null && !wal.namesPlaces) this.#admitEarlierReleases(closeRaftLog);
      else closeRaftLog();
    }, farewell);
  }

  #admitEarlierReleases(next: () => void): void {
    const { disk, logger } = this.#ports;
    new FolderFormat(disk, this.#options.dataFolder).lower((error) => {
      if (error !== null) {
        const { message } = error;
        logger.warn(
          "cannot write meta.properties: start and stop this release again before you go back to an earlier one",
          {
            error: message,
          },
        );
      }
      next();
    });
  }

  #forgotten(): void {
    if (this.#isOutdated || this.#isLeaving) return;
    this.#isOutdated = true;
    SIMULATION: globalThis.chronikSometimes?.("a node has an older copy of its data folder");
    const message =
      "the data folder is an older copy, such as a restored backup or snapshot; this node fetches the missing records from the other nodes";
    const error = new ForgottenError(message, { keepsLogs: false });
    if (this.#onForgotten === undefined) this.#fail(error.code, error);
    else this.#onForgotten(error);
  }

  #fail(code: BrokerErrorCode, error: Error): void {
    if (this.#failed) return;
    this.#failed = true;
    this.#onFatal(new BrokerError(code, error.message, error));
  }

  #open(): NodeAssembly {
    if (this.#opened === null) throw new Error("the node's storage is not open yet: call recover() first");
    return this.#opened;
  }
}
