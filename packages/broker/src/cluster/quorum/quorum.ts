/**
 * This node's part in who the members of the metadata quorum are: whose word counts, where the others are, and, on the leader, what has to
 * change.
 *
 * Invariant: what is known of the configuration here is the one in force, the last in the log of Raft.
 */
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
import type { BrokerOptions } from "../../config/broker-options.ts";
import { isRemoved } from "../../metadata/apply/seat-node.ts";
import { LEVELS } from "../../metadata/feature-level.ts";
import type { Metadata } from "../../metadata/ports.ts";
import { NO_NODE } from "../../metadata/raft-id.ts";
import type { Address, BrokerPorts } from "../../ports.ts";
import { AutoJoin } from "./auto-join.ts";
import { ClusterFinder } from "./cluster-finder.ts";
import { folderOf, isHeard, isOutdated, type KnownFolder } from "./folder-of.ts";
import { Founding } from "./founding.ts";
import { connectionIncarnation } from "./incarnation.ts";
import { LostVoters } from "./lost-voters.ts";
import { MemoryCheck } from "./memory-check.ts";
import { birthMark, OtherCluster } from "./other-cluster.ts";
import { PeerBook } from "./peer-book.ts";
import type { PeerConnections } from "./peer-connections.ts";
import {
  decodePeerQuestion,
  decodeQuorumAnswer,
  encodeClockAnswer,
  encodeIntroductionAnswer,
  encodePeerQuestion,
  encodeProducerAnswer,
  encodeQuorumAnswer,
  type Introduction,
  type Knowledge,
  type Refusal,
} from "./peer-questions.ts";
import type { ProducerAnswers } from "./ports.ts";
import { QuorumKeeper } from "./quorum-keeper.ts";
import { type QuorumState, quorumStateOf } from "./quorum-state.ts";

export interface QuorumInit {
  readonly options: BrokerOptions;
  readonly ports: BrokerPorts;
  readonly connections: PeerConnections;
  readonly metadata: Metadata;
  readonly loop: MessageLoop;
  readonly formerProducers: ProducerAnswers;
  /** The log is empty: this node has to ask the other founders before it is one. */
  readonly foundsLater: boolean;
  /** The process before did not stop in order. */
  readonly hasCrashed: boolean;
  /** What the log said of nodes when this one started. */
  readonly logged: ReadonlyMap<NodeId, KnownFolder>;
  /** The last entry of this node's log. */
  readonly logEnd: () => LogEnd;
  /** How often this node has opened its data folder; 0 where it does not know. */
  readonly directoryStarts: number;
  /** The cluster knows a newer state of this node's data folder. */
  readonly onOutdated: () => void;
  /** This node was removed from the cluster. */
  readonly onRemoved: () => void;
}

const OF_LEADERS: readonly Message["kind"][] = ["appendRequest", "heartbeatRequest", "installSnapshotRequest"];

export class Quorum {
  readonly keeper: QuorumKeeper;
  readonly autoJoin: AutoJoin;
  readonly #init: QuorumInit;
  readonly #book: PeerBook;
  readonly #finder: ClusterFinder;
  readonly #otherCluster: OtherCluster;
  readonly #lostVoters: LostVoters;
  readonly #memoryCheck: MemoryCheck;
  /** Null where the log has something to go on from, or there is nobody to ask. */
  readonly #founding: Founding | null;
  #configuration: Configuration;
  #onAddressesConfirmed: (() => void) | null = null;

