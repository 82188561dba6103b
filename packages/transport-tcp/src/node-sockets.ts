/** {@link Sockets} over `node:net`. What keeps connections secret, on top of it, is in `secure/`. */
import dns, { type LookupAddress, type LookupOptions } from "node:dns";
import { connect, createServer, isIP, type LookupFunction, type Server, type Socket } from "node:net";
import type { PeerAddress } from "./peer-address.ts";
import type { ByteStream, Listener, ListenerHandlers, Sockets, StreamHandlers } from "./ports.ts";
import { receive } from "./receive.ts";

/** Connections that the kernel holds for us. The default of 511 turns away a cluster's worth of clients at once. */
const BACKLOG = 4096;

export const nodeSockets: Sockets = {
  connect: ({ host, port }) => {
    const socket = connect({ host, port, noDelay: true, allowHalfOpen: true, lookup: lookUpOnce });
    return new NodeStream(socket, { host });
  },
  listen: (address, handlers) => {
    return new NodeListener(address, handlers, (socket) => handlers.accepted(new NodeStream(socket)));
  },
};

type LookedUp = (error: NodeJS.ErrnoException | null, found: string | LookupAddress[], family?: number) => void;

/** By host and options: who waits for what is being looked up. */
const lookUps = new Map<string, LookedUp[]>();

/**
 * Looks a name up once at a time, however many connections want it: each look-up holds a thread of the pool that also writes to disks, for
 * as long as the name servers take.
 */
export const lookUpOnce: LookupFunction = (host: string, options: LookupOptions, callback: LookedUp) => {
  const key = JSON.stringify([host, options]);
  const waiting = lookUps.get(key);
  if (waiting !== undefined) {
    waiting.push(callback);
    return;
  }
  const callbacks = [callback];
  lookUps.set(key, callbacks);
  dns.lookup(host, options, (...result) => {
    lookUps.delete(key);
    for (const each of callbacks) each(...result);
  });
};

export class NodeListener implements Listener {
  readonly #server: Server;
  #state: "opening" | "open" | "failed" = "opening";
  #onClosed: (() => void) | null = null;

  constructor(
    { host, port }: PeerAddress,
    handlers: Pick<ListenerHandlers, "listening" | "failed">,
    onSocket: (socket: Socket) => void,
  ) {
    this.#server = createServer({ noDelay: true, allowHalfOpen: true }, (socket) => {
      // One that the system had accepted already when `close` was called.
      if (this.#onClosed !== null) socket.destroy();
      else onSocket(socket);
    });
    this.#server.on("error", (error) => {
      if (this.#state === "opening") this.#state = "failed";
      handlers.failed(error);
      if (this.#state === "failed") this.#onClosed?.();
    });
    this.#server.listen({ host, port, backlog: BACKLOG }, () => {
      this.#state = "open";
      const bound = this.#server.address();
      handlers.listening(bound !== null && typeof bound === "object" ? bound.port : port);
      if (this.#onClosed !== null) this.#server.close(this.#onClosed);
    });
  }

  close(closed: () => void): void {
    // A server that is about to open can only be closed once it is.
    this.#onClosed = () => closed();
    if (this.#state === "failed") setImmediate(closed);
    else if (this.#state === "open") this.#server.close(this.#onClosed);
  }
}

export interface NodeStreamOptions {
  /** That was dialled: a name has to be looked up. */
  readonly host?: string;
  /** What the socket says when it can be used. Default: that it is connected. */
  readonly openedBy?: "connect" | "secureConnect";
  /** Puts an error in other words. */
  readonly explain?: (error: Error) => Error;
}

export class NodeStream implements ByteStream {
  readonly #socket: Socket;
  readonly #openedBy: "connect" | "secureConnect";
  readonly #explain: (error: Error) => Error;
  #isLookingUp: boolean;
  #isReached = false;
  /** By its owner: what the socket still has in its own buffers is not handed on. */
  #isDestroyed = false;

  constructor(socket: Socket, options: NodeStreamOptions = {}) {
    const { host, openedBy = "connect", explain = (error) => error } = options;
    this.#socket = socket;
    this.#isLookingUp = host !== undefined && isIP(host) === 0;
    this.#openedBy = openedBy;
    this.#explain = explain;
  }

  get isLookingUp(): boolean {
    return this.#isLookingUp;
  }

  get isReached(): boolean {
    return this.#isReached;
  }

  get remoteHost(): string {
    // That is how a listener for IPv4 and IPv6 sees an IPv4 address.
    return (this.#socket.remoteAddress ?? "?").replace(/^::ffff:/, "");
  }

  get remotePort(): number {
    return this.#socket.remotePort ?? 0;
  }

  attach(handlers: StreamHandlers): void {
    const socket = this.#socket;
    let isOpen = !socket.connecting;
    // Once asked for, it is known after the end, too.
    if (isOpen) void socket.remoteAddress;
    if (this.#isLookingUp) {
      socket.once("lookup", () => {
        this.#isLookingUp = false;
        if (!this.#isDestroyed) handlers.lookedUp?.();
      });
    }
    if (!isOpen) {
      socket.once("connect", () => {
        this.#isReached = true;
      });
      socket.once(this.#openedBy, () => {
        isOpen = true;
        handlers.connected();
      });
    }
    receive(socket, {
      data: (bytes) => {
        if (!this.#isDestroyed) handlers.data(bytes);
      },
      receiveBuffer: () => handlers.receiveBuffer?.() ?? null,
    });
    socket.once("end", () => {
      // An end before the beginning is a failure, which follows.
      if (!this.#isDestroyed && isOpen) handlers.ended();
    });
    socket.on("error", (error) => {
      if (!this.#isDestroyed) handlers.failed(this.#explain(error));
    });
    socket.once("close", () => handlers.closed());
  }

  write(buffers: readonly Uint8Array[], written: () => void): void {
    const socket = this.#socket;
    if (socket.writableEnded || socket.destroyed) return;
    // Node calls back without an error for a write that it gave up because the socket was destroyed.
    const done = (error?: Error | null): void => {
      if (!error && !socket.destroyed) written();
    };
    const last = buffers.length - 1;
    if (last === 0) {
      socket.write(buffers[0]!, done);
      return;
    }
    socket.cork();
    for (let at = 0; at < last; at++) socket.write(buffers[at]!);
    socket.write(buffers[last]!, done);
    socket.uncork();
  }

  end(): void {
    this.#socket.end();
  }

  destroy(): void {
    this.#isDestroyed = true;
    this.#socket.destroy();
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }
}
