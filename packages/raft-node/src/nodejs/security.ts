import { X509Certificate } from "node:crypto";
import { checkServerIdentity, createSecureContext, type SecureContextOptions } from "node:tls";
import { clusterKey, type SecureSocketsOptions, type Sockets, secureSockets } from "@chronik/transport-tcp";
import { checkKeys, flag } from "../checks.ts";
import { messageOf } from "../errors.ts";
import { isLoopback, parseAddress } from "../members.ts";
import { CLUSTER_ID } from "./tcp-network.ts";

/** Node.js ignores unknown options, so a restriction such as `checkServerIdentity` would silently have no effect. */
const TLS_KEYS = ["key", "cert", "ca", "passphrase", "crl", "ciphers", "minVersion"];

/** A node both accepts and opens connections. */
const USAGES = { serverAuth: "1.3.6.1.5.5.7.3.1", clientAuth: "1.3.6.1.5.5.7.3.2" };

type TlsOptions = NonNullable<SecurityOptions["tls"]>;

/** How nodes authenticate each other. Beyond loopback, one of these is required. */
export interface SecurityOptions {
  /**
   * A secret of at least 16 characters that all nodes share. It authenticates and encrypts their connections with TLS.
   * With several, a node accepts any of them, so that you can change the secret one node at a time.
   */
  readonly secret?: string | readonly string[] | undefined;
  /**
   * Mutual TLS. `key`, `cert` and `ca` are required, as PEM contents. Every certificate from that CA is accepted as a
   * node. The node's own certificate must not have expired, must match the host of `address`, and must have both
   * `serverAuth` and `clientAuth` if it lists extended key usages.
   *
   * With both `tls` and `secret`, either one admits a peer. Set both only while a group changes from one to the other.
   */
  readonly tls?:
    | Pick<SecureContextOptions, "key" | "cert" | "ca" | "passphrase" | "crl" | "ciphers" | "minVersion">
    | undefined;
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

function certificatesOf(given: TlsOptions): { context: () => SecureContextOptions } {
  checkKeys(given, "the options of tls", TLS_KEYS);
  // Without `ca`, Node.js would trust every public certificate.
  for (const name of ["key", "cert", "ca"] as const) {
    if (!given[name]) throw new TypeError(`tls needs key, cert and ca, in PEM format, but ${name} is missing`);
  }
  const tls = { ...given };
  for (const name of ["ca", "cert"] as const) firstCertificates(tls, name);
  try {
    createSecureContext(tls);
  } catch (cause) {
    throw new TypeError(`tls is invalid (${messageOf(cause)}); pass the contents of the PEM files`, { cause });
  }
  return { context: () => tls };
}

/**
 * Rejects a certificate that the other nodes would reject.
 *
 * @throws TypeError
 */
export function checkOwnCertificate(tls: TlsOptions, address: string): void {
  for (const certificate of firstCertificates(tls, "cert")) {
    const { validTo, validToDate, keyUsage } = certificate;
    if (validToDate.getTime() < Date.now()) throw new TypeError(`tls.cert expired on ${validTo}; renew it`);
    for (const [usage, oid] of Object.entries(USAGES)) {
      if (keyUsage === undefined || keyUsage.includes(oid)) continue;
      throw new TypeError(`tls.cert lacks the extended key usage ${usage}; a node needs serverAuth and clientAuth`);
    }
    const mismatch = checkServerIdentity(parseAddress(address, "address").host, certificate.toLegacyObject());
    if (mismatch === undefined) continue;
    throw new TypeError(`tls.cert is not valid for this node's address ${address} (${mismatch.message})`);
  }
}

/** Returns the first certificate of each PEM file. Node.js would ignore a `ca` that has none. */
function firstCertificates(tls: TlsOptions, name: "ca" | "cert"): X509Certificate[] {
  try {
    const files = [tls[name]!].flat();
    if (files.length === 0) throw new Error("the array is empty");
    // As text, because X509Certificate would also accept DER.
    return files.map((file) => new X509Certificate(Buffer.from(file).toString()));
  } catch (cause) {
    throw new TypeError(`tls.${name} must be the contents of a PEM file with a certificate`, { cause });
  }
}
