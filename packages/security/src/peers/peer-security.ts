import { randomBytes } from "node:crypto";
import type { Logger } from "@chronik/broker";
import { isLoopback, ServerError } from "@chronik/common";
import { type ClusterKey, clusterKey, type Sockets, secureSockets } from "@chronik/transport-tcp";
import type { ListenerGuard } from "../listener-guard.ts";
import { type FollowCertificates, openPeerCertificates } from "./peer-certificates.ts";
import { controllerListenerName, type PeerConfig } from "./peer-config.ts";
import { type PeerCredentials, secureOptionsOf } from "./peer-credentials.ts";
import { saslCredentials } from "./sasl-credentials.ts";

const SECRET = "chronik.cluster.secret";
const CERTIFICATE = "the certificate (listener.name.controller.ssl.*)";

/** The transport security between nodes. */
export interface PeerSecurity {
  /** Undefined for plaintext. */
  readonly sockets: Sockets | undefined;
  /** Calls back with the credentials in effect, or null for plaintext: now, and whenever they change. */
  follow(follower: (credentials: PeerCredentials | null) => void): void;
  close?(): void;
}

export interface PeerSecurityOptions {
  readonly config: PeerConfig;
  /** The client listeners. */
  readonly guards: readonly ListenerGuard[];
  readonly clusterId: string;
  readonly logger: Logger;
  /** Returns whether the node is the only one in its cluster. Default: it is not. */
  readonly isAlone?: () => boolean;
}

/** What the protocol of the controller listener contributes to authentication. */
interface ListenerCredentials {
  /** For messages. */
  readonly name: string;
  readonly keys: readonly ClusterKey[];
  readonly follow?: FollowCertificates;
  readonly close?: () => void;
}

/**
 * Sets up authentication and encryption between nodes. Key derivation takes about 0.1 s per secret.
 *
 * @throws ServerError if the security settings are invalid.
 */
export async function openPeerSecurity(options: PeerSecurityOptions): Promise<PeerSecurity> {
  const { config, clusterId, logger } = options;
  const { clusterSecrets, plaintextPeers: plaintext, rejectsPeers } = config.access;
  if (rejectsPeers) return fixedSecurity(privateCredentials());
  const keys = clusterSecrets.map((secret) => clusterKey(secret, clusterId));
  const withSecretOnly = () => fixedSecurity({ keys, credentialName: SECRET, plaintext });
  if (config.raftSecurity.protocol === "PLAINTEXT") return keys.length === 0 ? fixedSecurity(null) : withSecretOnly();

  const own = await openListenerCredentials(options);
  if ("problem" in own) {
    const problem = `listener ${controllerListenerName(config)}: ${own.problem}`;
    if (keys.length === 0) return rejectAllPeers(problem, options);
    logger.warn(`nodes authenticate only with ${SECRET}, because of ${problem}`);
    return withSecretOnly();
  }
  const credentialName = keys.length === 0 ? own.name : `${own.name} or ${SECRET}`;
  if (keys.length > 0) {
    logger.info(
      `nodes may authenticate with ${credentialName}: remove one of them when all nodes have been restarted with both`,
    );
  }
  const { follow: followCertificates, close } = own;
  const keyed = { keys: [...keys, ...own.keys], credentialName, plaintext };
  if (followCertificates === undefined) return fixedSecurity(keyed);
  const follow = (follower: (credentials: PeerCredentials) => void): void =>
    followCertificates((certificates) => follower({ ...keyed, certificates }));
  let latest: PeerCredentials;
  follow((credentials) => {
    latest = credentials;
  });
  return { sockets: secureSockets(secureOptionsOf(() => latest)), follow, ...(close && { close }) };
}

function fixedSecurity(credentials: PeerCredentials | null): PeerSecurity {
  const sockets = credentials === null ? undefined : secureSockets(secureOptionsOf(() => credentials));
  return { sockets, follow: (follower) => follower(credentials) };
}

async function openListenerCredentials(
  options: PeerSecurityOptions,
): Promise<ListenerCredentials | { readonly problem: string }> {
  const { config, guards, clusterId, logger } = options;
  if (config.raftSecurity.protocol === "SSL") {
    const opened = await openPeerCertificates(config, guards, logger);
    return "problem" in opened ? opened : { name: CERTIFICATE, keys: [], ...opened };
  }
  const found = saslCredentials(controllerListenerName(config), config.raftSecurity);
  if ("problem" in found) return found;
  if (found.warning !== undefined && !isLoopback(config.raftListener.host)) logger.warn(found.warning);
  return { name: `the shared username and password (${found.setting})`, keys: [clusterKey(found.secret, clusterId)] };
}

/**
 * Lets a single node start although it cannot authenticate peers. Its port then requires a key that no other process
 * has, so the port is never less protected than configured.
 *
 * @throws ServerError if the cluster has other nodes.
 */
function rejectAllPeers(problem: string, { isAlone, logger }: PeerSecurityOptions): PeerSecurity {
  const advice = `${problem}, or set ${SECRET} to the same value on all nodes`;
  if (!isAlone?.()) throw new ServerError("INVALID_CONFIGURATION", advice);
  logger.warn(`no other node can join this one: ${advice}`);
  return fixedSecurity(privateCredentials());
}

/** Returns sockets with a random key, which therefore connect only to each other. */
export function privateSockets(): Sockets {
  return fixedSecurity(privateCredentials()).sockets!;
}

function privateCredentials(): PeerCredentials {
  const keys = [{ id: randomBytes(12).toString("hex"), bytes: randomBytes(32) }];
  return { keys, credentialName: SECRET, plaintext: false };
}
