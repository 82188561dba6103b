/**
 * Accepts connections that authenticate as nodes of the cluster. Other clients are told why they were rejected, if
 * their protocol allows it.
 *
 * Invariant: unauthenticated connections have a short timeout. If there are too many, the oldest connection of the
 * address that has the most is closed.
 */

import { constants } from "node:crypto";
import type { Socket } from "node:net";
import { createServer, type Server, type TLSSocket, type TlsOptions } from "node:tls";
import type { TransportError } from "../errors.ts";
import { foreignProtocol } from "../foreign-protocol.ts";
import { encodeRefusal } from "../handshake.ts";
import { NodeStream } from "../node-sockets.ts";
import type { ByteStream } from "../ports.ts";
import type { RefusalReason } from "../refusal.ts";
import type { Credentials } from "./credentials.ts";
import { explainAccepting, untrusted, unusableCredentials } from "./failures.ts";
import { PendingHandshakes } from "./pending-handshakes.ts";
import { useSecureContext } from "./private-tls.ts";
import { RejectedStream } from "./rejected-stream.ts";

export interface TlsAcceptorOptions {
  /** One or more authentication methods. */
  readonly credentials: readonly Credentials[];
  /** The name of the setting, for messages. */
  readonly credential: string;
  /** Also accept connections without TLS. */
  readonly plaintext: boolean;
  readonly accepted: (stream: ByteStream) => void;
}

/** The first byte of a TLS handshake record. No frame starts with it, because that would mean a length above 350 MB. */
const TLS_HANDSHAKE = 0x16;
const RECORD_HEAD_BYTES = 5;

/**
 * The TLS server for one kind of credentials. Each kind has its own, so that a client cannot authenticate with half of
 * each.
 */
interface CredentialServer {
  readonly credentials: Credentials;
  /** Does not listen; it is handed the connections that start with TLS. */
  readonly server: Server;
  accepting: TlsOptions | undefined;
}

export class TlsAcceptor {
  readonly #options: TlsAcceptorOptions;
  readonly #pending = new PendingHandshakes();
  readonly #servers: readonly CredentialServer[];
  #isClosed = false;

  constructor(options: TlsAcceptorOptions) {
    this.#options = options;
    this.#servers = options.credentials.map((credentials) => {
      const server = createServer({ ...credentials.accepting(), allowHalfOpen: true });
      server.on("secureConnection", (socket) => this.#secured(socket, credentials));
      server.on("tlsClientError", (error, socket) => {
        const why = explainAccepting(error, options.credential);
        if (why !== null) this.#reportRejected(socket, why);
      });
      return { credentials, server, accepting: undefined };
    });
  }

  accept(socket: Socket): void {
    this.#pending.add(socket);
    // Ignore errors until the socket has an owner: the client may disconnect at any time.
    socket.on("error", () => {});
    const onEnd = () => void socket.destroy();
    socket.once("end", onEnd);
    socket.once("data", (bytes: Buffer) => {
      socket.off("end", onEnd);
      socket.pause();
      if (bytes[0] === TLS_HANDSHAKE) this.#startTls(socket, bytes);
      else if (this.#options.plaintext) this.#admit(socket, bytes);
      else this.#reject(socket, "unencrypted", untrusted(foreignProtocol(bytes) ?? this.#unencrypted()));
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#pending.endAll();
  }

  #startTls(socket: Socket, bytes: Buffer): void {
    if (this.#servers.length > 1 && !isWhole(bytes)) {
      socket.once("data", (more: Buffer) => {
        socket.pause();
        this.#startTls(socket, Buffer.concat([bytes, more]));
      });
      socket.resume();
      return;
    }
    // Use the last match, because certificates come first and match every client.
    const selected = this.#servers.findLast(({ credentials }) => credentials.matchesHello(bytes)) ?? this.#servers[0]!;
    try {
      const accepting = selected.credentials.accepting();
      if (accepting !== selected.accepting) {
        // Disable session tickets, so that a client that is no longer trusted cannot resume a session.
        useSecureContext(selected.server, { ...accepting, secureOptions: constants.SSL_OP_NO_TICKET });
        selected.accepting = accepting;
      }
    } catch (error) {
      this.#reportRejected(socket, unusableCredentials(error, this.#options.credential));
      return void socket.destroy();
    }
    socket.unshift(bytes);
    selected.server.emit("connection", socket);
  }

  #secured(socket: TLSSocket, credentials: Credentials): void {
    if (this.#isClosed) return void socket.destroy();
    const why = credentials.judge(socket);
    if (why !== null) return this.#reject(socket, "untrusted", untrusted(why));
    this.#pending.admit(socket);
    this.#options.accepted(new NodeStream(socket));
  }

  #admit(socket: Socket, bytes: Buffer): void {
    this.#pending.admit(socket);
    socket.unshift(bytes);
    this.#options.accepted(new NodeStream(socket));
    socket.resume();
  }

  /** The connection stays pending until the client has read the rejection or the timeout expires. */
  #reject(socket: Socket, reason: RefusalReason, why: TransportError): void {
    socket.on("error", () => {});
    socket.resume();
    socket.end(Buffer.concat(encodeRefusal(reason).chunks));
    this.#reportRejected(socket, why);
  }

  /** Reports the rejection to the listener's owner as a connection that failed immediately. */
  #reportRejected({ remoteAddress, remotePort }: Socket, why: TransportError): void {
    if (!this.#isClosed) this.#options.accepted(new RejectedStream({ remoteAddress, remotePort }, why));
  }

  #unencrypted(): string {
    return `it does not encrypt: set ${this.#options.credential} there, too`;
  }
}

/** Returns whether a TLS record is complete. Its 2-byte length follows the type and version. */
function isWhole(record: Buffer): boolean {
  return record.length >= RECORD_HEAD_BYTES && record.length >= RECORD_HEAD_BYTES + record.readUInt16BE(3);
}
