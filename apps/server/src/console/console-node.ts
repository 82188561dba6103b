import type { Logger } from "@chronik/broker";
import type { SignIn } from "@chronik/console/api";
import type { NodeConfig } from "../config/node-config.ts";
import type { Broker } from "../node/broker.ts";
import type { ClientListeners } from "../node/client-listeners.ts";
import type { StartupProgress } from "../node/startup-progress.ts";
import { readVersion } from "../version.ts";
import { Authorities } from "./authorities.ts";
import { chooseDoor, type Door, ownHost } from "./entrance.ts";
import type { Entrance, NodeFacts } from "./thread/messages.ts";

export interface ConsoleNodeOptions {
  readonly config: NodeConfig;
  readonly clusterId: string;
  readonly logger: Logger;
  readonly progress: Pick<StartupProgress, "isReady" | "words">;
  /** As they are now; undefined where there is none yet. */
  readonly broker: () => Pick<Broker, "credentialVersion" | "fullNodes"> | undefined;
  readonly listeners: () =>
    | (Pick<ClientListeners, "ports" | "certificateOf"> & Partial<Pick<ClientListeners, "gates">>)
    | undefined;
  /** How much the node does now. */
  readonly rates: () => NodeFacts["rates"];
  readonly nowMs: () => number;
}

/** What the console knows of the node that serves it. */
export class ConsoleNode {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly logger: Logger;
  readonly adminToken: string | null;
  /** Opens the console, and nothing else on the admin port. */
  readonly consoleToken: string | null;
  /** Whether ACLs can hide topics from a viewer. */
  readonly hasAuthorizer: boolean;
  /** Whether the admin port speaks HTTPS. */
  readonly isEncrypted: boolean;
  /** How the console gets in; a sentence for the viewer where it cannot. */
  readonly door: Door | string;
  readonly #options: ConsoleNodeOptions;
  readonly #authorities: Authorities;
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
    this.door = chooseDoor(config.clientListeners);
    this.#authorities = new Authorities({ stores: storesOf(config, this.door), nowMs });
  }

  /** Why the console cannot ask the cluster now; null where it can. */
  get hindrance(): string | null {
    const { progress } = this.#options;
    return progress.isReady ? null : `This node does not serve clients now (${progress.words}). Try again in a moment.`;
  }

  get version(): string {
    this.#version ??= readVersion();
    return this.#version;
  }

  async entranceAt({ listener }: Door): Promise<Entrance> {
    const { listeners } = this.#options;
    const own = listeners();
    const certificate = own?.certificateOf(listener.name) ?? null;
    const tls = certificate === null ? null : { certificate, authorities: await this.#authorities.get() };
    return {
      nodeId: this.nodeId,
      host: ownHost(listener),
      port: own?.ports.get(listener.name) ?? listener.bind.port,
      tls,
    };
  }

  /** Returns a function that reports whether the user has been deleted since this call, even if created again. */
  watchUser({ listener }: Door, { mechanism, username }: SignIn): () => boolean {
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

function storesOf({ raftSecurity }: NodeConfig, door: Door | string): ReadonlyMap<string, string>[] {
  const own = typeof door === "string" ? [] : [door.listener.security];
  return [...own, raftSecurity].filter(({ protocol }) => protocol.endsWith("SSL")).map(({ settings }) => settings);
}
