import { X509Certificate } from "node:crypto";
import { type DetailedPeerCertificate, rootCertificates, type SecureContextOptions } from "node:tls";
import { fieldsOf, one, parts, type Value } from "@chronik/credentials/der";
import { nameOf } from "./distinguished-name.ts";

const INTEGER = 0x02;
const SEQUENCE = 0x30;

/**
 * The certificates that some revocation lists name. Unlike OpenSSL, it accepts the certificates of a CA that has no
 * list, so it can apply the lists of one listener to another that trusts more CAs.
 */
export class RevokedCertificates {
  /** Serial numbers, by the name of their issuer. */
  readonly #serialNumbers = new Map<string, Set<string>>();

  /** @param lists PEM-encoded and already validated by OpenSSL. They can only reject, so no signature is checked. */
  constructor(lists: readonly string[]) {
    for (const pem of lists) {
      const fields = parts(parts(one(Buffer.from(pem.replace(/-----[^-]+-----/g, ""), "base64")))[0]!);
      // After the issuer come one or two dates, the entries if there are any, and tagged extensions.
      const [_algorithm, issuer, ...rest] = fields.slice(fields[0]!.tag === INTEGER ? 1 : 0);
      const entries = rest.find(({ tag }) => tag === SEQUENCE);
      if (entries === undefined) continue;
      const serialNumbers = this.#serialNumbers.getOrInsert(issuerKey(issuer!), new Set());
      for (const entry of parts(entries)) serialNumbers.add(hex(one(entry.content)));
    }
  }

  /**
   * Returns why a client's certificate must be rejected, or null.
   *
   * @param peer From a full handshake that verified it. A resumed session has no chain.
   * @param trusted The CAs of that handshake. Undefined stands for the public ones.
   */
  findProblem(peer: DetailedPeerCertificate, trusted: SecureContextOptions["ca"]): string | null {
    return this.#serialNumbers.size === 0 ? null : this.checkChain(peer, trusted);
  }

  /** Like {@link findProblem}, but also for a certificate that was verified with other CAs than the `trusted` ones. */
  checkChain(peer: DetailedPeerCertificate, trusted: SecureContextOptions["ca"]): string | null {
    const chain = new Set<DetailedPeerCertificate>();
    for (let next = peer; next !== undefined && !chain.has(next); next = next.issuerCertificate) chain.add(next);
    const certificates = [...chain].map(({ raw }) => new X509Certificate(raw));
    if (certificates.some(({ raw }) => this.#includes(raw))) return "the client's certificate was revoked";
    // Node.js links the chain by name, so a client could send a look-alike to hide a revoked intermediate CA.
    const anchors = [trusted ?? rootCertificates].flat().map((pem) => new X509Certificate(pem));
    for (const [at, certificate] of certificates.entries()) {
      if (at > 0 && !certificates[at - 1]!.verify(certificate.publicKey)) break;
      // The client may have sent another certificate of a root CA, such as one from before its renewal.
      const isAnchor = (anchor: X509Certificate) =>
        anchor.checkIssued(anchor)
          ? anchor.publicKey.equals(certificate.publicKey)
          : anchor.raw.equals(certificate.raw);
      if (anchors.some(isAnchor)) return null;
    }
    return "the client's certificate chain does not lead straight to a trusted CA";
  }

  #includes(certificate: Uint8Array): boolean {
    const { issuer, serialNumber } = fieldsOf(certificate);
    return this.#serialNumbers.get(issuerKey(issuer))?.has(hex(serialNumber)) === true;
  }
}

/** As in OpenSSL, names are equal regardless of their case and string type. */
function issuerKey(issuer: Value): string {
  return nameOf(issuer).toLowerCase();
}

function hex({ content }: Value): string {
  return content.toHex();
}
