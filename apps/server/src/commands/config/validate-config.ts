import type { Logger } from "@chronik/broker";
import { nodeClock, ServerError } from "@chronik/common";
import { hostWarning } from "@chronik/credentials";
import { type ListenerGuard, ListenerTls, openListenerGuard, openPeerSecurity } from "@chronik/security";
import { makeNodeDisk } from "@chronik/wal/internal/node";
import { openFilesLimit } from "../../adapters/file-limit.ts";
import { ADMIN_LISTENER } from "../../config/access.ts";
import { readConfig } from "../../config/load.ts";
import type { NodeConfig } from "../../config/node-config.ts";
import { REGISTRY_LISTENER } from "../../config/schema-registry.ts";
import { drawSecret, readSecretFile } from "../../data-dir/secret-files.ts";
import { generatedSecretPath, withGeneratedSecret } from "../../node/generated-secrets.ts";
import { withInheritedAcls } from "../../node/inherited-acls.ts";
import { shareOpenFiles } from "../../node/open-files.ts";
import { logStartupWarnings } from "../../node/startup-warnings.ts";
import { isOnlyNode, withControllerAddress } from "../../node/stored-peers.ts";
import { configSourcesOf, type StartFlags } from "../flags.ts";
import { topicsAtStart } from "../start/topics-at-start.ts";
import { checkAgainstMetadata } from "./stored-checks.ts";

export interface Validation {
  /** Undefined if the configuration cannot be parsed. */
  readonly config: NodeConfig | undefined;
  /** One sentence each. Any problem prevents startup. */
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
}

/**
 * Validates the configuration as `chronik start` does, including certificates, without opening ports or contacting
 * servers.
 */
export async function validateConfig(flags: StartFlags): Promise<Validation> {
  const { config, problems, warnings } = readConfig(configSourcesOf(flags));
  const security = config === undefined ? NOTHING : await validateSecurity(config);
  const startup = config === undefined ? NOTHING : await validateStartup(config);
  const stored = config === undefined ? NOTHING : checkAgainstMetadata(config, makeNodeDisk(rejectWrites));
  return {
    config,
    problems: [...problemsOfTopics(flags), ...problems, ...security.problems, ...startup.problems, ...stored.problems],
    warnings: [...warnings, ...security.warnings, ...startup.warnings, ...stored.warnings],
  };
}

type Findings = Pick<Validation, "problems" | "warnings">;
const NOTHING: Findings = { problems: [], warnings: [] };

function problemsOfTopics({ topic = [] }: StartFlags): readonly string[] {
  try {
    topicsAtStart(topic, process.env);
    return [];
  } catch (error) {
    return messagesOf(error);
  }
}

async function validateStartup(config: NodeConfig): Promise<Findings> {
  try {
    const disk = makeNodeDisk(rejectWrites);
    const addressed = await withControllerAddress(withInheritedAcls(config, disk), disk);
    const path = generatedSecretPath(addressed, disk);
    const secured = path === null ? addressed : withGeneratedSecret(addressed, readSecretFile(path) ?? drawSecret());
    return { problems: [], warnings: startupWarnings(secured) };
  } catch (error) {
    return { problems: messagesOf(error), warnings: [] };
  }
}

function startupWarnings(config: NodeConfig): readonly string[] {
  const files = shareOpenFiles(openFilesLimit(), config.connectionsMax, config.schemaRegistry !== null);
  const warnings: string[] = [];
  const warn = (message: string) => void warnings.push(message);
  logStartupWarnings({ config, peerPort: config.raftListener.port, files }, { warn });
  return warnings;
}

/** Loads and then releases the security resources of each listener. */
async function validateSecurity(config: NodeConfig): Promise<Findings> {
  const problems: string[] = [];
  const warnings: string[] = [];
  const warn = (message: string) => void warnings.push(message);
  const logger: Logger = { debug() {}, info() {}, warn, error: warn };
  const attempt = async (open: () => Promise<{ close?(): void } | undefined>) => {
    try {
      (await open())?.close?.();
    } catch (error) {
      problems.push(...messagesOf(error));
    }
  };
  const tools = { clock: nodeClock, logger, fetchesKeys: false };
  const guards: ListenerGuard[] = [];
  for (const listener of config.clientListeners) {
    await attempt(async () => {
      const guard = await openListenerGuard(listener, tools);
      const warning = guard.tls && hostWarning(guard.tls.certificate, listener.advertised.host);
      if (warning !== undefined) warn(`listener ${listener.name}: ${warning}`);
      guards.push(guard);
      return guard.tls;
    });
  }
  const registry = config.schemaRegistry;
  if (registry?.security) {
    const listener = { name: REGISTRY_LISTENER, security: registry.security };
    await attempt(async () => {
      const guard = await openListenerGuard(listener, tools);
      guards.push(guard);
      return guard.tls;
    });
  }
  if (config.raftSecurity.protocol !== "PLAINTEXT") {
    const isAlone = () => isOnlyNode(config, makeNodeDisk(rejectWrites));
    await attempt(() => openPeerSecurity({ config, guards, clusterId: config.clusterId ?? "", logger, isAlone }));
  }
  const { adminSecurity: security } = config.access;
  if (config.adminListener !== null && security !== null) {
    await attempt(() => ListenerTls.open({ listener: ADMIN_LISTENER, security, logger, ignoresClientAuth: true }));
  }
  return { problems, warnings };
}

function rejectWrites(): never {
  throw new Error("config check must not write to the data directory");
}

function messagesOf(error: unknown): readonly string[] {
  if (!(error instanceof ServerError)) throw error;
  return error.message.split("\n");
}
