import {
  type BasicStatus,
  type Configuration,
  type Leadership,
  type MemberChange,
  type MembershipResult,
  type Message,
  MessageLoop,
  type MessageLoopOptions,
  type NodeId,
  type ReadCallback,
  type Status,
  type TransferResult,
  type Transition,
} from "@chronik/raft-core";
import { nodeIdOf, raftIdOf } from "../../metadata/index.ts";

/**
 * The metadata log's Raft group, addressed by Kafka node ids (which start at 0). This is the only place that converts
 * to and from raft-core ids, including `NO_NODE` (see `metadata/raft-id.ts`).
 */
export class RaftGroup extends MessageLoop {
  readonly #configurationListeners: ((configuration: Configuration) => void)[];
  /** Runs the inputs that read or start a timeout. See `RaftTicker.input`. */
  timed = <Result>(input: () => Result): Result => input();

  constructor({ node, network, onLeadership, ...options }: Omit<MessageLoopOptions, "onConfiguration">) {
    const listeners: ((configuration: Configuration) => void)[] = [];
    super({
      ...options,
      node: { ...node, id: raftIdOf(node.id), voters: node.voters.map(raftIdOf) },
      network: { send: (message) => network.send(between(message, nodeIdOf)) },
      ...(onLeadership && { onLeadership: (leadership) => onLeadership(withNodeIds(leadership)) }),
      onConfiguration: (configuration) => {
        const inForce = configurationInNodeIds(configuration);
        for (const listener of listeners) listener(inForce);
      },
    });
    this.#configurationListeners = listeners;
  }

  /** Calls the listener whenever another configuration takes effect. */
  onConfiguration(listener: (configuration: Configuration) => void): void {
    this.#configurationListeners.push(listener);
  }

  override step(message: Message): void {
    this.timed(() => super.step(between(message, raftIdOf)));
  }

  override readIndex(callback: ReadCallback): void {
    this.timed(() => super.readIndex(callback));
  }

  override campaign(): void {
    this.timed(() => super.campaign());
  }

  override forgetLeader(): void {
    this.timed(() => super.forgetLeader());
  }

  override transferLeadership(to: NodeId): TransferResult {
    return this.timed(() => super.transferLeadership(raftIdOf(to)));
  }

  override changeMembership(changes: readonly MemberChange[], transition?: Transition): MembershipResult {
    const inRaftIds = changes.map((change) => ({ ...change, node: raftIdOf(change.node) }));
    return this.timed(() => super.changeMembership(inRaftIds, transition));
  }

  override setInitialVoters(voters: readonly NodeId[]): boolean {
    return super.setInitialVoters(voters.map(raftIdOf));
  }

  override reportUnreachable(node: NodeId): void {
    super.reportUnreachable(raftIdOf(node));
  }

  override reportStalled(node: NodeId, commit: number): void {
    this.timed(() => super.reportStalled(raftIdOf(node), commit));
  }

  override basicStatus(): BasicStatus {
    return withNodeIds(super.basicStatus());
  }

  override status(): Status {
    const status = super.status();
    return {
      ...withNodeIds(status),
      id: nodeIdOf(status.id),
      vote: nodeIdOf(status.vote),
      transferee: nodeIdOf(status.transferee),
      configuration: configurationInNodeIds(status.configuration),
      peers: new Map(Array.from(status.peers, ([node, peer]) => [nodeIdOf(node), peer])),
    };
  }
}

/** Converts the ids of a message. Avoids a copy in the common case that neither changes. */
function between(message: Message, idOf: (id: NodeId) => NodeId): Message {
  const from = idOf(message.from);
  const to = idOf(message.to);
  return from === message.from && to === message.to ? message : { ...message, from, to };
}

function withNodeIds<Known extends Leadership>(known: Known): Known {
  const leader = nodeIdOf(known.leader);
  return leader === known.leader ? known : { ...known, leader };
}

/** Converts a configuration from the Raft log to sorted Kafka node ids. */
export function configurationInNodeIds(configuration: Configuration): Configuration {
  const { voters, votersOutgoing, learners, learnersNext, witnesses, identities } = configuration;
  const lists = {
    voters: inNodeIds(voters),
    votersOutgoing: inNodeIds(votersOutgoing),
    learners: inNodeIds(learners),
    learnersNext: inNodeIds(learnersNext),
    witnesses: inNodeIds(witnesses),
  };
  if (identities === undefined) return { ...configuration, ...lists };
  const named = identities.map(({ node, identity }) => ({ node: nodeIdOf(node), identity }));
  return { ...configuration, ...lists, identities: named.sort((a, b) => a.node - b.node) };
}

/** Converts to Kafka node ids in ascending order. */
export function inNodeIds(raftIds: readonly NodeId[]): readonly NodeId[] {
  return raftIds.map(nodeIdOf).sort((a, b) => a - b);
}
