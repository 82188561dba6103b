/**
 * The listening side. It validates handshakes, admits peers and passes on their messages.
 *
 * Invariants:
 * - There is at most one connection per peer and channel. A newer one replaces the older, which then delivers no more
 *   frames.
 * - All connections of a peer belong to one process. While it is connected, a second process with the same node id is
 *   rejected, unless the application has named that process as the registered one.
 * - An unidentified connection holds at most one small frame and one handshake slot, for a limited time.
 */

import { reasonOf, TransportError } from "./errors.ts";
import { FRAME_TYPE } from "./frame.ts";
import type { OnFrame } from "./frame-reader.ts";
import { addressOf, FrameSocket } from "./frame-socket.ts";
import {
  CHANNELS,
  type Channel,
  decodeHello,
  decodeRequest,
  encodeRefusal,
  encodeResponse,
  encodeWelcome,
  HANDSHAKE_BYTES_MAX,
  type Hello,
} from "./handshake.ts";
import { IncomingConnection, type IncomingHandlers } from "./incoming-connection.ts";
import { OnceGate } from "./once-gate.ts";
import type { Context } from "./options.ts";
import type { PeerAddress } from "./peer-address.ts";
import type { ByteStream, Listener, RefusalEvent } from "./ports.ts";
import type { RefusalReason } from "./refusal.ts";
import { RequestConnections } from "./request-connections.ts";

export interface AcceptorHandlers extends IncomingHandlers {
  onRefused(event: RefusalEvent): void;
  onUp(connection: IncomingConnection): void;
  onDown(connection: IncomingConnection, error: TransportError): void;
  onPeerRequest(request: Uint8Array, respond: (bytes: Uint8Array) => void): void;
}

export class Acceptor {
  refusals = 0;
  readonly #context: Context;
  readonly #isPeer: (node: number) => boolean;
  readonly #handlers: AcceptorHandlers;
  #listener: Listener | null = null;
  /** Connections that have not completed the handshake, in order of arrival. */
  readonly #pendingHandshakes = new Set<FrameSocket>();
  readonly #requestConnections: RequestConnections;
  readonly #connections = new Map<string, IncomingConnection>();
  readonly #rejectionLog = new OnceGate();

