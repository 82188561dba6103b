/** What each certificate of a path must satisfy (RFC 5280, section 6.1). Whatever is not checked here is rejected. */
import type { X509Certificate } from "node:crypto";
import { allowsUsage, validityProblem } from "../stores/certificates.ts";
import { extensionsOf, one, parts } from "./der.ts";

export type Usage = "clientAuth" | "serverAuth";

const KEY_USAGE = "551d0f";
const BASIC_CONSTRAINTS = "551d13";
/** Also the subject's alternative names, certificate policies, and the extended key usage. */
const MAY_BE_CRITICAL = new Set([KEY_USAGE, BASIC_CONSTRAINTS, "551d11", "551d20", "551d25"]);
/** Name constraints, policy constraints and Netscape's certificate type, which restrict even if not critical. */
const UNCHECKED_RESTRICTIONS = new Set(["551d1e", "551d24", "6086480186f8420101"]);
const DIGITAL_SIGNATURE = 0x80;
const INTEGER = 0x02;
const STRONG_SIGNATURE = /^(sha(256|384|512)WithRSAEncryption|ecdsa-with-SHA(256|384|512)|ED25519|ED448)$/i;
const STRONG_CURVES = new Set(["prime256v1", "secp384r1", "secp521r1"]);
const RSA_BITS_MIN = 2048;

/** Whether a certificate may be anywhere in a path. */
export function isUsable(certificate: X509Certificate, usage: Usage): boolean {
  return (
    validityProblem(certificate) === undefined &&
    allowsUsage(certificate, usage) &&
    hasStrongKey(certificate) &&
    extensionsOf(certificate.raw).every(
      ({ id, isCritical }) => !UNCHECKED_RESTRICTIONS.has(id) && (!isCritical || MAY_BE_CRITICAL.has(id)),
    )
  );
}

/** Whether the certificate's key may sign a handshake. */
export function maySign(certificate: X509Certificate): boolean {
  const bits = extensionOf(certificate, KEY_USAGE);
  // The first byte of a bit string is the number of unused bits.
  return bits === undefined || ((one(bits).content[1] ?? 0) & DIGITAL_SIGNATURE) !== 0;
}

export function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return (
    issuer.ca &&
    certificate.checkIssued(issuer) &&
    STRONG_SIGNATURE.test(certificate.signatureAlgorithm ?? "") &&
    certificate.verify(issuer.publicKey)
  );
}

/** Returns how many intermediate CAs may follow a CA. */
export function pathLengthOf(ca: X509Certificate): number {
  const constraints = extensionOf(ca, BASIC_CONSTRAINTS);
  const length = constraints && parts(one(constraints)).find(({ tag }) => tag === INTEGER);
  return length === undefined ? Number.POSITIVE_INFINITY : Number.parseInt(length.content.toHex(), 16);
}

function extensionOf({ raw }: X509Certificate, id: string): Uint8Array | undefined {
  return extensionsOf(raw).find((extension) => extension.id === id)?.value;
}

function hasStrongKey({ publicKey }: X509Certificate): boolean {
  const { asymmetricKeyType: type, asymmetricKeyDetails: { modulusLength = 0, namedCurve = "" } = {} } = publicKey;
  if (type === "rsa") return modulusLength >= RSA_BITS_MIN;
  return type === "ec" ? STRONG_CURVES.has(namedCurve) : type === "ed25519" || type === "ed448";
}
