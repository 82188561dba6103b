/** Translates TLS handshake errors from Node.js and OpenSSL into messages that name the setting to fix. */
import { reasonOf, TransportError } from "../errors.ts";

/** The other side disconnected instead of responding. Either it does not use TLS, or it is shutting down. */
const ENDED: ReadonlySet<unknown> = new Set(["ECONNRESET", "EPIPE"]);
/** The other side responded in plaintext. */
const NO_TLS: ReadonlySet<unknown> = new Set(["ERR_SSL_WRONG_VERSION_NUMBER", "ERR_SSL_PACKET_LENGTH_TOO_LONG"]);

/**
 * Translates an error on the dialing side. `credential` is the name of the setting that holds the node's credentials.
 */
export function explainDialling(error: NodeJS.ErrnoException, credential: string): Error {
  const { code = "" } = error;
  if (ENDED.has(code) || NO_TLS.has(code)) {
    const message = ENDED.has(code)
      ? `it closed the connection during the TLS handshake; it has either stopped or runs without ${credential}`
      : `it responded without TLS; check the address, and that ${credential} is set there`;
    return new TransportError("connectionLost", message, { cause: error });
  }
  // Also match the message, because the code of a failed in-flight write is not specific.
  if (/^ERR_SSL_.*ALERT/.test(code) || /\balert\b/.test(error.message))
    return untrusted(`it does not accept ${credential} of this node`);
  if (isSystemError(error)) return error;
  return untrusted(`this node does not trust it: ${error.message}`, error);
}

/** Whether the other side seems not to use TLS. */
export function usesNoTls(error: Error): boolean {
  return error instanceof TransportError && error.code === "connectionLost";
}

/** Translates an error on the accepting side. Returns null if the client merely disconnected. */
export function explainAccepting(error: NodeJS.ErrnoException, credential: string): TransportError | null {
  if (!error.code?.startsWith("ERR_SSL_")) return null;
  return untrusted(`TLS authentication failed; check ${credential} and the cluster id on both nodes`, error);
}

/** Translates an error of `PeerCertificates.context`, or of Node.js about what it returned. */
export function unusableCredentials(cause: unknown, credential: string): TransportError {
  return new TransportError("untrusted", `this node cannot load ${credential}: ${reasonOf(cause)}`, { cause });
}

export function untrusted(message: string, cause?: Error): TransportError {
  return new TransportError("untrusted", message, { cause });
}

/** ECONNREFUSED, ENOTFOUND and similar errors, which occur before any handshake. */
function isSystemError({ syscall }: NodeJS.ErrnoException): boolean {
  return syscall !== undefined;
}
