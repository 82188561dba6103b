/**
 * Lets in who shows that it is a node of the cluster. Others are told why not, as far as they understand it.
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
import { explainAccepting, untrusted } from "./failures.ts";
import { Newcomers } from "./newcomers.ts";
import { useSecureContext } from "./private-tls.ts";
import { TurnedAwayStream } from "./turned-away-stream.ts";

export interface DoorOptions {
  /** One or more ways to show who one is. */
  readonly credentials: readonly Credentials[];
  /** As people set it. */
  readonly credential: string;
  /** Lets in who uses no TLS, too. */
  readonly plaintext: boolean;
  readonly accepted: (stream: ByteStream) => void;
}

/** A TLS record begins like this. No frame does: it would have more than 350 MB. */
const TLS_HANDSHAKE = 0x16;
const RECORD_HEAD_BYTES = 5;

/** Who shows one kind of credentials. Each kind has a server of its own, so that nobody gets through with half of one and half of the other. */
interface Entrance {
  readonly credentials: Credentials;
  /** Listens nowhere: it gets the connections that begin with TLS. */
  readonly server: Server;
  accepting: TlsOptions | undefined;
}

export class Door {
  readonly #options: DoorOptions;
  readonly #newcomers = new Newcomers();
  readonly #entrances: readonly Entrance[];
  #isClosed = false;

  constructor(options: DoorOptions) {
    this.#options = options;
    this.#entrances = options.credentials.map((credentials) => {
      const server = createServer({ ...credentials.accepting(), allowHalfOpen: true });
      server.on("secureConnection", (socket) => this.#secured(socket, credentials));
      server.on("tlsClientError", (error, socket) => {
        const why = explainAccepting(error, options.credential);
        if (why !== null) this.#tell(socket, why);
      });
      return { credentials, server, accepting: undefined };
    });
  }

  greet(socket: Socket): void {
    this.#newcomers.add(socket);
    // Until somebody else minds: a stranger may be gone at any time.
    socket.on("error", () => {});
    const gone = () => void socket.destroy();
    socket.once("end", gone);
    socket.once("data", (bytes: Buffer) => {
      socket.off("end", gone);
      socket.pause();
      if (bytes[0] === TLS_HANDSHAKE) this.#startTls(socket, bytes);
      else if (this.#options.plaintext) this.#admit(socket, bytes);
      else this.#turnAway(socket, "unencrypted", untrusted(foreignProtocol(bytes) ?? this.#unencrypted()));
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#newcomers.endAll();
  }

  #startTls(socket: Socket, bytes: Buffer): void {
    if (this.#entrances.length > 1 && !isWhole(bytes)) {
      socket.once("data", (more: Buffer) => {
        socket.pause();
        this.#startTls(socket, Buffer.concat([bytes, more]));
      });
      socket.resume();
      return;
    }
    // The last one that suits: certificates come first, and suit everybody.
    const entrance = this.#entrances.findLast(({ credentials }) => credentials.suits(bytes)) ?? this.#entrances[0]!;
    const accepting = entrance.credentials.accepting();
    if (accepting !== entrance.accepting) {
      // Nobody comes in by an earlier session, who might not be trusted any more.
      useSecureContext(entrance.server, { ...accepting, secureOptions: constants.SSL_OP_NO_TICKET });
      entrance.accepting = accepting;
    }
    socket.unshift(bytes);
    entrance.server.emit("connection", socket);
  }

  #secured(socket: TLSSocket, credentials: Credentials): void {
    if (this.#isClosed) return void socket.destroy();
    const why = credentials.judge(socket);
    if (why !== null) return this.#turnAway(socket, "untrusted", untrusted(why));
    this.#newcomers.admit(socket);
    this.#options.accepted(new NodeStream(socket));
  }

  #admit(socket: Socket, bytes: Buffer): void {
    this.#newcomers.admit(socket);
    socket.unshift(bytes);
    this.#options.accepted(new NodeStream(socket));
    socket.resume();
  }

  /** It stays a newcomer, and is gone when it has read the answer or its time is over. */
  #turnAway(socket: Socket, reason: RefusalReason, why: TransportError): void {
    socket.on("error", () => {});
    socket.resume();
    socket.end(Buffer.concat(encodeRefusal(reason).chunks));
    this.#tell(socket, why);
  }

  /** Lets the owner of the listener know, as of a connection that failed at once. */
  #tell({ remoteAddress, remotePort }: Socket, why: TransportError): void {
    if (!this.#isClosed) this.#options.accepted(new TurnedAwayStream({ remoteAddress, remotePort }, why));
  }

  #unencrypted(): string {
    return `it does not encrypt: set ${this.#options.credential} there, too`;
  }
}

/** A record of TLS has its length in two bytes, behind its type and its version. */
function isWhole(record: Buffer): boolean {
  return record.length >= RECORD_HEAD_BYTES && record.length >= RECORD_HEAD_BYTES + record.readUInt16BE(3);
}
