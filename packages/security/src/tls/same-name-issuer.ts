import { X509Certificate } from "node:crypto";
import type { SecureContextOptions } from "node:tls";
import { allowsUsage, validityProblem } from "@chronik/credentials";

/**
 * Returns whether a client certificate that OpenSSL reports as self-signed was in fact signed by a trusted CA of the
 * same name. OpenSSL does not look for the issuer of such a certificate unless it has key identifiers, whereas Java
 * does. Revocation cannot be checked here, so a truststore with revocation lists accepts none.
 */
export function isSignedBySameNameCa(certificate: X509Certificate, { ca = [], crl }: SecureContextOptions): boolean {
  const isUsable = (each: X509Certificate) => validityProblem(each) === undefined && allowsUsage(each, "clientAuth");
  if (crl !== undefined || !isUsable(certificate)) return false;
  return [ca].flat().some((pem) => {
    const issuer = new X509Certificate(pem);
    return (
      issuer.ca && issuer.subject === certificate.issuer && isUsable(issuer) && certificate.verify(issuer.publicKey)
    );
  });
}
