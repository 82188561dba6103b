/**
 * Verifies the chains that OpenSSL rejects only because it tries a single path.
 *
 * OpenSSL picks an issuer by name and key identifier, checks the signatures afterwards, and never picks again. Java
 * tries every candidate. That matters while a CA is replaced: the old and the new one often share a name, and
 * certificates from keytool or a short script may have no key identifiers.
 */
import type { X509Certificate } from "node:crypto";
import type { Socket } from "node:net";
import type { SecureContextOptions, TLSSocket } from "node:tls";
import { certificatesIn, isSelfSigned } from "../stores/certificates.ts";
import { isSignedBy, isUsable, maySign, pathLengthOf, type Usage } from "./path-rules.ts";

/** The options with which a secure context was created. */
export type Trust = Pick<SecureContextOptions, "ca" | "crl" | "allowPartialTrustChain">;

/** The errors that a wrong choice of issuer causes. */
const WRONG_PATH =
  /^(CERT_(SIGNATURE_FAILURE|HAS_EXPIRED|NOT_YET_VALID)|UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)|.*SELF_SIGNED)/;
/** Bounds the signatures that one handshake makes this side check. */
const CHAIN_LENGTH_MAX = 10;

const anchorsByTrust = new WeakMap<Trust, readonly X509Certificate[]>();

/** Returns whether the client of a completed handshake has presented a trusted certificate. */
export function isTrustedClient(socket: TLSSocket, trust: Trust): boolean {
  // Node.js also marks a resumed session as authorized if it never had a certificate.
  if (socket.authorized) return socket.getPeerX509Certificate() !== undefined;
  return WRONG_PATH.test(String(socket.authorizationError)) && hasTrustedPath(socket, trust, "clientAuth");
}

interface PrivateSocket {
  readonly _handle?: { verifyError?: () => NodeJS.ErrnoException | null } | null;
}

/**
 * Makes a socket that is connecting accept a server with any trusted path. Node.js has no hook for that, so this amends
 * the result that it reads from OpenSSL. Node.js then checks the host name as usual, and sends nothing before that. If
 * the private method is missing, OpenSSL's result stands.
 */
export function tryOtherPaths(socket: Socket, trust: Trust): void {
  socket.prependOnceListener("secure", () => {
    const handle = (socket as PrivateSocket)._handle;
    const code = handle?.verifyError?.()?.code ?? "";
    if (WRONG_PATH.test(code) && hasTrustedPath(socket as TLSSocket, trust, "serverAuth")) {
      handle!.verifyError = () => null;
    }
  });
}

/**
 * Returns whether the peer's certificates lead to a trusted one. Revocation cannot be checked here, so the result is
 * false if there are revocation lists.
 */
export function hasTrustedPath(socket: TLSSocket, trust: Trust, usage: Usage): boolean {
  if (trust.crl !== undefined) return false;
  const anchors = anchorsByTrust.getOrInsertComputed(trust, anchorsOf);
  const chain: X509Certificate[] = [];
  let next = socket.getPeerX509Certificate();
  for (; next !== undefined && chain.length < CHAIN_LENGTH_MAX; next = next.issuerCertificate) chain.push(next);
  try {
    return chain.length > 0 && leadsToAnchor(chain, anchors, usage);
  } catch {
    // The peer has sent a key that cannot be decoded. The caller reports OpenSSL's error.
    return false;
  }
}

/** Whether a truststore has several keys under one name. */
export function hasAmbiguousNames(certificates: readonly X509Certificate[]): boolean {
  const byName = Map.groupBy(certificates, ({ subject }) => subject);
  return byName.values().some(([first, ...others]) => others.some((each) => !each.publicKey.equals(first!.publicKey)));
}

function anchorsOf({ ca = [], allowPartialTrustChain }: Trust): X509Certificate[] {
  const certificates = [ca].flat().flatMap((pem) => certificatesIn(Buffer.from(pem).toString()));
  return allowPartialTrustChain ? certificates : certificates.filter(isSelfSigned);
}

/** Searches from the anchors down, so that only trusted keys verify signatures. */
function leadsToAnchor(chain: readonly X509Certificate[], anchors: readonly X509Certificate[], usage: Usage): boolean {
  const leaf = chain[0]!;
  if (!isUsable(leaf, usage) || !maySign(leaf)) return false;
  if (anchors.some(({ raw }) => raw.equals(leaf.raw))) return true;
  const unreached = new Set(chain.slice(1));
  const issuers = anchors.map((issuer) => ({ issuer, inherited: Number.POSITIVE_INFINITY }));
  for (const { issuer, inherited } of issuers) {
    const signed = [leaf, ...unreached].filter((each) => isSignedBy(each, issuer));
    if (signed.length === 0 || !isUsable(issuer, usage)) continue;
    if (signed.includes(leaf)) return true;
    const length = Math.min(inherited, pathLengthOf(issuer));
    for (const ca of signed) {
      // A certificate for a CA's own next key does not count toward the length.
      const remaining = ca.subject === ca.issuer ? length : length - 1;
      if (remaining >= 0 && unreached.delete(ca)) issuers.push({ issuer: ca, inherited: remaining });
    }
  }
  return false;
}
