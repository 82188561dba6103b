/**
 * This node's view of metadata quorum membership: which peers are trusted, where they are, and (on the leader) what has
 * to change.
 *
 * Invariant: the configuration held here is the effective one, the last in the Raft log.
 */

import { ProtocolError } from "@chronik/kafka-protocol";
import {
  type Configuration,
  identityOf,
  isVoter,
  type LogEnd,
  type Message,
  type MessageLoop,
  membersOf,
  type NodeId,
  type Status,
} from "@chronik/raft-core";
import { nextTurn, type Scope } from "@chronik/wal/internal";
import type { BrokerOptions } from "../../config/index.ts";
import type { Metadata } from "../../metadata/index.ts";
import { isOnlyNode, isRemoved, NO_NODE } from "../../metadata/index.ts";
import { logMalformed, type PeerHandler, peerHandler, sendPeerRequest } from "../../peers/index.ts";
import type { Address, BrokerPorts, PeerRefusalEvent } from "../../ports.ts";
import { ClusterBootstrap } from "./cluster-bootstrap.ts";
import { ClusterFinder } from "./cluster-finder.ts";
import { directoryOf, isOutdated, isTrusted, type KnownDirectory } from "./directory-of.ts";
import { connectionIncarnation } from "./incarnation.ts";
import { InstanceComparison } from "./instance-comparison.ts";
import { LostVoters } from "./lost-voters.ts";
import { numericInstanceId, OtherCluster } from "./other-cluster.ts";
import { PeerBook } from "./peer-book.ts";
import type { PeerConnections } from "./peer-connections.ts";
import {
  CLOCK,
  INTRODUCTION,
  INTRODUCTION_OF_NODE_0,
  type Introduction,
  type IntroductionResponse,
  type Knowledge,
  knowledgeOfEmpty,
  QUORUM,
  type Rejection,
} from "./peer-requests.ts";
import { QuorumKeeper } from "./quorum-keeper.ts";
import { type QuorumState, quorumStateOf } from "./quorum-state.ts";
import { StaleStateCheck } from "./stale-state-check.ts";
import { supportedLevels } from "./supported-levels.ts";

export interface QuorumInit {
  readonly options: BrokerOptions;
  readonly ports: BrokerPorts;
  /** Runs the background work until the node stops. */
  readonly scope: Scope;
  readonly connections: PeerConnections;
  readonly metadata: Metadata;
  readonly loop: MessageLoop;
  /** Whether the log is empty, so that this node must query the other initial voters before it bootstraps. */
  readonly bootstrapsLater: boolean;
  /** Whether the previous process did not shut down cleanly. */
  readonly hasCrashed: boolean;
  /** The registrations in the log at startup. */
  readonly logged: ReadonlyMap<NodeId, KnownDirectory>;
  /** The last entry of this node's log. */
  readonly logEnd: () => LogEnd;
  /** Number of times this node has opened its data directory; 0 if unknown. */
  readonly directoryStarts: number;
  /** Called when the cluster knows a newer state of this node's data directory. */
  readonly onOutdated: () => void;
  /** Called when this node has been removed from the cluster. */
  readonly onRemoved: () => void;
}

const LEADER_MESSAGES: readonly Message["kind"][] = [
  "appendRequest",
  "heartbeatRequest",
  "installSnapshotRequest",
  "readIndexResponse",
];

/** Why an empty node rejects its former peers. It may have drawn a new cluster id, or generated a new secret. */
const SIGNS_OF_A_CLUSTER = ["unknownNode", "wrongCluster", "untrusted"];

export class Quorum {
  readonly keeper: QuorumKeeper;
  /** The sender may be a non-member. Call these only while Raft is running. */
  readonly peerHandlers: readonly PeerHandler[];
  readonly #init: QuorumInit;
  readonly #book: PeerBook;
  readonly #introduction: (bootstraps: boolean) => Introduction;
  readonly #finder: ClusterFinder;
  readonly #otherCluster: OtherCluster;
  readonly #comparison: InstanceComparison;
  readonly #lostVoters: LostVoters;
  readonly #staleStateCheck: StaleStateCheck;
  /** Null unless {@link QuorumInit.bootstrapsLater}. */
  readonly #bootstrap: ClusterBootstrap | null;
  readonly #configurationListeners = new Set<() => void>();
  #configuration: Configuration;
  #onAddressesConfirmed: (() => void) | null = null;

