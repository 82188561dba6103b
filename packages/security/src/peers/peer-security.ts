import type { Logger } from "@chronik/broker";
import { clusterKey, type Sockets, secureSockets } from "@chronik/transport-tcp";
import type { ListenerGuard } from "../listener-guard.ts";
import { openPeerCertificates } from "./peer-certificates.ts";
import type { PeerConfig } from "./peer-config.ts";

const SECRET = "chronik.cluster.secret";
const CERTIFICATE = "the certificate (listener.name.controller.ssl.*)";

/** The transport security between nodes. */
export interface PeerSecurity {
  /** Undefined for plaintext. */
  readonly sockets: Sockets | undefined;
  close?(): void;
}

/**
 * Sets up authentication and encryption between nodes. Key derivation takes about 0.1 s per secret.
 *
 * @throws ServerError if the security settings are invalid.
 */
export async function openPeerSecurity(options: {
  readonly config: PeerConfig;
  /** The client listeners. */
  readonly gates: readonly ListenerGuard[];
  readonly clusterId: string;
  readonly logger: Logger;
}): Promise<PeerSecurity> {
  const { config, gates, clusterId, logger } = options;
  const { clusterSecrets, plaintextPeers: plaintext } = config.access;
  const keys = clusterSecrets.map((secret) => clusterKey(secret, clusterId));
  if (config.raftSecurity.protocol !== "SSL") {
    if (keys.length === 0) return { sockets: undefined };
    return { sockets: secureSockets({ credentials: { keys }, credentialName: SECRET, plaintext }) };
  }
  const { certificates, close } = await openPeerCertificates(config, gates, logger);
  if (keys.length === 0) {
    return { sockets: secureSockets({ credentials: { certificates }, credentialName: CERTIFICATE, plaintext }), close };
  }
  logger.info(
    `nodes may authenticate with a certificate or with ${SECRET}: remove one of them when all nodes ` +
      "have been restarted with both",
  );
  const credentialName = `${CERTIFICATE} or ${SECRET}`;
  return { sockets: secureSockets({ credentials: { keys, certificates }, credentialName, plaintext }), close };
}
