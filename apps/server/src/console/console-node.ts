import type { Logger } from "@chronik/broker";
import type { SignIn } from "@chronik/console/api";
import type { NodeConfig } from "../config/node-config.ts";
import type { Broker } from "../node/broker.ts";
import type { ClientListeners } from "../node/client-listeners.ts";
import type { StartupProgress } from "../node/startup-progress.ts";
import { readVersion } from "../version.ts";
import { chooseListener, type ListenerChoice, ownHost } from "./listener-choice.ts";
import type { ConsoleEndpoint, NodeFacts } from "./thread/messages.ts";
import { TrustedCas } from "./trusted-cas.ts";

export interface ConsoleNodeOptions {
  readonly config: NodeConfig;
  readonly clusterId: string;
  readonly logger: Logger;
  readonly progress: Pick<StartupProgress, "isReady" | "description">;
  /** Return the current instance, or undefined before it has started. */
  readonly broker: () => Pick<Broker, "credentialVersion" | "fullNodes"> | undefined;
  readonly listeners: () =>
    | (Pick<ClientListeners, "ports" | "certificateOf"> & Partial<Pick<ClientListeners, "gates">>)
    | undefined;
  /** Returns the node's current throughput. */
  readonly rates: () => NodeFacts["rates"];
  readonly nowMs: () => number;
}

/** The console's view of the node that serves it. */
export class ConsoleNode {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly logger: Logger;
  readonly adminToken: string | null;
  /** Opens the console, and nothing else on the admin port. */
  readonly consoleToken: string | null;
  /** Whether ACLs can hide topics from a viewer. */
  readonly hasAuthorizer: boolean;
  /** Whether the admin port uses HTTPS. */
  readonly isEncrypted: boolean;
  /** The listener that the console connects to, or a message for the viewer if none is usable. */
  readonly listenerChoice: ListenerChoice | string;
  readonly #options: ConsoleNodeOptions;
  readonly #trustedCas: TrustedCas;
  #version: string | undefined;

  constructor(options: ConsoleNodeOptions) {
    const { config, clusterId, logger, nowMs } = options;
    this.#options = options;
    this.nodeId = config.nodeId;
    this.clusterId = clusterId;
    this.logger = logger;
    this.adminToken = config.access.adminToken;
    this.consoleToken = config.access.consoleToken;
    this.hasAuthorizer = config.broker.acls !== undefined;
    this.isEncrypted = config.access.adminSecurity !== null;
    this.listenerChoice = chooseListener(config.clientListeners);
    this.#trustedCas = new TrustedCas({ stores: storesOf(config, this.listenerChoice), nowMs });
  }

  /** The reason why the console cannot query the cluster now, or null. */
  get unavailableReason(): string | null {
    const { progress } = this.#options;
    return progress.isReady
      ? null
      : `This node is not serving clients (${progress.description}). Try again in a moment.`;
  }

  get version(): string {
    this.#version ??= readVersion();
    return this.#version;
  }

  async endpointOf({ listener }: ListenerChoice): Promise<ConsoleEndpoint> {
    const { listeners } = this.#options;
    const own = listeners();
    const certificate = own?.certificateOf(listener.name) ?? null;
    const tls = certificate === null ? null : { certificate, authorities: await this.#trustedCas.get() };
    return {
      nodeId: this.nodeId,
      host: ownHost(listener),
      port: own?.ports.get(listener.name) ?? listener.bind.port,
      tls,
    };
  }

  /** Returns a function that reports whether the user has been deleted since this call, even if created again. */
  watchUser({ listener }: ListenerChoice, { mechanism, username }: SignIn): () => boolean {
    const { broker, listeners } = this.#options;
    const currentVersion = () => broker()?.credentialVersion?.(mechanism, username);
    const version = currentVersion();
    const gate = listeners()?.gates?.find((each) => each.listener.name === listener.name);
    return () => currentVersion() !== version || gate?.signIn?.isUserRemoved?.(mechanism, username) === true;
  }

  facts(): NodeFacts {
    const { broker, config, rates } = this.#options;
    return {
      rates: rates(),
      fullNodes: broker()?.fullNodes ?? [],
      minInsyncReplicas: config.broker.topicDefaults?.minInsyncReplicas ?? 1,
    };
  }
}

function storesOf({ raftSecurity }: NodeConfig, door: ListenerChoice | string): ReadonlyMap<string, string>[] {
  const own = typeof door === "string" ? [] : [door.listener.security];
  return [...own, raftSecurity].filter(({ protocol }) => protocol.endsWith("SSL")).map(({ settings }) => settings);
}
