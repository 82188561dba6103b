/** Protects the controller and admin listeners of a node whose configuration secures only its clients. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ServerError } from "@chronik/common";
import type { Disk } from "@chronik/wal";
import type { Access } from "../config/access.ts";
import { authenticatesPeers, needsPeerAuthentication, restrictsClients } from "../config/client-protection.ts";
import type { NodeConfig } from "../config/node-config.ts";
import { ADMIN_TOKEN_FILE, CLUSTER_SECRET_FILE, drawSecret, ensureSecretFile } from "../data-dir/secret-files.ts";
import type { Machine } from "./machine.ts";
import { isOnlyMachine, namesPeers } from "./stored-peers.ts";

const MISSING_SECRET =
  "chronik.cluster.secret: must be set, because the clients are secured, and the controller listener would let any " +
  "caller act as a node. Give all nodes the same value, for example from openssl rand -base64 32. To join a node " +
  `that has generated one, set chronik.cluster.secret.file to a copy of the file ${CLUSTER_SECRET_FILE} in its data ` +
  "directory. If the other nodes are running without a secret, also set chronik.cluster.plaintext=true, and remove " +
  "that once all of them have the secret";

/**
 * Returns the path of the generated secret that the node uses, or null if it uses none. The file may not exist yet.
 *
 * @param config Has the final address of the controller listener.
 * @throws ServerError if the node needs a secret, and cannot generate one because other machines need it too.
 */
export function generatedSecretPath(config: NodeConfig, disk: Disk): string | null {
  if (authenticatesPeers(config)) return null;
  const path = join(config.dataDir, CLUSTER_SECRET_FILE);
  // Nodes that have joined have a copy, so it stays in use even if the clients no longer require it.
  if (existsSync(path)) return path;
  if (!needsPeerAuthentication(config, config.raftListener.host)) return null;
  if (isOnlyMachine(config, disk)) return path;
  throw new ServerError("INVALID_CONFIGURATION", MISSING_SECRET);
}

/**
 * Returns the configuration with the generated cluster secret, if the node needs one.
 *
 * @param isEmbedded Whether the node runs in a test's process. Such a node accepts no peers instead, because deriving a
 *   key from a secret would delay its start by 0.1 s.
 * @throws ServerError as {@link generatedSecretPath} does, or if the file cannot be used.
 */
export function withClusterSecret(config: NodeConfig, disk: Disk, { isEmbedded = false } = {}): NodeConfig {
  if (isEmbedded && !namesPeers(config) && !authenticatesPeers(config)) {
    return withAccess(config, { rejectsPeers: needsPeerAuthentication(config, config.raftListener.host) });
  }
  const path = generatedSecretPath(config, disk);
  return path === null ? config : withGeneratedSecret(config, ensureSecretFile(path));
}

export function withGeneratedSecret(config: NodeConfig, secret: string): NodeConfig {
  // No node has ever run beside this one without the secret, so none needs plaintext.
  return withAccess(config, { clusterSecrets: [secret], plaintextPeers: false });
}

/**
 * Returns the configuration with the generated admin token, if the node needs one. A proxy can relay requests to the
 * admin port from anywhere, so an open client listener beside a secured one does not exempt the node.
 *
 * @throws ServerError if the file cannot be used.
 */
export function withAdminToken(config: NodeConfig, { isTemporary }: Pick<Machine, "isTemporary">): NodeConfig {
  if (config.adminListener === null || config.access.adminToken !== null || !restrictsClients(config)) return config;
  const generatedToken = isTemporary ? drawSecret() : ensureSecretFile(join(config.dataDir, ADMIN_TOKEN_FILE));
  return withAccess(config, { generatedToken });
}

function withAccess(config: NodeConfig, changes: Partial<Access>): NodeConfig {
  return { ...config, access: { ...config.access, ...changes } };
}
