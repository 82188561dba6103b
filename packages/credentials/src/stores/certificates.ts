import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";

const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g;
const REVOCATIONS = /-----BEGIN X509 CRL-----[^-]*-----END X509 CRL-----/g;
const PRIVATE_KEY = /-----BEGIN ([A-Z0-9]+ )*PRIVATE KEY-----.*?-----END ([A-Z0-9]+ )*PRIVATE KEY-----/gs;

/**
 * Returns all certificates in a PEM text, ignoring anything between them. Also accepts single-line values with spaces
 * instead of line breaks.
 */
export function certificatesIn(pem: string): X509Certificate[] {
  return [...pem.matchAll(CERTIFICATE)].map(([text]) => new X509Certificate(inLines(text)));
}

/** Returns the certificate revocation lists in a PEM text, as PEM. */
export function revocationsIn(pem: string): string[] {
  return [...pem.matchAll(REVOCATIONS)].map(([text]) => inLines(text));
}

/** The private keys in a PEM text, as PEM texts. */
export function privateKeysIn(pem: string): string[] {
  return [...pem.matchAll(PRIVATE_KEY)].map(([text]) => inLines(text));
}

/** OpenSSL requires the BEGIN and END markers on their own lines. A body with headers keeps its line breaks. */
function inLines(pem: string): string {
  const [, begin, body, end] = /^(-+BEGIN [^-]+-+)(.*?)(-+END [^-]+-+)$/s.exec(pem)!;
  const hasHeaders = body!.includes(":");
  return `${begin}\n${hasHeaders ? body!.trim() : body!.trim().split(/\s+/).join("\n")}\n${end}\n`;
}

/** Builds the chain from a leaf certificate through as many of its issuers as are available. */
export function chainFrom(leaf: X509Certificate, others: readonly X509Certificate[]): X509Certificate[] {
  const chain = [leaf];
  for (;;) {
    const last = chain.at(-1)!;
    // CAs may share a name, and an expired certificate may precede its renewal.
    const issuers = others.filter((other) => !chain.includes(other) && isIssuedBy(last, other));
    const next = issuers.find((issuer) => validityProblem(issuer) === undefined) ?? issuers[0];
    if (next === undefined || isSelfSigned(last)) return chain;
    chain.push(next);
  }
}

export function isSelfSigned(certificate: X509Certificate): boolean {
  return isIssuedBy(certificate, certificate);
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/** Checks the validity period. Returns a problem that completes "its certificate …", or undefined. */
export function validityProblem({ validFrom, validTo }: X509Certificate, nowMs = Date.now()): string | undefined {
  if (Date.parse(validTo) < nowMs) return `expired on ${dayOf(validTo)}`;
  if (Date.parse(validFrom) > nowMs) return `is not valid before ${dayOf(validFrom)}`;
  return undefined;
}

const EXPIRY_NOTICE_MS_MAX = 30 * 86_400_000;

/**
 * Returns a warning if a certificate has expired, or expires within 30 days or a third of its lifetime, whichever is
 * shorter. The third keeps a short-lived certificate from being reported as soon as it is issued.
 */
export function expiryWarning(certificate: X509Certificate, nowMs = Date.now()): string | undefined {
  const endMs = Date.parse(certificate.validTo);
  const noticeMs = Math.min(EXPIRY_NOTICE_MS_MAX, (endMs - Date.parse(certificate.validFrom)) / 3);
  if (endMs - nowMs >= noticeMs) return undefined;
  const time = new Date(endMs).toISOString().replace(/\.\d+/, "");
  return `its certificate (${onOneLine(certificate)}) ${endMs < nowMs ? "expired" : "expires"} at ${time}; renew it`;
}

/** Returns a warning if clients that verify host names would reject a certificate at its advertised host. */
export function hostWarning(certificate: X509Certificate, host: string): string | undefined {
  const name = host.replace(/\.$|%.*/, "");
  if ((isIP(name) ? certificate.checkIP(name) : certificate.checkHost(name)) !== undefined) return undefined;
  return (
    `its certificate does not cover the advertised host ${host}, only ` +
    `${certificate.subjectAltName ?? onOneLine(certificate)}, so clients that verify host names will reject it; add ` +
    "the host to the certificate's subjectAltName, or change advertised.listeners"
  );
}

const EXTENDED_KEY_USAGES = { serverAuth: "1.3.6.1.5.5.7.3.1", clientAuth: "1.3.6.1.5.5.7.3.2" } as const;

/** Returns whether the extended key usage allows a purpose. A certificate without that extension allows all. */
export function allowsUsage({ keyUsage }: X509Certificate, usage: keyof typeof EXTENDED_KEY_USAGES): boolean {
  return keyUsage?.includes(EXTENDED_KEY_USAGES[usage]) ?? true;
}

function dayOf(text: string): string {
  return new Date(text).toISOString().slice(0, 10);
}

/**
 * Returns why a certificate must not replace another at runtime, or undefined if it may. As in Kafka, the names must
 * stay the same, because clients may rely on them.
 *
 * @param settings Supplies `ssl.allow.dn.changes` and `ssl.allow.san.changes`.
 */
export function replacementProblem(
  before: X509Certificate,
  after: X509Certificate,
  settings: ReadonlyMap<string, string>,
): string | undefined {
  if (before.subject !== after.subject && settings.get("ssl.allow.dn.changes") !== "true") {
    return (
      `the new certificate is for ${onOneLine(after)} instead of ${onOneLine(before)}; set ` +
      "ssl.allow.dn.changes=true to allow this"
    );
  }
  const lost = namesOf(before).find((name) => !namesOf(after).includes(name));
  if (lost === undefined || settings.get("ssl.allow.san.changes") === "true") return undefined;
  return `the new certificate lacks the name ${lost}; set ssl.allow.san.changes=true to allow this`;
}

function namesOf({ subjectAltName }: X509Certificate): readonly string[] {
  return subjectAltName?.split(", ") ?? [];
}

function onOneLine({ subject }: X509Certificate): string {
  // Node.js returns undefined for an empty subject, which is valid if the certificate has alternative names.
  return subject?.replaceAll("\n", ", ") ?? "no subject";
}
