import { BrokerNode, type BrokerNodeInit, type ClientConnection, type Endpoint } from "@chronik/broker";
import type { FramedSession } from "@chronik/broker/internal";
import type { Gate } from "./gate.ts";

/** A broker whose incoming events all pass through a {@link Gate}, which lets tests pause the node. */
export class ControlledBroker extends BrokerNode {
  readonly #gate: Gate;
  readonly #onShutdown: () => void;
  /** The advertised endpoints. Empty until the broker has registered. */
  endpoints: readonly Endpoint[] = [];

  constructor(init: BrokerNodeInit, gate: Gate, onShutdown: () => void) {
    super(init);
    this.#gate = gate;
    this.#onShutdown = onShutdown;
  }

  override get schemaLog(): BrokerNode["schemaLog"] {
    return {
      read: (...call) => this.#gate.pass(() => super.schemaLog.read(...call)),
      append: (...call) => this.#gate.pass(() => super.schemaLog.append(...call)),
      recordHighestId: (...call) => this.#gate.pass(() => super.schemaLog.recordHighestId(...call)),
    };
  }

  override onRaftMessage(...message: Parameters<BrokerNode["onRaftMessage"]>): void {
    this.#gate.pass(() => super.onRaftMessage(...message));
  }

  override onReplicationMessage(...message: Parameters<BrokerNode["onReplicationMessage"]>): void {
    this.#gate.pass(() => super.onReplicationMessage(...message));
  }

  override onReplicationWritable(node: number): void {
    this.#gate.pass(() => super.onReplicationWritable(node));
  }

  override onPeerConnection(...event: Parameters<BrokerNode["onPeerConnection"]>): void {
    this.#gate.pass(() => super.onPeerConnection(...event));
  }

  override onPeerRefused(...event: Parameters<BrokerNode["onPeerRefused"]>): void {
    this.#gate.pass(() => super.onPeerRefused(...event));
  }

  override onPeerRequest(request: Uint8Array, respond: (bytes: Uint8Array) => void): void {
    this.#gate.pass(() => super.onPeerRequest(request, respond));
  }

  override register(endpoints: readonly Endpoint[], done: () => void): void {
    this.endpoints = endpoints;
    super.register(endpoints, done);
  }

  override accept(connection: ClientConnection): FramedSession {
    const session = super.accept(connection) as FramedSession;
    const { framed } = session;
    return {
      framed: {
        frameBytesMax: framed.frameBytesMax,
        unauthenticatedBytesMax: framed.unauthenticatedBytesMax,
        get freeBytes() {
          return framed.freeBytes;
        },
        get hasQueuedProduce() {
          return framed.hasQueuedProduce;
        },
        receive: (progress, frames) => this.#gate.pass(() => framed.receive(progress, frames)),
        accepted: () => this.#gate.pass(() => framed.accepted()),
        fail: (reason) => this.#gate.pass(() => framed.fail(reason)),
      },
      data: (bytes) => this.#gate.pass(() => session.data(bytes)),
      drained: () => this.#gate.pass(() => session.drained()),
      closed: () => this.#gate.pass(() => session.closed()),
    };
  }

  /** Opens the gate first, because a paused node could not hand over its leaderships. */
  override shutdown(...how: Parameters<BrokerNode["shutdown"]>): void {
    this.#onShutdown();
    this.#gate.open();
    super.shutdown(...how);
  }
}