  constructor(init: QuorumInit) {
    const { options, ports, connections, metadata, loop } = init;
    const { nodeId, clusterId, directoryId, peering } = options;
    const { network, clock, timers, logger } = ports;
    this.#init = init;
    this.#configuration = loop.status().configuration;
    this.#book = new PeerBook({
      self: nodeId,
      address: peering.address,
      voters: peering.voters,
      connectedIncarnation: (node) => connections.speaker(node)?.incarnation,
      network,
      clock,
    });
    this.#otherCluster = new OtherCluster({ clusterId, timers, logger });
    this.#lostVoters = new LostVoters(logger);
    const self = { nodeId, directoryId, directoryStarts: init.directoryStarts, address: peering.address };
    const incarnation = connectionIncarnation(options.incarnation);
    const introduction = (founds: boolean): Introduction => {
      return { kind: "introduction", ...self, incarnation, founds, birth: this.#otherCluster.birth };
    };
    const { voters } = peering;
    const configured = [...voters].flatMap(([node, address]) => (node === nodeId ? [] : [address]));
    this.#founding = !init.foundsLater
      ? null
      : new Founding({ introduction: () => introduction(true), voters, loop, network, clock, timers, logger });
    this.#finder = new ClusterFinder({
      introduction: () => introduction(false),
      // Where all nodes have moved, only the configuration says where to.
      addresses: () => [...peering.bootstrapServers, ...this.#book.known.values(), ...configured],
      hasMembers: () => this.#configuration.voters.length > 0 || this.#founding?.isUndecided === true,
      leaderIsKnown: () => loop.status().leader !== NO_NODE,
      hasUnconfirmedAddresses: () => this.#book.unconfirmed(metadata.image).length > 0,
      letInBy: ({ nodeId: other, nodes }) => {
        this.#book.letInBy(other, nodes);
        this.#update();
      },
      onApart: (other) => this.#otherCluster.found(other, connections.folder(other)),
      onOutdated: init.onOutdated,
      onRemoved: init.onRemoved,
      network,
      timers,
      logger,
    });
    this.#memoryCheck = new MemoryCheck({
      introduction: () => introduction(false),
      configuration: () => this.#configuration,
      addressOf: (node) => this.#book.peers.get(node),
      isRegistered: () => metadata.image.nodes.get(nodeId)?.incarnation === options.incarnation,
      hasCrashed: init.hasCrashed,
      logEnd: init.logEnd,
      isHeard: (node) => this.#isMember(node),
      onOutdated: init.onOutdated,
      ...{ loop, network, clock, timers },
    });
    const connected = () => {
      const own = [...connections.folders()].filter(([node, folder]) => !this.#otherCluster.has(node, folder));
      return new Map([...own, [nodeId, directoryId]]);
    };
    this.keeper = new QuorumKeeper({ self: nodeId, loop, metadata, connected, clock, timers, logger });
    this.autoJoin = new AutoJoin({ nodeId, directoryId, metadata, isVoter: () => this.isVoter(nodeId), timers });
    metadata.onChange(() => this.#update());
  }

  /** The configuration in force. */
  get configuration(): Configuration {
    return this.#configuration;
  }

  isVoter(node: NodeId): boolean {
    return isVoter(this.#configuration, node);
  }

  /** Whether this node's own metadata says that its data folder is an older copy. */
  get isOutdated(): boolean {
    const { options, metadata, directoryStarts } = this.#init;
    const { nodeId, directoryId } = options;
    const incarnation = connectionIncarnation(options.incarnation);
    return isOutdated(metadata.image.nodes, nodeId, { incarnation, directoryId, directoryStarts });
  }

  /** Whether this node votes, or does not know for sure that it does not. */
  hasVote(): boolean {
    const { loop, options } = this.#init;
    return this.isVoter(options.nodeId) || !isCommitted(loop.status());
  }

  /** Where other nodes reach this member; undefined where it is not known. */
  addressOf(node: NodeId): Address | undefined {
    const { nodeId, peering } = this.#init.options;
    return node === nodeId ? peering.address : this.#book.peers.get(node);
  }

  /** The network can be told of peers, and asked. */
  start(): void {
    this.#update();
    this.#logUnconfirmedAddresses();
    this.#founding?.start();
    this.#finder.start();
    this.#memoryCheck.start();
  }

  stop(): void {
    this.#onAddressesConfirmed = null;
    this.#founding?.stop();
    this.#finder.stop();
    this.#memoryCheck.stop();
    this.#otherCluster.stop();
    this.keeper.stop();
    this.autoJoin.stop();
  }

  /** Handles a new incoming Raft connection. */
  onPeerConnected(): void {
    this.keeper.somebodyCame();
    if (this.#init.loop.running) this.#update();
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
      "the address of this node has changed, so it ignores the stored addresses of other nodes and looks for them " +
        "through controller.quorum.voters and controller.quorum.bootstrap.servers",
      { nodes },
    );
  }

  /** Another configuration is in force. */
  configured(configuration: Configuration): void {
    this.#configuration = configuration;
    this.#update();
  }

  /** Whether a message of Raft counts; `birth` is that of the cluster that it comes from. */
  isHeard({ kind, from: node }: Pick<Message, "kind" | "from">, birth: number): boolean {
    if (this.#otherCluster.isApart(birth)) {
      this.#otherCluster.found(node, this.#init.connections.folder(node));
      return false;
    }
    const leads = OF_LEADERS.includes(kind) && birth !== 0 && birth === this.#otherCluster.birth;
    const heard = this.#isMember(node, leads);
    if (!heard) {
      SIMULATION: globalThis.chronikSometimes?.("a node with another folder is not heard");
    }
    return heard;
  }

  /** Whether the node speaks with the data folder that is a member, or leads the cluster with another one. */
  #isMember(node: NodeId, leads = false): boolean {
    const { connections, metadata, loop } = this.#init;
    const isSettled = () => isCommitted(loop.status());
    const { logged } = this.#init;
    const isBehind = (learner: NodeId) =>
      connections.folder(learner) === identityOf(this.#configuration, learner) && this.#memoryCheck.isBehind(learner);
    const quorum = { configuration: this.#configuration, image: metadata.image, logged, isSettled, isBehind };
    return isHeard(quorum, { node, speaker: connections.speaker(node), leads });
  }

  /** Somebody asks who need not be a peer. Not answered before the start: nothing is known then. */
  asked(bytes: Uint8Array, answer: (bytes: Uint8Array) => void): void {
    if (!this.#init.loop.running) return;
    const question = this.#read(() => decodePeerQuestion(bytes));
    if (question?.kind === "introduction") answer(this.#introduced(question));
    if (question?.kind === "clock") answer(encodeClockAnswer(this.#init.ports.clock.nowMs()));
    if (question?.kind === "producer") {
      const { formerProducers, metadata } = this.#init;
      answer(encodeProducerAnswer(formerProducers.answer(question, metadata.image.topics)));
    }
    if (question?.kind === "quorum") {
      const state = this.#ownState();
      if (state !== null) answer(encodeQuorumAnswer(state));
    }
  }

  /** How far each member is, which the leader knows; null where it does not say. `done` is called once, maybe at once. */
  state(done: (state: QuorumState | null) => void): void {
    const { loop, ports } = this.#init;
    const own = this.#ownState();
    const leader = this.#book.peers.get(loop.status().leader);
    if (own !== null || leader === undefined) return done(own);
    ports.network.ask(leader, encodePeerQuestion({ kind: "quorum" }), (result) => {
      done(result instanceof Error ? null : this.#read(() => decodeQuorumAnswer(result)));
    });
  }

  /** Null where the bytes make no sense: they come from outside, and are nobody's fault here. */
  #read<T>(decode: () => T): T | null {
    try {
      return decode();
    } catch (error) {
      this.#init.ports.logger.warn("invalid message from another node", { reason: (error as Error).message });
      return null;
    }
  }

  #ownState(): QuorumState | null {
    const status = this.#init.loop.status();
    return status.role === "leader" ? quorumStateOf(status, this.#init.ports.clock.nowMs()) : null;
  }

  #introduced(introduction: Introduction): Uint8Array {
    const { nodeId, peering } = this.#init.options;
    const refusal = this.#refusal(introduction);
    const knowledge = introduction.founds ? this.#knowledge(introduction) : null;
    if (introduction.founds) this.#founding?.askedBy(introduction.nodeId);
    if (refusal === null) {
      SIMULATION: globalThis.chronikSometimes?.("a node introduces itself to the cluster");
      this.#book.introduced(introduction.nodeId, introduction.address);
      this.#update();
    }
    const nodes = new Map<NodeId, Address>([...this.#book.peers, [nodeId, peering.address]]);
    nodes.delete(introduction.nodeId);
    const raft = { term: this.#init.loop.basicStatus().term, ...this.#init.logEnd() };
    return encodeIntroductionAnswer({ refusal, nodeId, nodes, knowledge, raft });
  }

  /** What there is already, for a founder whose log is empty. */
  #knowledge({ nodeId }: Introduction): Knowledge {
    const { loop, metadata } = this.#init;
    const { lastIndex, leader } = loop.basicStatus();
    if (lastIndex === 0) return "nothing";
    const { voters } = this.#configuration;
    const isOpen = voters.length === 0 || this.isVoter(nodeId);
    // Who registered had a log, whatever its folder was.
    if (isOpen && folderOf(this.#configuration, metadata.image, nodeId) === undefined) return "open";
    if (leader === NO_NODE) this.#lostVoters.found(nodeId, this.#configuration);
    return "closed";
  }

  #refusal(introduction: Introduction): Refusal | null {
    const { nodeId, directoryId, birth } = introduction;
    const { metadata, logged } = this.#init;
    if (this.#otherCluster.isApart(birth)) {
      this.#otherCluster.found(nodeId, directoryId);
      return "apart";
    }
    const isMember = membersOf(this.#configuration).includes(nodeId);
    if (!isMember && isRemoved(metadata.image, { nodeId, directoryId })) return "removed";
    // Where nobody has registered there is no cluster yet.
    if (metadata.image.nodes.size > 0 && metadata.image.featureLevel < levelToJoin(nodeId)) return "upgrade";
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
        : connections.speaker(nodeId);
    if (running === undefined) return false;
    // Older releases send no incarnation.
    if (incarnation === 0) return running.directoryId !== undefined && running.directoryId !== directoryId;
    return running.incarnation !== incarnation;
  }

  #update(): void {
    const { metadata, ports } = this.#init;
    const birth = birthMark(metadata.image.birth);
    if (birth !== this.#otherCluster.birth) {
      this.#otherCluster.birth = birth;
      ports.network.setBirth?.(birth);
    }
    const { nodes } = metadata.image;
    ports.network.setRegisteredIncarnations?.(
      new Map(Array.from(nodes, ([node, { incarnation }]) => [node, connectionIncarnation(incarnation)])),
    );
    this.#book.update(this.#configuration, metadata.image);
    const waiter = this.#onAddressesConfirmed;
    if (waiter === null || this.#hasStaleBrokers()) return;
    this.#onAddressesConfirmed = null;
    ports.timers.defer(waiter);
  }
}

/** What all nodes must be able to read before this one is let in. */
function levelToJoin(nodeId: NodeId): number {
  return nodeId === 0 ? LEVELS.nodeZero : LEVELS.operations;
}

function isCommitted({ configurationIndex, commit }: Status): boolean {
  return configurationIndex <= commit;
}
