/** TLS authentication between the nodes of a cluster, with a pre-shared key or with certificates. */
import {
  type ConnectionOptions,
  checkServerIdentity,
  createSecureContext,
  type PeerCertificate,
  type SecureContextOptions,
  type TLSSocket,
  type TlsOptions,
} from "node:tls";
import { checkBoolean, checkFunction, checkObject, checkSpelling, invalid, isPromise } from "../arguments.ts";
import { reasonOf } from "../errors.ts";
import type { ClusterKey } from "./cluster-key.ts";

/** The certificates for mutual TLS. `context` and `judge` must be synchronous. */
export interface PeerCertificates {
  /**
   * Returns the node's certificate, private key and trusted CAs, as `cert`, `key` and `ca`. Called for each connection.
   * Returning a new object replaces the certificates at runtime. If it throws or returns unusable options, `listen`
   * rejects; later, each connection fails with the code `untrusted` until it works again.
   */
  readonly context: () => SecureContextOptions;
  /** Whether a dialed node's certificate must match the dialed host name. Default true. */
  readonly checksHost?: boolean;
  /**
   * Returns why a trusted certificate does not identify a node of the cluster, or null to accept it. If it throws, or
   * returns a promise or a boolean, the certificate is rejected. By default every trusted certificate is accepted.
   */
  readonly judge?: (certificate: PeerCertificate) => string | null;
  /**
   * Verifies the chains that OpenSSL rejects, given the result of `context`.
   *
   * @internal
   */
  readonly verifier?: {
    readonly isTrustedClient: (socket: TLSSocket, context: SecureContextOptions) => boolean;
    readonly prepareDialed: (socket: TLSSocket, context: SecureContextOptions) => void;
  };
}

export interface DialOptions extends ConnectionOptions {
  /** Called before the handshake. */
  readonly prepare?: (socket: TLSSocket) => void;
}

export interface Credentials {
  /** Returns whether a ClientHello is meant for these credentials, if several kinds are configured. */
  readonly matchesHello: (hello: Buffer) => boolean;
  /** Returns the options for each attempt. If the other side rejects one, the next is tried. */
  readonly dialling: () => readonly DialOptions[];
  /** Called for each connection. A new object replaces the previous options. */
  readonly accepting: () => TlsOptions;
  /** Returns why the client is not a node of the cluster, or null if it is. */
  readonly judge: (socket: TLSSocket) => string | null;
}

/** OpenSSL accepts a pre-shared key only with the SHA-256 suites. All TLS 1.3 suites have forward secrecy. */
const KEYED_CIPHER = "TLS_AES_128_GCM_SHA256";

export function keyedCredentials(given: readonly ClusterKey[]): Credentials {
  // Copy, because a caller that wipes its key from memory would leave this node with a key of zeros.
  const keys = given.map(({ id, bytes }) => {
    return { id, bytes: new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength).slice() as Uint8Array };
  });
  // Trust no CA, or an attacker could present a certificate instead of the key.
  const context: SecureContextOptions = { minVersion: "TLSv1.3", ciphers: KEYED_CIPHER, ca: [] };
  const accepting: TlsOptions = {
    ...context,
    pskCallback: (_socket, identity) => {
      const key = keys.find(({ id }) => id === identity);
      // Null means an unknown key, although the types do not allow it.
      return (key?.bytes ?? null) as Uint8Array;
    },
  };
  const secureContext = createSecureContext(context);
  const dialling = keys.map(({ id, bytes }): ConnectionOptions => {
    const checkServerIdentity = () => new Error("it presented a certificate instead of this cluster's secret");
    return { secureContext, pskCallback: () => ({ identity: id, psk: bytes }), checkServerIdentity };
  });
  // The ClientHello contains the key id in plaintext.
  const matchesHello = (hello: Buffer) => keys.some(({ id }) => hello.includes(id));
  return { matchesHello, dialling: () => dialling, accepting: () => accepting, judge: () => null };
}

/** @throws {@link TransportError} `invalidOptions`. */
export function certifiedCredentials(certificates: PeerCertificates): Credentials {
  const name = "credentials.certificates";
  if (typeof certificates === "string") throw invalid(`${name} must be an object with context, but it is a string`);
  checkObject(certificates, name);
  checkSpelling(certificates, name, ["context", "checksHost", "judge", "verifier"]);
  const { context, checksHost = true, judge = () => null, verifier } = certificates;
  checkFunction(context, `${name}.context`);
  checkBoolean(checksHost, `${name}.checksHost`);
  checkFunction(judge, `${name}.judge`);
  const judged = (certificate: PeerCertificate): string | null => verdictOf(judge, certificate);
  const identify: ConnectionOptions["checkServerIdentity"] = (host, certificate) => {
    const wrongHost = checksHost ? checkServerIdentity(host, certificate) : undefined;
    if (wrongHost !== undefined) return wrongHost;
    const why = judged(certificate);
    return why === null ? undefined : new Error(why);
  };
  const current = memoizeByIdentity(context, (latest) => {
    checkContext(latest);
    const secureContext = createSecureContext(latest);
    // Complete the handshake even with a bad certificate, so that the client can be told the reason.
    const accepting: TlsOptions = { ...latest, requestCert: true, rejectUnauthorized: false };
    const prepare = (socket: TLSSocket) => verifier?.prepareDialed(socket, latest);
    return { dialling: [{ secureContext, checkServerIdentity: identify, prepare }], accepting, latest };
  });
  return {
    matchesHello: () => true,
    dialling: () => current().dialling,
    accepting: () => current().accepting,
    judge: (socket) => {
      const certificate = socket.getPeerCertificate();
      if (Object.keys(certificate).length === 0) return "it has no certificate";
      const isTrusted = socket.authorized || verifier?.isTrustedClient(socket, current().latest);
      if (!isTrusted) return `its certificate is not trusted: ${socket.authorizationError}`;
      return judged(certificate);
    },
  };
}

/** Rejects the certificate if `judge` gives no usable verdict. The reason reaches the log. */
function verdictOf(judge: NonNullable<PeerCertificates["judge"]>, certificate: PeerCertificate): string | null {
  try {
    const verdict: unknown = judge(certificate) ?? null;
    if (verdict === null || typeof verdict === "string") return verdict;
    return `judge must return a reason or null, but it returned a ${isPromise(verdict) ? "promise" : typeof verdict}`;
  } catch (error) {
    return `judge threw: ${reasonOf(error)}`;
  }
}

/**
 * Rejects a misnamed `ca`, because Node.js would then trust its default CAs, which include the public ones. Options
 * without any such property are valid: the caller may have added its CA to the defaults, or may rely on `judge`.
 */
function checkContext(options: SecureContextOptions): void {
  if (typeof options !== "object" || options === null || isPromise(options)) {
    throw invalid("certificates.context must synchronously return an object with cert, key and ca");
  }
  if (options.ca !== undefined || options.pfx !== undefined) return;
  const [name] = Object.entries(options).find(([key, value]) => value && /^(ca|root|trust)/i.test(key)) ?? [];
  if (name !== undefined) throw invalid(`certificates.context returned the unknown property ${name}; did you mean ca?`);
}

/** Memoizes `make`, recomputing only when `source` returns a different object. */
function memoizeByIdentity<Source, Made>(source: () => Source, make: (from: Source) => Made): () => Made {
  let from: Source | undefined;
  let made: Made;
  return () => {
    const latest = source();
    if (latest !== from) made = make(latest);
    from = latest;
    return made;
  };
}
