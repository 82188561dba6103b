/** {@link Sockets} over `node:net`. The TLS layer on top of it is in `secure/`. */
import dns, { type LookupAddress, type LookupOptions } from "node:dns";
import { connect, createServer, isIP, type LookupFunction, type Server, type Socket } from "node:net";
import type { PeerAddress } from "./peer-address.ts";
import type { ByteStream, Listener, ListenerHandlers, Sockets, StreamHandlers } from "./ports.ts";
import { receive } from "./receive.ts";

/** Listen backlog. The default of 511 drops connections when many clients connect at once. */
const BACKLOG = 4096;

/** Plain TCP through `node:net`, without authentication. The default of the `sockets` option. */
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

/** Time after which a connection uses the previous result instead of waiting for a lookup. */
const LOOKUP_WAIT_MS = 1000;
/** Number of names whose last result is kept. */
const RESULTS_MAX = 1024;

/** Callbacks waiting for an in-flight lookup, by host and options. */
const lookUps = new Map<string, Set<LookedUp>>();
/** The result of the last lookup, if that succeeded. */
const results = new Map<string, Parameters<LookedUp>>();

/**
 * Coalesces concurrent DNS lookups of one name. Each lookup blocks a thread of the pool that also performs disk writes,
 * for as long as the name servers take.
 *
 * Conversely, writes to a stalled disk can occupy all of these threads, and the node must still be able to report that
 * to its peers. A lookup that takes long therefore falls back on the previous result.
 */
export const lookUpOnce: LookupFunction = (host: string, options: LookupOptions, callback: LookedUp) => {
  const key = JSON.stringify([host, options]);
  const running = lookUps.get(key);
  const callbacks = (running ?? new Set<LookedUp>()).add(callback);
  const previous = results.get(key);
  if (previous !== undefined) {
    setTimeout(() => callbacks.delete(callback) && callback(...previous), LOOKUP_WAIT_MS).unref();
  }
  if (running !== undefined) return;
  lookUps.set(key, callbacks);
  dns.lookup(host, options, (...result) => {
    lookUps.delete(key);
    results.delete(key);
    if (result[0] === null) results.set(key, result);
    if (results.size > RESULTS_MAX) results.delete(results.keys().next().value!);
    for (const each of callbacks) if (callbacks.delete(each)) each(...result);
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
      // The kernel accepted this connection before `close` was called.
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
    // A server that is still opening can be closed only after it has opened.
    this.#onClosed = () => closed();
    if (this.#state === "failed") setImmediate(closed);
    else if (this.#state === "open") this.#server.close(this.#onClosed);
  }
}

export interface NodeStreamOptions {
  /** The dialed host. If it is a name, it must be resolved first. */
  readonly host?: string;
  /** The socket event that signals readiness. Default `connect`. */
  readonly openedBy?: "connect" | "secureConnect";
  /** Translates a socket error into a more helpful one. */
  readonly explain?: (error: Error) => Error;
}

export class NodeStream implements ByteStream {
  readonly #socket: Socket;
  readonly #openedBy: "connect" | "secureConnect";
  readonly #explain: (error: Error) => Error;
  #isLookingUp: boolean;
  #isReached = false;
  /** Set by `destroy`. Data still buffered in the socket is then discarded. */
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
    // A dual-stack listener reports IPv4 addresses in IPv4-mapped form.
    return (this.#socket.remoteAddress ?? "?").replace(/^::ffff:/, "");
  }

  get remotePort(): number {
    return this.#socket.remotePort ?? 0;
  }

  attach(handlers: StreamHandlers): void {
    const socket = this.#socket;
    let isOpen = !socket.connecting;
    // Reading it once caches it, so that it is still available after the socket closes.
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
    const data = (bytes: Uint8Array): void => {
      if (!this.#isDestroyed) handlers.data(bytes);
    };
    const transientData = (bytes: Uint8Array): void => {
      if (!this.#isDestroyed) handlers.transientData?.(bytes);
    };
    const receiver = { data, receiveBuffer: () => handlers.receiveBuffer?.() ?? null };
    receive(socket, handlers.transientData === undefined ? receiver : { ...receiver, transientData }, {
      isEager: true,
    });
    socket.once("end", () => {
      // EOF before the connection has opened is a failure, which is reported next.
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
