/** Messages for failed TLS handshakes. Each follows the prefix "client connection closed: ". */

/** Describes a client certificate error, given its OpenSSL code. */
export function certificateFault(code: string): string {
  return CERTIFICATE_FAULTS[code] ?? `the client's certificate is not accepted (${code})`;
}

const UNKNOWN_CA =
  "the client's certificate is signed by a CA that is not in ssl.truststore.location (or .certificates)";
const SELF_SIGNED = "the client's certificate is self-signed and not in ssl.truststore.location (or .certificates)";
const NO_REVOCATIONS = "the truststore has certificate revocation lists, but no valid one for the client's CA";

const CERTIFICATE_FAULTS: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: "the client's certificate or one of its CA certificates has expired",
  CERT_NOT_YET_VALID: "the client's certificate is not yet valid",
  CERT_REVOKED: "the client's certificate was revoked",
  CERT_SIGNATURE_FAILURE: `${UNKNOWN_CA}, although one has its name`,
  CRL_HAS_EXPIRED: NO_REVOCATIONS,
  DEPTH_ZERO_SELF_SIGNED_CERT: SELF_SIGNED,
  INVALID_PURPOSE: "the client's certificate is not valid for client authentication (extendedKeyUsage)",
  SELF_SIGNED_CERT_IN_CHAIN: UNKNOWN_CA,
  UNABLE_TO_GET_CRL: NO_REVOCATIONS,
  UNABLE_TO_GET_ISSUER_CERT: UNKNOWN_CA,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNKNOWN_CA,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNKNOWN_CA,
};

export const DISCONNECTED =
  "the client disconnected during the TLS handshake; it may not accept this node's certificate";

/** Describes a handshake error from Node.js. */
export function handshakeFault(error: Error & { readonly code?: string }): string {
  const found = HANDSHAKE_FAULTS.find(([pattern]) => pattern.test(error.code ?? ""));
  return found?.[1] ?? `the TLS handshake failed (${error.code ?? error.message})`;
}

const CERTIFICATE_NOT_TRUSTED =
  "the client does not accept this node's certificate: check its truststore and the names in the certificate";

const HANDSHAKE_FAULTS: readonly (readonly [RegExp, string])[] = [
  [/ALERT_UNKNOWN_CA|ALERT_CERTIFICATE_UNKNOWN|ALERT_BAD_CERTIFICATE/, CERTIFICATE_NOT_TRUSTED],
  [/ALERT_CERTIFICATE_EXPIRED/, "the client reports that this node's certificate has expired"],
  [/ALERT_CERTIFICATE_REVOKED/, "the client reports that this node's certificate was revoked"],
  [
    /UNSUPPORTED_PROTOCOL|VERSION_TOO_LOW|PROTOCOL_VERSION/,
    "the client supports no TLS version that ssl.enabled.protocols allows",
  ],
  [
    /NO_SHARED_CIPHER|NO_SUITABLE_|ALERT_HANDSHAKE_FAILURE/,
    "the client supports no cipher suite that matches ssl.cipher.suites and the node's certificate",
  ],
  [/HTTP_REQUEST|WRONG_VERSION_NUMBER/, "the client does not use TLS, which this listener requires"],
  [/ECONNRESET|EPIPE/, DISCONNECTED],
];

export const NOT_TLS = "the client sent plaintext, but this listener requires TLS (security.protocol=SSL or SASL_SSL)";
export const TOO_SLOW = "the TLS handshake timed out";
export const NO_CERTIFICATE = "the client presented no certificate, but ssl.client.auth=required";
