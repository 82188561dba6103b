import type { Socket } from "node:net";
import { clientHostOf } from "@chronik/broker/internal";
import {
  type ClientSocket,
  type HandshakeResult,
  ignore,
  type ServeOptions,
  type SocketContext,
} from "./client-socket.ts";
import type { SocketReport } from "./messages.ts";
import { ThreadConnection } from "./thread-connection.ts";
import type { ThreadLink } from "./thread-link.ts";

/** The thread that has a socket, and the socket's id there. */
export interface Placement {
  readonly link: ThreadLink;
  readonly id: number;
}

/** Transfers a socket to a thread, which then reports to `receive`. Throws if that is not possible. */
export type PlaceSocket = (socket: Socket, receive: (report: SocketReport) => void) => Placement;

/**
 * A socket that moves to a network thread before its first read, because Node.js cannot transfer it later. While it
 * waits for a slot, it stays on the event loop.
 */
export class ThreadSocket implements ClientSocket {
  isClosed = false;
  readonly #socket: Socket;
  readonly #context: SocketContext;
  readonly #place: PlaceSocket;
  readonly #clientHost: string;
  readonly #closeCallbacks: (() => void)[] = [];
  #placement: Placement | null = null;
  #handshake: { done(result: HandshakeResult): void; onRevoked(reason: string): void } | null = null;
  #principal: string | undefined;
  #connection: ThreadConnection | null = null;

  constructor(socket: Socket, context: SocketContext, place: PlaceSocket) {
    this.#socket = socket;
    this.#context = context;
    this.#place = place;
    this.#clientHost = clientHostOf(socket);
    socket.on("error", ignore);
    // A transfer also closes this object, but not the connection.
    socket.once("close", () => this.#placement === null && this.#closed());
  }

  onClose(callback: () => void): void {
    this.#closeCallbacks.push(callback);
  }

  destroy(): void {
    this.isClosed = true;
    if (this.#connection !== null) this.#connection.destroy();
    else if (this.#placement === null) this.#socket.destroy();
    else this.#placement.link.outbox.send({ kind: "destroy", id: this.#placement.id });
  }

  secure(done: (result: HandshakeResult) => void, onRevoked: (reason: string) => void): void {
    this.#handshake = { done, onRevoked };
    const placement = this.#placed();
    placement?.link.outbox.send({ kind: "secure", id: placement.id });
  }

  serve({ accept, ...options }: ServeOptions): void {
    const placement = this.#placed();
    if (placement === null) return;
    const client = { clientHost: this.#clientHost, principal: this.#principal };
    const connection = new ThreadConnection({ ...placement, ...options, ...client, context: this.#context });
    connection.attach(accept(connection));
    this.#connection = connection;
  }

  /** Returns null if the socket is closed. */
  #placed(): Placement | null {
    if (this.isClosed) return null;
    try {
      this.#placement ??= this.#place(this.#socket, (report) => this.#receive(report));
    } catch (error) {
      // For example, too many open files.
      this.#context.closures.warn("cannot accept a client connection", { listener: this.#context.listener, error });
      this.destroy();
    }
    return this.#placement;
  }

  #receive(report: SocketReport): void {
    switch (report.kind) {
      case "status":
        return this.#connection!.onStatus(report);
      case "invalid":
        return this.#connection!.onInvalid(report.reason);
      case "secured":
        if ("principal" in report.result) this.#principal = report.result.principal;
        return this.#handshake!.done(report.result);
      case "revoked":
        this.#handshake!.onRevoked(report.reason);
        // The requests that the session has queued must not run either.
        return this.destroy();
      case "ended":
        return this.#connection!.onEnded();
      case "closed":
        this.#connection?.onClosed();
        return this.#closed();
    }
  }

  #closed(): void {
    this.isClosed = true;
    for (const callback of this.#closeCallbacks.splice(0)) callback();
  }
}
