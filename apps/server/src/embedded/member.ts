import type { BrokerNode, BrokerNodeInit } from "@chronik/broker";
import { ServerError } from "@chronik/common";
import type { HeldPorts } from "../adapters/held-port.ts";
import { restrictsClients } from "../config/client-protection.ts";
import { loadConfig } from "../config/load.ts";
import { ChronikNode } from "../node/chronik-node.ts";
import type { Machine } from "../node/machine.ts";
import type { NodePorts } from "../node/ready-message.ts";
import { controlRoutes } from "./controls/http/control-routes.ts";
import type { Testbed } from "./controls/testbed.ts";
import type { SourceLink } from "./copy/source-link.ts";
import type { KafkaLogger } from "./types.ts";

/** Kafka broker settings by name. */
export type ConfigValues = Readonly<Record<string, string | number | boolean>>;

export interface MemberOptions {
  readonly configs: ConfigValues;
  readonly logger: KafkaLogger;
  /** Receives each warning about a setting that has no effect. Default: `logger`. */
  readonly warn?: ((message: string) => void) | undefined;
  /** Default: the real machine. */
  readonly machine?: Machine;
  /** Default: no test controls. */
  readonly testbed?: Testbed;
  /** The cluster that the node copies when it first starts. It requires `testbed`. */
  readonly sourceLink?: SourceLink | undefined;
}

/** One node embedded in a host process. A fatal error stops the node, never the process. */
export class Member {
  readonly #options: MemberOptions;
  #node: ChronikNode | null = null;
  #failure: Error | null = null;
  /** Whether clients need credentials or ACLs. False before the first start. */
  isSecured = false;

  constructor(options: MemberOptions) {
    this.#options = options;
  }

  /**
   * Starts the node and resolves with its ports once it serves clients.
   *
   * @throws ServerError if the node cannot start.
   */
  async start(heldPorts: HeldPorts = {}): Promise<NodePorts> {
    const { logger, machine, testbed } = this.#options;
    const config = this.#config();
    this.isSecured = restrictsClients(config);
    const node = new ChronikNode({
      config,
      logger,
      createBroker: testbed && ((init) => testbed.nodes.createBroker(this.#withSourceLink(init))),
      onFatal: (error) => this.#fail(node, error),
      ...(machine && { machine }),
      heldPorts,
      isEmbedded: true,
      ...(testbed && config.testControls && { testControls: controlRoutes(testbed, config.nodeId) }),
    });
    this.#node = node;
    testbed?.nodes.setRegistry(config.nodeId, () => node.schemaRegistry);
    try {
      const ports = await node.start();
      if (ports === null) throw this.#failure ?? new Error("the node was stopped while it was starting");
      return ports;
    } catch (error) {
      this.#node = null;
      await this.#stopAfterFailure(node);
      throw error;
    }
  }

  /** @throws Error if the node had a fatal error since it started, or did not shut down cleanly. */
  async stop(): Promise<void> {
    const node = this.#node;
    const failure = this.#failure;
    this.#node = null;
    this.#failure = null;
    await node?.stop();
    if (failure !== null) throw failure;
  }

  /** Returns null if the node is not running. */
  status(): ReturnType<BrokerNode["status"]> {
    return this.#node?.broker?.status() ?? null;
  }

  /** Resolves when all acknowledged data is in the data directory, so that it can be copied. */
  checkpoint(): Promise<void> {
    const broker = this.#node?.broker;
    if (broker === undefined) return Promise.resolve();
    return new Promise((resolve, reject) => {
      broker.checkpoint((error) => (error === null ? resolve() : reject(error)));
    });
  }

  #withSourceLink(init: BrokerNodeInit): BrokerNodeInit {
    const { sourceLink } = this.#options;
    return sourceLink && init.mirrorSource ? { ...init, mirrorSource: sourceLink.wrap(init.mirrorSource) } : init;
  }

  #config() {
    const { sourceLink, logger, warn = (message) => logger.warn(message) } = this.#options;
    const configs = { ...this.#options.configs, ...sourceLink?.configs };
    const flags = Object.entries(configs).map(([name, value]) => ({ name, value: String(value), origin: "configs" }));
    const sources = { file: undefined, environment: {}, overrides: [], flags, workingDir: process.cwd() };
    const { config, warnings } = loadConfig(sources);
    for (const warning of warnings) warn(warning);
    return config;
  }

  #fail(node: ChronikNode, error: Error): void {
    this.#failure ??= new ServerError("NODE_FAILED", `the node failed: ${error.message}`, { cause: error });
    this.#options.logger.error(`fatal error, shutting down: ${error.message}`, { error });
    void this.#stopAfterFailure(node);
  }

  /** Logs the error of the shutdown, so that it does not replace the failure that the caller needs. */
  async #stopAfterFailure(node: ChronikNode): Promise<void> {
    try {
      await node.stop();
    } catch (error) {
      this.#options.logger.error("shutdown was not clean; the node will recover at the next start", { error });
    }
  }
}
