/** Describes the errors of the S3 driver, and decides whether a later attempt can succeed. */

export type SdkError = Error & {
  /** The code of a local error. */
  readonly code?: string;
  /** The code in the server's error document. */
  readonly Code?: string;
  readonly $metadata?: { readonly httpStatusCode?: number };
  readonly $response?: { readonly headers?: Readonly<Record<string, string>> };
};

/** The code of an error that only a change to the proxy or its variable can cure. */
export const PROXY_REJECTED = "EPROXY";
/** The code of an error for a successful response that an S3 server would not send. */
export const NOT_S3 = "ENOTS3";
/** The code of an error for a server that does not meet a requirement. */
export const UNSUPPORTED = "EUNSUPPORTED";

const HTTP_REDIRECTS = [301, 307];
const HTTP_DENIED = [401, 403];
const HTTP_PROXY_AUTHENTICATION_REQUIRED = 407;
/** Request Timeout, Conflict, Too Many Requests, and the status of Google and MinIO for a canceled request. */
const HTTP_TRANSIENT = [408, 409, 429, 499];

const WRONG_REGION = ["AuthorizationHeaderMalformed", "IllegalLocationConstraintException"];
const UNKNOWN_ISSUER = /SELF_SIGNED_CERT|^UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF_SIGNATURE)/;
const INVALID_CERTIFICATE = /^(CERT_|INVALID_(CA|PURPOSE)$|ERR_TLS_CERT_ALTNAME_INVALID$)/;
/** The peer speaks another protocol than TLS or HTTP. */
const WRONG_PROTOCOL = /^(EPROTO$|ERR_SSL_WRONG_VERSION_NUMBER$|HPE_INVALID_CONSTANT$)/;

/** Errors that pass although their status is 400 or 403. The SDK corrects its clock after a skewed request. */
const TRANSIENT = /Expired|Throttl|^(SlowDown|RequestTimeout|RequestTimeTooSkewed|TokenRefreshRequired|IncompleteBody)/;

/** Errors that do not pass although their status is not 401 or 403. */
const PERMANENT = new Set([
  "AuthorizationHeaderMalformed",
  "IllegalLocationConstraintException",
  "InvalidArgument",
  "InvalidBucketName",
  "InvalidIdentityToken",
  "InvalidRegion",
  "InvalidRegionName",
  "InvalidRequest",
  "InvalidToken",
  "KMS.DisabledException",
  "KMS.NotFoundException",
  "kms:KeyNotFound",
  "NoSuchBucket",
  "PermanentRedirect",
]);

const ADVICE: Readonly<Record<string, string>> = {
  AccessDenied: "allow s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket",
  AuthorizationHeaderMalformed: "check ?region= in the URL",
  BadDigest: "uploads are corrupted on their way; check the network and any proxy",
  InvalidAccessKeyId: "check the access key",
  "KMS.DisabledException": "enable the KMS key",
  "KMS.NotFoundException": "check the KMS key and its region",
  "kms:KeyNotFound": "check the KMS key",
  NoSuchBucket: "check the name of the bucket, or create it",
  PermanentRedirect: "check ?region= in the URL",
  SignatureDoesNotMatch: "check the secret key",
};

/** Has a code, so that {@link explain} keeps its message. */
export function failure(message: string, code = "EBADMSG"): SdkError {
  return Object.assign(new Error(message), { code });
}

/**
 * Uses only the kind of a server's or a credential provider's error, because its text may repeat a key or a token.
 *
 * @param encryption The parameter of the store's URL.
 */
export function explain(error: SdkError, encryption: string | undefined): string {
  const { name, code, message, $metadata } = error;
  if (name === "CredentialsProviderError") {
    return "no AWS credentials were found; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile or a role";
  }
  if (code === "EPROTO") return "the TLS handshake has failed; if the server has no TLS, use an http:// endpoint";
  if (UNKNOWN_ISSUER.test(code ?? "")) return `${message}; for a private CA, set NODE_EXTRA_CA_CERTS`;
  const status = $metadata?.httpStatusCode;
  if (status === undefined) return code === undefined ? name : message || code;
  if (status === HTTP_PROXY_AUTHENTICATION_REQUIRED) {
    return "the proxy responded with HTTP 407; check the user name and password in HTTP_PROXY";
  }
  const kind = /^(KMS\.|kms:)?\w{1,64}$/.test(name) ? name : "an error";
  const advice = Object.hasOwn(ADVICE, name) ? `; ${ADVICE[name]}` : "";
  // The bucket's default encryption may use KMS without the parameter. S3 then names the missing action.
  const usesKms = name === "AccessDenied" && (encryption === "aws:kms" || /\bkms:/.test(message));
  const kmsAdvice = usesKms ? ", and kms:GenerateDataKey and kms:Decrypt on the KMS key" : "";
  return `the server responded with ${kind} (HTTP ${status})${advice}${kmsAdvice}`;
}

/** Returns the bucket's region if the server has rejected a request because it was meant for another one. */
export function redirectedRegion({ name, $metadata, $response }: SdkError): string | null {
  const region = $response?.headers?.["x-amz-bucket-region"] ?? "";
  const isRedirect = HTTP_REDIRECTS.includes($metadata?.httpStatusCode ?? 0) || WRONG_REGION.includes(name);
  // The region becomes a part of a host name and of a log line.
  return isRedirect && /^[a-z\d-]{1,63}$/i.test(region) ? region : null;
}

/** Returns whether the server's response reports a condition that passes, whatever the request contained. */
export function isTransientResponse({ name }: SdkError): boolean {
  return TRANSIENT.test(name);
}

/**
 * Returns whether waiting cannot cure an error.
 *
 * @param hasWorked Whether an earlier request has succeeded. The endpoint and the credential provider are then known to
 * be right, so a web page comes from a gateway whose backend is down, and missing credentials from a provider's outage.
 */
export function isPermanent(error: SdkError, hasWorked: boolean): boolean {
  const { name, code, Code, $metadata } = error;
  if (name === "CredentialsProviderError") return !hasWorked;
  if (code !== undefined) {
    if (code === NOT_S3 || WRONG_PROTOCOL.test(code)) return !hasWorked;
    if (code === PROXY_REJECTED || code === UNSUPPORTED) return true;
    return UNKNOWN_ISSUER.test(code) || INVALID_CERTIFICATE.test(code);
  }
  const status = $metadata?.httpStatusCode;
  if (status === undefined || status >= 500 || HTTP_TRANSIENT.includes(status)) return false;
  if (isTransientResponse(error)) return false;
  if (HTTP_DENIED.includes(status) || status === HTTP_PROXY_AUTHENTICATION_REQUIRED || PERMANENT.has(name)) return true;
  return Code === undefined && !hasWorked;
}