  constructor(init: QuorumInit) {
    const { options, ports, scope, connections, metadata, loop } = init;
    const { nodeId, clusterId, directoryId, peering } = options;
    const { network, clock, logger } = ports;
    this.#init = init;
    this.#configuration = loop.status().configuration;
    this.#book = new PeerBook({
      self: nodeId,
      address: peering.address,
      voters: peering.voters,
      connectedIncarnation: (node) => connections.identity(node)?.incarnation,
      network,
      clock,
    });
    this.#otherCluster = new OtherCluster({ clusterId, scope, logger });
    this.#lostVoters = new LostVoters(logger);
    const self = { nodeId, directoryId, directoryStarts: init.directoryStarts, address: peering.address };
    const incarnation = connectionIncarnation(options.incarnation);
    const introduction = (bootstraps: boolean): Introduction => {
      return {
        ...self,
        incarnation,
        bootstraps,
        hasEvidence: options.clusterEvidence !== undefined,
        clientSecurity: options.openListeners === undefined ? 0 : options.openListeners.length === 0 ? 1 : -1,
        clusterInstanceId: this.#otherCluster.clusterInstanceId,
      };
    };
    const { voters } = peering;
    const configured = [...voters].flatMap(([node, address]) => (node === nodeId ? [] : [address]));
    this.#bootstrap = !init.bootstrapsLater
      ? null
      : new ClusterBootstrap({
          introduction: () => introduction(true),
          voters,
          policy: options.bootstrapPolicy ?? "all",
          awaitsCallers: options.mayHaveUnlistedPeers === true,
          evidence: options.clusterEvidence ?? null,
          loop,
          network,
          clock,
          scope,
          logger,
        });
    this.#introduction = introduction;
    this.#comparison = new InstanceComparison({
      introduction: () => introduction(false),
      knows: (node) => this.#knows(node),
      lastIndex: () => init.logEnd().lastIndex,
      metadata,
      network,
      scope,
      logger,
    });
    this.#finder = new ClusterFinder({
      introduction: () => introduction(false),
      // If all nodes have moved, only the configured addresses are current.
      addresses: () => [...peering.bootstrapServers, ...this.#book.known.values(), ...configured],
      hasMembers: () => this.#configuration.voters.length > 0 || this.#bootstrap?.isUndecided === true,
      leaderIsKnown: () => loop.basicStatus().leader !== NO_NODE,
      hasUnconfirmedAddresses: () => this.#book.unconfirmed(metadata.image).length > 0,
      onAdmitted: ({ nodeId: other, nodes }) => {
        this.#book.onAdmitted(other, nodes);
        this.#update();
      },
      onOtherCluster: (other) => this.#foundApart(other),
      onOutdated: init.onOutdated,
      onRemoved: init.onRemoved,
      network,
      scope,
      logger,
    });
    this.#staleStateCheck = new StaleStateCheck({
      introduction: () => introduction(false),
      configuration: () => this.#configuration,
      addressOf: (node) => this.#book.peers.get(node),
      isRegistered: () => metadata.image.nodes.get(nodeId)?.incarnation === options.incarnation,
      hasCrashed: init.hasCrashed,
      logEnd: init.logEnd,
      isMember: (node) => this.#isMember(node),
      onOutdated: init.onOutdated,
      loop,
      network,
      clock,
      scope,
    });
    const connected = () => {
      const own = [...connections.directoryIds()].filter(
        ([node, directory]) => !this.#otherCluster.has(node, directory),
      );
      return new Map([...own, [nodeId, directoryId]]);
    };
    this.keeper = new QuorumKeeper({ self: nodeId, loop, metadata, connected, clock, logger });
    this.peerHandlers = this.#createPeerHandlers();
    metadata.onChange(() => this.#update());
  }

  /** The effective configuration. */
  get configuration(): Configuration {
    return this.#configuration;
  }

  /** See {@link ClusterBootstrap.blocker}. */
  get bootstrapBlocker(): string | null {
    return this.#bootstrap?.blocker ?? null;
  }

  /** The connected nodes that belong to another cluster with the same id, in ascending order. */
  nodesOfOtherCluster(): NodeId[] {
    const { connections } = this.#init;
    const isApart = (node: NodeId) => this.#otherCluster.has(node, connections.directoryIdOf(node));
    return connections
      .connectedNodes()
      .filter(isApart)
      .sort((a, b) => a - b);
  }

  isVoter(node: NodeId): boolean {
    return isVoter(this.#configuration, node);
  }

  /** Whether the local metadata shows that this node's data directory is an older copy. */
  get isOutdated(): boolean {
    const { options, metadata, directoryStarts } = this.#init;
    const { nodeId, directoryId } = options;
    // The file with the count was lost. A single node's metadata is its own, so no newer copy has contributed to it.
    if (directoryStarts === 1 && isOnlyNode(metadata.image, nodeId)) return false;
    const incarnation = connectionIncarnation(options.incarnation);
    return isOutdated(metadata.image.nodes, nodeId, { incarnation, directoryId, directoryStarts });
  }

  /** Whether this node is a voter, or may still be one because the configuration is uncommitted. */
  hasVote(): boolean {
    const { loop, options } = this.#init;
    return this.isVoter(options.nodeId) || !isCommitted(loop.status());
  }

  /** The highest feature level that each member and registered node supports; see {@link supportedLevels}. */
  supportedLevels(): ReadonlyMap<NodeId, number | null> {
    const { options, metadata, connections } = this.#init;
    return supportedLevels(options, membersOf(this.#configuration), metadata.image, connections);
  }

  /** The controller address of a member, if known. */
  addressOf(node: NodeId): Address | undefined {
    const { nodeId, peering } = this.#init.options;
    return node === nodeId ? peering.address : this.#book.peers.get(node);
  }

  /** Called once the peer network is usable. */
  start(): void {
    this.#update();
    this.#logUnconfirmedAddresses();
    this.#bootstrap?.start();
    this.#finder.start();
    this.#staleStateCheck.start();
  }

  /** Handles a new incoming Raft connection. */
  onPeerConnected(): void {
    this.keeper.onPeerConnected();
    if (this.#init.loop.running) this.#update();
  }

  /** Handles a rejected handshake. If one side does not know the other as a peer, it may have lost its disk. */
  onPeerRefused({ direction, node, reason }: PeerRefusalEvent): void {
    if (!this.#init.loop.running) return;
    if (direction === "incoming" && SIGNS_OF_A_CLUSTER.includes(reason))
      this.#bootstrap?.calledBy(node ?? NO_NODE, null);
    if (direction === "incoming" || node === null) return;
    const address = this.#book.peers.get(node);
    if (reason === "unknownNode" && address !== undefined) this.#comparison.compareWith(node, address);
  }

  /**
   * Calls back, possibly synchronously, when it is safe to give clients the registered addresses of the other nodes. In
   * a copy of a cluster they point to the original, until each node has registered again or has been fenced.
   */
  whenAddressesConfirmed(callback: () => void): void {
    if (this.#hasStaleBrokers()) this.#onAddressesConfirmed = callback;
    else callback();
  }

  #hasStaleBrokers(): boolean {
    return this.#book.hasMoved && this.#book.unconfirmed(this.#init.metadata.image).some(({ fenced }) => !fenced);
  }

  #logUnconfirmedAddresses(): void {
    const nodes = this.#book.unconfirmed(this.#init.metadata.image).map(({ nodeId }) => nodeId);
    if (!this.#book.hasMoved || nodes.length === 0) return;
    this.#init.ports.logger.warn(
      "the address of this node has changed, so it ignores the stored addresses of other nodes and discovers them " +
        "through controller.quorum.voters and controller.quorum.bootstrap.servers",
      { nodes },
    );
  }

  /** Called when another configuration takes effect. */
  configured(configuration: Configuration): void {
    this.#configuration = configuration;
    this.#update();
    for (const listener of [...this.#configurationListeners]) listener();
  }

  /** Calls the listener whenever another configuration takes effect. Returns a function that unsubscribes. */
  onConfiguration(listener: () => void): () => void {
    this.#configurationListeners.add(listener);
    return () => this.#configurationListeners.delete(listener);
  }

  /** Whether to accept a Raft message from a node with this cluster instance id. */
  accepts({ kind, from: node }: Pick<Message, "kind" | "from">, clusterInstanceId: number): boolean {
    // Such a node must not help to elect a leader or to commit an entry; see `first-level.ts`.
    if (this.#init.connections.isTooOld(node)) return false;
    if (this.#otherCluster.isApart(clusterInstanceId)) {
      this.#foundApart(node);
      return false;
    }
    const leads =
      LEADER_MESSAGES.includes(kind) &&
      clusterInstanceId !== 0 &&
      clusterInstanceId === this.#otherCluster.clusterInstanceId;
    const isAccepted = this.#isMember(node, leads);
    if (!isAccepted) {
      SIMULATION: globalThis.chronikSometimes?.("a node with another data directory is ignored");
    }
    return isAccepted;
  }

  /** Handles a node that belongs to another cluster with the same id. */
  #foundApart(node: NodeId, introduction?: Introduction): void {
    this.#otherCluster.found(node, introduction?.directoryId ?? this.#init.connections.directoryIdOf(node));
    const address = introduction?.address ?? this.#book.peers.get(node);
    if (address !== undefined) this.#comparison.compareWith(node, address);
  }

  /** Whether the cluster has a data directory on record for the node id, even in an uncommitted entry. */
  #knows(node: NodeId): boolean {
    const { metadata, logged } = this.#init;
    return directoryOf(this.#configuration, metadata.image, node) !== undefined || logged.has(node);
  }

  /** Whether the node presents the member's data directory, or leads the cluster with another one. */
  #isMember(node: NodeId, leads = false): boolean {
    const { connections, metadata, loop } = this.#init;
    const isSettled = () => isCommitted(loop.status());
    const { logged } = this.#init;
    const isBehind = (learner: NodeId) =>
      connections.directoryIdOf(learner) === identityOf(this.#configuration, learner) &&
      this.#staleStateCheck.isBehind(learner);
    const quorum = { configuration: this.#configuration, image: metadata.image, logged, isSettled, isBehind };
    return isTrusted(quorum, { node, identity: connections.identity(node), leads });
  }

  #createPeerHandlers(): PeerHandler[] {
    const { clock, logger } = this.#init.ports;
    const onMalformed = logMalformed(logger);
    return [
      ...[INTRODUCTION, INTRODUCTION_OF_NODE_0].map((request) =>
        peerHandler(request, { onMalformed, handle: (body, respond) => respond(this.#introduced(body)) }),
      ),
      peerHandler(CLOCK, { handle: (_, respond) => respond({ wallMs: clock.nowMs() }) }),
      peerHandler(QUORUM, {
        handle: (_, respond) => {
          const state = this.#ownState();
          if (state !== null) respond(state);
        },
      }),
    ];
  }

  /** Gets each member's progress from the leader; null on failure. Calls `done` once, possibly synchronously. */
  state(done: (state: QuorumState | null) => void): void {
    const { loop, ports } = this.#init;
    const own = this.#ownState();
    const leader = this.#book.peers.get(loop.status().leader);
    if (own !== null || leader === undefined) return done(own);
    sendPeerRequest(QUORUM, ports, leader, null, (result) => {
      if (result instanceof ProtocolError) logMalformed(ports.logger)(result);
      done(result instanceof Error ? null : result);
    });
  }

  #ownState(): QuorumState | null {
    const status = this.#init.loop.status();
    return status.role === "leader" ? quorumStateOf(status, this.#init.ports.clock.nowMs()) : null;
  }

  #introduced(introduction: Introduction): IntroductionResponse {
    const { nodeId, peering } = this.#init.options;
    const rejection = this.#rejection(introduction);
    const knowledge = introduction.bootstraps ? this.#knowledge(introduction) : null;
    if (introduction.bootstraps) this.#bootstrap?.askedBy(introduction);
    if (rejection === null) {
      this.#bootstrap?.calledBy(introduction.nodeId, introduction.address);
      SIMULATION: globalThis.chronikSometimes?.("a node introduces itself to the cluster");
      this.#book.introduced(introduction.nodeId, introduction.address);
      this.#update();
    }
    const nodes = new Map<NodeId, Address>([...this.#book.peers, [nodeId, peering.address]]);
    nodes.delete(introduction.nodeId);
    const raft = { term: this.#init.loop.basicStatus().term, ...this.#init.logEnd() };
    const standing = { knowsSender: this.#knows(introduction.nodeId), isSuperseded: this.#comparison.isSuperseded };
    return {
      rejection,
      nodeId,
      nodes,
      knowledge,
      raft,
      ...standing,
      featureLevel: this.#init.metadata.image.featureLevel,
    };
  }

  /** What to report to an initial voter whose log is empty. */
  #knowledge(sender: Introduction): Knowledge {
    const { loop } = this.#init;
    const { nodeId } = sender;
    const { lastIndex, leader } = loop.basicStatus();
    if (lastIndex === 0) return knowledgeOfEmpty(this.#introduction(true), sender);
    const { voters } = this.#configuration;
    const isOpen = voters.length === 0 || this.isVoter(nodeId);
    // A node that has registered once had a log, whatever its directory.
    if (isOpen && !this.#knows(nodeId)) return "open";
    if (leader === NO_NODE) this.#lostVoters.found(nodeId, this.#configuration);
    return "closed";
  }

  #rejection(introduction: Introduction): Rejection | null {
    const { nodeId, directoryId, clusterInstanceId } = introduction;
    const { metadata, logged } = this.#init;
    if (this.#otherCluster.isApart(clusterInstanceId)) {
      this.#foundApart(nodeId, introduction);
      return "apart";
    }
    const isMember = membersOf(this.#configuration).includes(nodeId);
    if (!isMember && isRemoved(metadata.image, { nodeId, directoryId })) return "removed";
    if (isOutdated(metadata.image.nodes, nodeId, introduction)) return "outdated";
    if (isOutdated(logged, nodeId, introduction)) return "outdated";
    return this.#isDuplicate(introduction) ? "taken" : null;
  }

  /** Returns whether another running process has the node id in the introduction. */
  #isDuplicate({ nodeId, directoryId, incarnation }: Introduction): boolean {
    const { options, connections } = this.#init;
    const running =
      nodeId === options.nodeId
        ? { directoryId: options.directoryId, incarnation: connectionIncarnation(options.incarnation) }
        : connections.identity(nodeId);
    if (running === undefined) return false;
    // A node that has not opened its storage sends no incarnation; see `earlier-release.ts`.
    if (incarnation === 0) return running.directoryId !== undefined && running.directoryId !== directoryId;
    return running.incarnation !== incarnation;
  }

  /** Nodes that were imported or restored one by one each have their own cluster, and would never dial each other. */
  #compareWithConfiguredVoters(): void {
    const { nodeId, peering } = this.#init.options;
    for (const [node, address] of peering.voters) {
      if (node !== nodeId && !this.#book.peers.has(node)) this.#comparison.compareWith(node, address);
    }
  }

  #update(): void {
    const { metadata, ports, scope } = this.#init;
    const clusterInstanceId = numericInstanceId(metadata.image.clusterInstanceId);
    if (clusterInstanceId !== this.#otherCluster.clusterInstanceId) {
      this.#otherCluster.clusterInstanceId = clusterInstanceId;
      ports.network.setClusterInstanceId?.(clusterInstanceId);
      ports.timers.defer(() => this.#compareWithConfiguredVoters());
    }
    const { nodes } = metadata.image;
    ports.network.setRegisteredIncarnations?.(
      new Map(Array.from(nodes, ([node, { incarnation }]) => [node, connectionIncarnation(incarnation)])),
    );
    this.#book.update(this.#configuration, metadata.image);
    const waiter = this.#onAddressesConfirmed;
    if (waiter === null || this.#hasStaleBrokers()) return;
    this.#onAddressesConfirmed = null;
    scope.run(nextTurn(), waiter);
  }
}

function isCommitted({ configurationIndex, commit }: Status): boolean {
  return configurationIndex <= commit;
}
