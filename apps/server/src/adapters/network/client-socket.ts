import type { Socket } from "node:net";
import type { ClientConnection, ClientSession, Clock, Logger, SaslProvider } from "@chronik/broker";
import { type LimitedLog, SocketConnection } from "@chronik/broker/internal";
import type { ClientHandshakes, SecuredClient } from "@chronik/security";
import { receive } from "@chronik/transport-tcp";

/** A null reason means that the client disconnected without sending anything. */
export type HandshakeResult = { readonly principal: string | undefined } | { readonly refused: string | null };

/** A connection that has a session, as its listener controls it. See `SocketConnection` for the methods. */
export type ServedConnection = ClientConnection &
  Pick<SocketConnection, "setSuspended" | "stopReading" | "end" | "destroy" | "idleMs">;

export interface ServeOptions {
  /** Default: no SASL authentication. */
  readonly sasl?: SaslProvider | undefined;
  /** Called when the client first completes SASL authentication. */
  readonly onAuthenticated?: () => void;
  /** Called before any of the connection's bytes are delivered. */
  readonly accept: (connection: ServedConnection) => ClientSession;
}

/** An accepted socket, on whichever thread reads and writes it. */
export interface ClientSocket {
  readonly isClosed: boolean;
  /** Calls back once, asynchronously, when the socket has closed. */
  onClose(callback: () => void): void;
  destroy(): void;
  /** Performs the TLS handshake. See `ClientHandshakes.begin`. */
  secure(done: (result: HandshakeResult) => void, onRevoked: (reason: string) => void): void;
  /** Starts the session, unless the socket is closed. Throws what `accept` throws. */
  serve(options: ServeOptions): void;
}

/** What the sockets of one listener share. */
export interface SocketContext {
  readonly listener: string;
  /** Default: connections are not encrypted. */
  readonly handshakes?: ClientHandshakes | undefined;
  /** See `MemoryShares`. Default false. */
  readonly hasSmallReads?: boolean | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Logs the connections that the broker closes. */
  readonly closures: Pick<LimitedLog, "warn">;
}

/** A socket that the calling thread reads and writes. */
export class LocalSocket implements ClientSocket {
  readonly #socket: Socket;
  readonly #context: SocketContext;
  #secured: SecuredClient | undefined;

  constructor(socket: Socket, context: SocketContext) {
    this.#socket = socket;
    this.#context = context;
    socket.on("error", ignore);
  }

  get isClosed(): boolean {
    return this.#socket.destroyed;
  }

  onClose(callback: () => void): void {
    this.#socket.once("close", callback);
  }

  destroy(): void {
    this.#socket.destroy();
  }

  secure(done: (result: HandshakeResult) => void, onRevoked: (reason: string) => void): void {
    this.#context.handshakes!.begin(
      this.#socket,
      (outcome) => {
        if ("refused" in outcome) return done(outcome);
        this.#secured = outcome;
        outcome.socket.on("error", ignore);
        done({ principal: outcome.principal });
      },
      onRevoked,
    );
  }

  /** @param onEnd Called when the client ends its stream. Default: this side then ends its own. */
  serve({ sasl, onAuthenticated, accept }: ServeOptions, onEnd?: () => void): void {
    const { listener, clock, logger, closures, hasSmallReads = false } = this.#context;
    const streams = { socket: this.#socket, wire: this.#socket, ...this.#secured };
    if (streams.socket.destroyed) return;
    if (onEnd !== undefined) {
      streams.socket.allowHalfOpen = true;
      streams.socket.once("end", onEnd);
    }
    const connection = new SocketConnection({ ...streams, listener, sasl, logger, closures, onAuthenticated });
    connection.attach(accept(connection), {
      nowMs: clock.monotonicMs(),
      receive: (from, to) => receive(from, to, { hasSmallReads }),
    });
  }
}

/** Handles errors of a socket that has no session. The `close` event follows and cleans up. */
export function ignore(): void {}
