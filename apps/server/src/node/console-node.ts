import type { BrokerNode, Logger } from "@chronik/broker";
import { LimitedLog } from "@chronik/broker/internal";
import { isLoopback, LOOPBACK, nodeClock } from "@chronik/common";
import type { ConsoleNode, NodeTimeline } from "@chronik/console/server";
import { denialOf, isAdmin, isToken } from "../admin/admin-access.ts";
import { findCrossSiteProblem } from "../admin/cross-site.ts";
import type { NodeConfig } from "../config/node-config.ts";
import type { NodeRegistry } from "../schema-registry/node-registry.ts";
import { readVersion } from "../version.ts";
import type { ClientListeners } from "./client-listeners.ts";
import type { StartupProgress } from "./startup-progress.ts";

export interface ConsoleNodeOptions {
  readonly config: NodeConfig;
  readonly clusterId: string;
  readonly logger: Logger;
  readonly progress: Pick<StartupProgress, "isReady" | "description">;
  /** Return the current instance, or undefined before it has started. */
  readonly broker: () => BrokerNode | undefined;
  readonly listeners: () => Pick<ClientListeners, "ports" | "certificateOf" | "guards"> | undefined;
  readonly registry: () => Pick<NodeRegistry, "request"> | undefined;
  readonly throughput: Pick<NodeTimeline, "rates" | "clusterThroughput">;
  readonly onInvalidToken?: (() => void) | undefined;
}

/** Returns the console's view of this node. */
export function createConsoleNode(options: ConsoleNodeOptions): ConsoleNode {
  const { config, clusterId, logger, progress, broker, listeners, registry, throughput } = options;
  const { adminToken, generatedToken = null, consoleToken, consoleMode, adminSecurity } = config.access;
  const requiresToken = adminToken !== null;
  const hasAuthorizer = (): boolean => broker()?.hasAcls ?? config.broker.acls !== undefined;
  let version: string | undefined;
  const readRegistry: ConsoleNode["readRegistry"] = async (path, caller) => {
    const running = registry();
    if (running === undefined) throw new Error("it has not started yet");
    return running.request({ method: "GET", path }, caller);
  };
  const limitedLog = new LimitedLog({ logger, clock: nodeClock });
  return {
    nodeId: config.nodeId,
    clusterId,
    logger,
    access: {
      requiresToken,
      acceptsToken(given, host) {
        const isValid = [consoleToken, adminToken].some((own) => own !== null && isToken(`Bearer ${given}`, own));
        if (isValid) return true;
        options.onInvalidToken?.();
        limitedLog.log("info", "console authentication failed", () => ({ host, reason: "invalid token" }));
        return false;
      },
      denialOf: (request) => denialOf(request, adminToken),
      isAdmin: (request) => isAdmin(request, adminToken ?? generatedToken),
      crossSiteProblemOf: (headers) => findCrossSiteProblem(headers, requiresToken),
    },
    get hasAuthorizer() {
      return hasAuthorizer();
    },
    mode: consoleMode,
    isLocalOnly: !requiresToken && config.adminListener !== null && isLoopback(config.adminListener.host),
    isEncrypted: adminSecurity !== null,
    listeners: config.clientListeners,
    raftSecurity: config.raftSecurity,
    readRegistry: config.schemaRegistry === null ? null : readRegistry,
    readDeliveryCounts: (groupId) =>
      new Promise((resolve) => {
        const metrics = broker()?.metrics;
        if (metrics === undefined) resolve({ partitions: [], missingNodes: [config.nodeId] });
        else metrics.requestDeliveryCounts(groupId, resolve);
      }),
    version() {
      version ??= readVersion();
      return version;
    },
    notReadyReason: () => (progress.isReady ? null : progress.description),
    bindingOf: ({ name, bind }) => ({
      port: listeners()?.ports.get(name) ?? bind.port,
      certificate: listeners()?.certificateOf(name) ?? null,
    }),
    watchCredential({ name }, { mechanism, username }) {
      const guard = listeners()?.guards.find(({ listener }) => listener.name === name);
      const currentVersion = () =>
        mechanism === "PLAIN" ? guard?.sasl?.plainVersion(username) : scramVersion(broker(), mechanism, username);
      const firstVersion = currentVersion();
      return () => firstVersion === undefined || currentVersion() !== firstVersion;
    },
    hasHostAcls: (principal) => broker()?.hasHostAcls(principal) ?? true,
    isRestrictedAt: (principal, address) => broker()?.isRestrictedAt(principal, address) ?? hasAuthorizer(),
    facts: (principal, listener) => ({
      rates: throughput.rates,
      clusterThroughput: throughput.clusterThroughput,
      fullNodes: broker()?.fullNodes ?? [],
      stalledNodes: broker()?.stalledNodes ?? [],
      minInsyncReplicas: config.broker.topicDefaults?.minInsyncReplicas ?? 1,
      derivedDefaults: {
        "retention.ms": config.broker.nodeConfigs?.get("log.retention.ms")?.value,
        "segment.ms": config.broker.nodeConfigs?.get("log.roll.ms")?.value,
      },
      mayCreateTopics: mayCreateTopics(broker(), principal, listener.name),
      readOnlyTopics: broker()?.readOnlyTopics ?? null,
    }),
  };
}

function mayCreateTopics(broker: BrokerNode | undefined, principal: string, listener: string): boolean {
  // The address at which the controller sees the console is unknown here.
  if (broker === undefined || broker.hasHostAcls(principal)) return true;
  return broker.allowsCreatingTopics({ principal, clientHost: LOOPBACK, listener });
}

/** Returns a value that changes when the credential is replaced or deleted. Undefined if it does not exist. */
function scramVersion(broker: BrokerNode | undefined, mechanism: string, user: string): string | undefined {
  const deletions = broker?.credentialVersion(mechanism, user);
  const credential = deletions === undefined ? undefined : broker?.credentials().scram(mechanism, user);
  return credential && `${deletions} ${credential.storedKey.toBase64()}`;
}