  constructor(context: Context, options: { isPeer: (node: number) => boolean; handlers: AcceptorHandlers }) {
    this.#context = context;
    this.#isPeer = options.isPeer;
    this.#handlers = options.handlers;
    this.#requestConnections = new RequestConnections((request, respond) =>
      this.#handlers.onPeerRequest(request, respond),
    );
  }

  /**
   * Starts accepting peers immediately.
   *
   * @throws {@link TransportError} `listenFailed`.
   */
  listen(address: PeerAddress): Promise<{ port: number }> {
    return new Promise((resolve, reject) => {
      let isListening = false;
      this.#listener = this.#context.tcp.listen(address, {
        listening: (port) => {
          isListening = true;
          resolve({ port });
        },
        accepted: (stream) => this.#accept(stream),
        failed: (error) => {
          // For example, out of file descriptors. The listener keeps running.
          if (isListening) this.#log("error", `cannot accept a connection (${reasonOf(error)})`, {});
          else reject(listenFailed(address, error));
        },
      });
    });
  }

  connection(node: number, channel: Channel): IncomingConnection | undefined {
    return this.#connections.get(keyOf(node, channel));
  }

  tick(): void {
    for (const connection of this.#connections.values()) connection.socket.tick();
    this.#requestConnections.tick();
  }

  /** Closes the connections of a removed peer. */
  remove(node: number, error: TransportError): void {
    for (const channel of CHANNELS) this.connection(node, channel)?.socket.destroy(error);
  }

  /** Closes every connection synchronously. */
  endAll(error: TransportError): void {
    for (const pending of [...this.#pendingHandshakes]) pending.destroy(error);
    this.#requestConnections.endAll(error);
    for (const connection of [...this.#connections.values()]) connection.socket.destroy(error);
  }

  /** Stops accepting synchronously. Resolves when every connection has closed and the port is free. */
  close(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#listener === null) resolve();
      else this.#listener.close(resolve);
    });
  }

  #accept(stream: ByteStream): void {
    const { limits, silentTicksMax, timers, sockets } = this.#context;
    let admitted: IncomingConnection | null = null;
    let onFrame: OnFrame = (type, header, payload) => {
      onFrame = () => {};
      if (type === FRAME_TYPE.request) {
        if (!this.#handleRequest(frames, header, payload)) return;
        cancelTimer();
        onFrame = (nextType, _, request) => this.#requestConnections.received(frames, nextType, request);
        if (payload.byteLength > 0) onFrame(type, header, payload);
        return;
      }
      const connection = this.#handleHello(frames, type, header);
      if (connection === null) return;
      admitted = connection;
      onFrame = (...frame) => connection.received(...frame);
      cancelTimer();
      this.#handlers.onUp(connection);
    };
    const frames = new FrameSocket(stream, {
      isConnected: true,
      sockets,
      frameBytesMax: HANDSHAKE_BYTES_MAX,
      takesTransientData: this.#context.buffers !== undefined,
      silentTicksMax,
      onFrame: (type, header, payload, release) => onFrame(type, header, payload, release),
      onClosed: (error) => {
        cancelTimer();
        this.#pendingHandshakes.delete(frames);
        this.#requestConnections.delete(frames);
        if (admitted !== null) return this.#closed(admitted, error);
        if (error.code === "protocolViolation" || error.code === "untrusted") this.#logRejected(frames, error);
        if (error.code !== "untrusted") return;
        const address = addressOf(frames.remoteHost, frames.remotePort);
        this.#handlers.onRefused({ direction: "incoming", node: null, address, reason: "untrusted" });
      },
    });
    const cancelTimer = timers.set(() => {
      frames.destroy(new TransportError("handshakeTimeout", "it sent no handshake in time"));
    }, limits.handshakeTimeoutMs);
    this.#pendingHandshakes.add(frames);
    if (this.#pendingHandshakes.size > limits.handshakesMax) this.#evictOldestHandshake();
  }

  /** Logs a connection from outside the cluster, once per host, so that such clients cannot flood the log. */
  #logRejected({ remoteHost, remotePort }: FrameSocket, { code, message }: TransportError): void {
    if (!this.#rejectionLog.passes(`${code} ${remoteHost}`)) return;
    const address = addressOf(remoteHost, remotePort);
    this.#log("warn", `refused a connection from ${address} (${message})`, { address });
  }

  /** Closes the oldest pending handshake, so that a flood of connections cannot lock peers out. */
  #evictOldestHandshake(): void {
    for (const oldest of this.#pendingHandshakes) {
      oldest.destroy(new TransportError("crowded", "too many connections are in the handshake"));
      return;
    }
  }

  /**
   * Handles the first peer request and returns whether more follow. If not, the connection stays in
   * `#pendingHandshakes` and closes after the response or the handshake timeout.
   */
  #handleRequest(frames: FrameSocket, header: Uint8Array, request: Uint8Array): boolean {
    const first = this.#tryDecode(frames, () => decodeRequest(header));
    if (first === null) return false;
    if (first.clusterId !== this.#context.identity.clusterId) {
      this.#reject(frames, null, "wrongCluster");
      return false;
    }
    if (first.moreFollow) {
      this.#pendingHandshakes.delete(frames);
      this.#requestConnections.add(frames);
      return true;
    }
    let hasResponded = false;
    // Copy, because the frame is a view of the receive buffer and the handler may retain the request.
    this.#handlers.onPeerRequest(new Uint8Array(request), (response) => {
      if (hasResponded || frames.isClosed) return;
      const frame = encodeResponse(response);
      hasResponded = true;
      frames.write([frame]);
      frames.end();
    });
    return false;
  }

  /** Handles the first frame of a connection. Returns null if the peer is not admitted. */
  #handleHello(frames: FrameSocket, type: number, header: Uint8Array): IncomingConnection | null {
    const hello = this.#tryDecode(frames, () => {
      if (type !== FRAME_TYPE.hello) throw new TransportError("protocolViolation", `frame of type ${type}`);
      return decodeHello(header);
    });
    if (hello === null) return null;
    const refusal = this.#validateHello(hello);
    if (refusal !== null) {
      this.#reject(frames, hello.nodeId, refusal);
      return null;
    }
    return this.#admit(frames, hello);
  }

  /** Returns null if decoding fails, in which case the connection has been rejected or closed. */
  #tryDecode<T>(frames: FrameSocket, read: () => T): T | null {
    try {
      return read();
    } catch (error) {
      const { refusal } = error as TransportError;
      if (refusal !== undefined) this.#reject(frames, null, refusal);
      else frames.destroy(error as TransportError);
      return null;
    }
  }

  #validateHello(hello: Hello): RefusalReason | null {
    const { clusterId, nodeId } = this.#context.identity;
    if (hello.clusterId !== clusterId) return "wrongCluster";
    if (hello.acceptorNodeId !== nodeId) return "wrongNode";
    if (!this.#isPeer(hello.nodeId)) return "unknownNode";
    if (this.#context.registeredIncarnations.get(hello.nodeId) === hello.incarnation) return null;
    const existing = this.#connectionsOfOtherProcess(hello);
    // The connections may be half-open after a power loss. A rebooted machine responds to the ping with a reset, so
    // that the dialer's next attempt succeeds without waiting for the ping timeout.
    for (const { socket } of existing) socket.ping();
    return existing.length > 0 ? "superseded" : null;
  }

  #connectionsOfOtherProcess({ nodeId, incarnation }: Hello): IncomingConnection[] {
    const connections = CHANNELS.flatMap((channel) => this.connection(nodeId, channel) ?? []);
    return connections.filter((connection) => connection.incarnation !== incarnation);
  }

  #reject(frames: FrameSocket, node: number | null, reason: RefusalReason): void {
    const address = addressOf(frames.remoteHost, frames.remotePort);
    this.refusals += 1;
    frames.write([encodeRefusal(reason)]);
    frames.end();
    if (this.#rejectionLog.passes(`${node} ${frames.remoteHost} ${reason}`)) {
      const who = node === null ? "a node" : `node ${node}`;
      // A joining node may connect just before this node learns of it. It logs a warning itself if that persists.
      const level = reason === "unknownNode" ? "info" : "warn";
      const why = reason === "superseded" ? "another process with this node id is still connected" : reason;
      this.#log(level, `rejected ${who} at ${address} (${why})`, { reason, address });
    }
    this.#handlers.onRefused({ direction: "incoming", node, address, reason });
  }

  #admit(frames: FrameSocket, hello: Hello): IncomingConnection | null {
    const { nodeId: node, channel } = hello;
    this.#supersede(hello);
    // The handlers of the closed connections may have removed this peer.
    if (frames.isClosed || !this.#isPeer(node)) {
      frames.destroy(new TransportError("peerRemoved", "no longer a peer"));
      return null;
    }
    this.#pendingHandshakes.delete(frames);
    this.#rejectionLog.forget(`${node} `);
    frames.frameBytesMax = this.#context.limits.frameBytesMax;
    if (channel === "replication") frames.buffers = this.#context.buffers;
    frames.write([encodeWelcome(this.#context.identity)]);
    const nodeId = this.#context.identity.nodeId;
    const connection = new IncomingConnection(nodeId, hello, frames, this.#handlers);
    this.#connections.set(keyOf(node, channel), connection);
    return connection;
  }

  /** Closes the connections that the new one replaces, before the new one is announced. */
  #supersede(hello: Hello): void {
    for (const { socket } of this.#connectionsOfOtherProcess(hello)) {
      socket.destroy(new TransportError("superseded", "the registered process of the peer has connected"));
    }
    const before = this.connection(hello.nodeId, hello.channel);
    before?.socket.destroy(new TransportError("superseded", "the peer has connected again"));
  }

  #closed(connection: IncomingConnection, error: TransportError): void {
    const { node, channel } = connection;
    this.#connections.delete(keyOf(node, channel));
    if (error.code === "protocolViolation" || error.code === "silent") {
      this.#log("warn", `closed the connection of node ${node} (${error.message})`, { node, channel });
    }
    this.#handlers.onDown(connection, error);
  }

  #log(level: "info" | "warn" | "error", message: string, attributes: Record<string, string | number>): void {
    this.#context.log({ level, message, attributes });
  }
}

function listenFailed({ host, port }: PeerAddress, cause: Error): TransportError {
  return new TransportError("listenFailed", `cannot listen on ${host}:${port} (${reasonOf(cause)})`, { cause });
}

function keyOf(node: number, channel: Channel): string {
  return `${node} ${channel}`;
}
