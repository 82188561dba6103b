import { systemErrorCode } from "@chronik/common";
import { type Advice, COMMAND_LINE_ADVICE } from "./advice.ts";

const UNTRUSTED: ReadonlySet<string> = new Set([
  "CERT_REJECTED",
  "CERT_SIGNATURE_FAILURE",
  "CERT_UNTRUSTED",
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "SELF_SIGNED_CERT_IN_CHAIN",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
]);

const NO_TLS = /WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|UNEXPECTED_MESSAGE|BAD_RECORD_TYPE/;
const OTHER_VERSION = /ALERT_PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL|NO_PROTOCOLS_AVAILABLE/;
/** Chronik nodes reject a client certificate with BAD_RECORD_MAC. */
const CLIENT_CERTIFICATE_ALERT =
  /ALERT_(CERTIFICATE_REQUIRED|BAD_CERTIFICATE|CERTIFICATE_UNKNOWN|UNKNOWN_CA|CERTIFICATE_EXPIRED|UNSUPPORTED_CERTIFICATE|BAD_RECORD_MAC)/;

/** Explains a TLS failure and its fix, worded to follow the broker's address. Returns null for other errors. */
export function tlsFailure(error: unknown, advice: Advice = COMMAND_LINE_ADVICE): string | null {
  const code = systemErrorCode(error) ?? "";
  if (!(error instanceof Error)) return null;
  if (UNTRUSTED.has(code)) {
    return `presented a certificate that is not signed by a trusted CA (${code}); ${advice.trustCa}`;
  }
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") {
    const names = (error as { cert?: { subjectaltname?: string; subject?: { CN?: string } } }).cert;
    const shown = names?.subjectaltname ?? `CN=${names?.subject?.CN}`;
    return `presented a certificate for other hosts (${shown}); connect using one of these names`;
  }
  if (code === "CERT_HAS_EXPIRED") return "presented an expired certificate; renew it";
  if (code === "CERT_NOT_YET_VALID")
    return "presented a certificate that is not valid yet; " + "check the clocks of both hosts";
  if (code === "CERT_REVOKED") return "presented a revoked certificate; replace it";
  if (CLIENT_CERTIFICATE_ALERT.test(code)) {
    return `requires a client certificate or rejected this one (${code}); ${advice.checkCertificate}`;
  }
  if (OTHER_VERSION.test(code)) return `supports none of the TLS versions in ${advice.tlsVersions}`;
  if (NO_TLS.test(code) || /wrong version number/.test(error.message)) {
    return `does not use TLS: ${advice.disableTls}`;
  }
  const { reason = error.message } = error as Error & { readonly reason?: string };
  return /^ERR_(SSL|TLS)|^EPROTO$/.test(code) ? `failed the TLS handshake: ${reason}` : null;
}

/** Whether the bytes start a TLS alert or handshake record. */
export function isTlsRecord(bytes: Uint8Array): boolean {
  return (bytes[0] === 0x15 || bytes[0] === 0x16) && (bytes[1] === undefined || bytes[1] === 3);
}
