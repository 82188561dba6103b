import { createSecureContext, type SecureContextOptions } from "node:tls";
import { clusterKey, type SecureSocketsOptions, type Sockets, secureSockets } from "@chronik/transport-tcp";
import { flag } from "../checks.ts";
import { messageOf } from "../errors.ts";
import { isLoopback, parseAddress } from "../members.ts";
import { CLUSTER_ID } from "./tcp-network.ts";

/** How nodes authenticate each other. Beyond loopback, one of these is required. */
export interface SecurityOptions {
  /**
   * A secret of at least 16 characters that all nodes share. It authenticates and encrypts their connections with TLS.
   * With several, a node accepts any of them, so that you can change the secret one node at a time.
   */
  readonly secret?: string | readonly string[] | undefined;
  /**
   * Mutual TLS. `key`, `cert` and `ca` are required, as PEM contents. Every certificate from that CA is accepted as a
   * node.
   */
  readonly tls?: SecureContextOptions | undefined;
  /** Allows plain TCP beyond loopback. Anyone who can reach the port can then read and change the state. */
  readonly insecure?: boolean | undefined;
}

export interface Security {
  readonly sockets: Sockets | undefined;
  /** @throws TypeError if the address is invalid, or would be reached without authentication. */
  checkAddress(address: string, name: string): void;
}

/** @throws TypeError */
export function securityOf({ secret, tls, insecure }: SecurityOptions): Security {
  const credentials = {
    ...(secret !== undefined && { keys: secretsOf(secret).map((each) => clusterKey(each, CLUSTER_ID)) }),
    ...(tls !== undefined && { certificates: certificatesOf(tls) }),
  };
  const isSecure = Object.keys(credentials).length > 0;
  const allowsAnyHost = flag(insecure, "insecure") || isSecure;
  return {
    sockets: isSecure
      ? secureSockets({ credentials, credentialName: "the secret or tls option" } as SecureSocketsOptions)
      : undefined,
    checkAddress(address, name) {
      if (isLoopback(parseAddress(address, name).host) || allowsAnyHost) return;
      throw new TypeError(
        `${name} is ${address}, which is not a loopback address, so the nodes must authenticate each other: set ` +
          "secret or tls on all of them",
      );
    },
  };
}

/** The errors omit the value. */
function secretsOf(secret: string | readonly string[]): readonly string[] {
  const secrets: readonly unknown[] = Array.isArray(secret) ? secret : [secret];
  if (secrets.length > 0 && secrets.every((each) => typeof each === "string" && each.length >= 16)) {
    return secrets as string[];
  }
  throw new TypeError("secret must be a string of at least 16 characters, or an array of such strings");
}

function certificatesOf(given: SecureContextOptions): { context: () => SecureContextOptions } {
  // Without `ca`, Node.js would trust every public certificate.
  for (const name of ["key", "cert", "ca"] as const) {
    if (!given?.[name]) throw new TypeError(`tls needs key, cert and ca, in PEM format, but ${name} is missing`);
  }
  if (!String(given.ca).includes("-----BEGIN")) throw new TypeError("tls.ca must be the contents of a PEM file");
  const tls = { ...given };
  try {
    createSecureContext(tls);
  } catch (cause) {
    throw new TypeError(`tls is invalid (${messageOf(cause)}); pass the contents of the PEM files`, { cause });
  }
  return { context: () => tls };
}
