import type { BrokerNode } from "@chronik/broker";
import type { ListenerGuard } from "@chronik/security";
import type { NodeRegistry } from "../schema-registry/node-registry.ts";
import type { NodeTelemetry } from "../telemetry/node-telemetry.ts";
import { Assembly, type ChronikNodeOptions } from "./assembly.ts";
import type { NodePorts } from "./ready-message.ts";
import { startUp } from "./startup.ts";

/**
 * One node: the broker together with the real network, disk and clock.
 *
 * Invariant: `stop` closes everything that `start` has opened, at whatever step it is called, and nothing is opened
 * afterwards.
 */
export class ChronikNode {
  readonly #assembly: Assembly;
  #starting: Promise<unknown> = Promise.resolve();
  #stopping: Promise<void> | undefined;

  constructor(options: ChronikNodeOptions) {
    this.#assembly = new Assembly(options);
  }

  /** Undefined until the storage is recovered. It is replaced only during startup. */
  get broker(): BrokerNode | undefined {
    return this.#assembly.broker;
  }

  /** Undefined until the data directory is open. */
  get clusterId(): string | undefined {
    return this.#assembly.clusterId;
  }

  /** The node's metrics and traces. */
  get telemetry(): NodeTelemetry {
    return this.#assembly.telemetry;
  }

  /** Undefined if the schema registry is off or the node has not started. */
  get schemaRegistry(): NodeRegistry | undefined {
    return this.#assembly.schemaRegistry;
  }

  /** The TLS and SASL state of the client listeners. Empty before the node has started. */
  get listenerGuards(): readonly ListenerGuard[] {
    return this.#assembly.listenerGuards;
  }

  /**
   * Starts the node. Resolves with its ports once it serves clients, or with null if it was stopped first.
   *
   * @throws ServerError or a storage error. The caller must still call {@link stop}.
   */
  start(): Promise<NodePorts | null> {
    const started = startUp(this.#assembly);
    this.#starting = started.catch(() => {});
    return started;
  }

  /**
   * Stops accepting connections, hands off leaderships, flushes and closes. Resolves when all resources are released.
   *
   * @throws Error if the broker did not shut down cleanly or in time. Everything else is still closed.
   */
  stop(): Promise<void> {
    this.#stopping ??= this.#assembly.stop(this.#starting);
    return this.#stopping;
  }
}
