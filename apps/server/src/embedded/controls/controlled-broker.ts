import type { BrokerNode, ClientConnection, ClientSession, Endpoint, PeerConnectionEvent } from "@chronik/broker";
import { type LocalReplica, localReplicas } from "@chronik/broker/internal";
import type { Broker } from "../../node/broker.ts";
import type { Gate } from "./gate.ts";

/** Wraps a broker so that all incoming events pass through a {@link Gate}, which lets tests pause the node. */
export class ControlledBroker implements Required<Broker> {
  readonly #node: BrokerNode;
  readonly #gate: Gate;
  readonly #onShutdown: () => void;
  /** The advertised endpoints. Empty until the broker has registered. */
  endpoints: readonly Endpoint[] = [];

  constructor({ node, gate, onShutdown }: { node: BrokerNode; gate: Gate; onShutdown: () => void }) {
    this.#node = node;
    this.#gate = gate;
    this.#onShutdown = onShutdown;
  }

  get diskFull(): boolean {
    return this.#node.diskFull;
  }

  get stats(): BrokerNode["stats"] {
    return this.#node.stats;
  }

  get metrics(): BrokerNode["metrics"] {
    return this.#node.metrics;
  }

  get fullNodes(): BrokerNode["fullNodes"] {
    return this.#node.fullNodes;
  }

  hasHostAcls(principal: string): boolean {
    return this.#node.hasHostAcls(principal);
  }

  get schemaLog(): BrokerNode["schemaLog"] {
    return {
      read: (...call) => this.#gate.pass(() => this.#node.schemaLog.read(...call)),
      append: (...call) => this.#gate.pass(() => this.#node.schemaLog.append(...call)),
    };
  }

  credentials(): ReturnType<BrokerNode["credentials"]> {
    return this.#node.credentials();
  }

  credentialVersion(mechanism: string, user: string): number | undefined {
    return this.#node.credentialVersion(mechanism, user);
  }

  connectionRate(address: string): number | undefined {
    return this.#node.connectionRate(address);
  }

  allowsSubject(...query: Parameters<BrokerNode["allowsSubject"]>): boolean {
    return this.#node.allowsSubject(...query);
  }

  recover(): void {
    this.#node.recover();
  }

  startRaft(): void {
    this.#node.startRaft();
  }

  status(): ReturnType<BrokerNode["status"]> {
    return this.#node.status();
  }

  standing(): ReturnType<BrokerNode["standing"]> {
    return this.#node.standing();
  }

  onRaftMessage(...message: Parameters<BrokerNode["onRaftMessage"]>): void {
    this.#gate.pass(() => this.#node.onRaftMessage(...message));
  }

  onReplicationMessage(...message: Parameters<BrokerNode["onReplicationMessage"]>): void {
    this.#gate.pass(() => this.#node.onReplicationMessage(...message));
  }

  onReplicationWritable(node: number): void {
    this.#gate.pass(() => this.#node.onReplicationWritable(node));
  }

  onPeerConnection(event: PeerConnectionEvent): void {
    this.#gate.pass(() => this.#node.onPeerConnection(event));
  }

  onPeerRequest(request: Uint8Array, respond: (bytes: Uint8Array) => void): void {
    this.#gate.pass(() => this.#node.onPeerRequest(request, respond));
  }

  whenLeaderKnown(callback: () => void): () => void {
    return this.#node.whenLeaderKnown(callback);
  }

  register(endpoints: readonly Endpoint[], done: () => void): void {
    this.endpoints = endpoints;
    this.#node.register(endpoints, done);
  }

  accept(connection: ClientConnection): ClientSession {
    const session = this.#node.accept(connection);
    return {
      data: (bytes) => this.#gate.pass(() => session.data(bytes)),
      drained: () => this.#gate.pass(() => session.drained()),
      closed: () => this.#gate.pass(() => session.closed()),
    };
  }

  campaign(): void {
    this.#node.campaign();
  }

  checkpoint(done: (error: Error | null) => void): void {
    this.#node.checkpoint(done);
  }

  replicasOf(topic: string): LocalReplica[] {
    return localReplicas(this.#node, topic);
  }

  /** Opens the gate first, because a paused node could not hand over its leaderships. */
  shutdown(...how: Parameters<BrokerNode["shutdown"]>): void {
    this.#onShutdown();
    this.#gate.open();
    this.#node.shutdown(...how);
  }
}
