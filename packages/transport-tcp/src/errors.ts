import type { RefusalReason } from "./refusal.ts";

/**
 * Error codes of the peer network. Codes are never renamed or reused.
 *
 * - `invalidOptions`: an option, an argument or a message to send is invalid; the call has changed nothing
 * - `listenFailed`: the address is in use, not local, or not permitted
 * - `connectFailed`: the TCP connection to the peer failed
 * - `handshakeTimeout`: the peer connected but did not complete the handshake in time
 * - `refused`: the peer rejected the handshake; {@link TransportError.refusal} gives the reason
 * - `untrusted`: the other side lacks this cluster's secret or certificate, or does not accept ours
 * - `connectionLost`: an established connection broke, or the other side closed it
 * - `silent`: the ping timeout expired, or the connection ended while pings were overdue; the link is cut or the peer
 *   is stuck
 * - `protocolViolation`: a malformed frame, an unexpected frame, or an invalid message
 * - `frameTooLarge`: the message does not fit a frame and was not sent
 * - `superseded`: a newer connection or incarnation of the same peer replaced this one
 * - `crowded`: too many handshakes were in progress, so the oldest was closed
 * - `peerRemoved`: `setPeers` removed the peer or changed its address
 * - `closed`: this network was closed
 */
export type TransportErrorCode =
  | "invalidOptions"
  | "listenFailed"
  | "connectFailed"
  | "handshakeTimeout"
  | "refused"
  | "untrusted"
  | "connectionLost"
  | "silent"
  | "protocolViolation"
  | "frameTooLarge"
  | "superseded"
  | "crowded"
  | "peerRemoved"
  | "closed";

const PERMANENT: ReadonlySet<TransportErrorCode> = new Set([
  "invalidOptions",
  "listenFailed",
  "frameTooLarge",
  "peerRemoved",
  "closed",
]);

/** The only error class of this package. */
export class TransportError extends Error {
  override readonly name = "TransportError";
  readonly code: TransportErrorCode;
  /** Whether retrying may help. The network keeps reconnecting regardless. */
  readonly retriable: boolean;
  /** Why the peer rejected the handshake. Set only if `code` is `refused`. */
  readonly refusal: RefusalReason | undefined;

  constructor(code: TransportErrorCode, message: string, details: { cause?: unknown; refusal?: RefusalReason } = {}) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
    this.code = code;
    this.retriable = !PERMANENT.has(code);
    this.refusal = details.refusal;
  }
}

/**
 * Returns the operating system's error code (`ECONNREFUSED`, `ENOTFOUND`, …) if there is one, otherwise the message.
 */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const code = (error as NodeJS.ErrnoException).code;
  return error instanceof TransportError || typeof code !== "string" ? error.message : code;
}

/** Returns whether the error is an authentication failure between the two nodes. */
export function isAuthenticationFailure({ code, refusal }: TransportError): boolean {
  return code === "untrusted" || refusal === "untrusted" || refusal === "unencrypted";
}
