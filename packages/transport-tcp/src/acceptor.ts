/**
 * The listening side: lets peers in and strangers not, and hands on what the peers send.
 *
 * Invariants:
 * - Of each peer and channel there is at most one connection; a newer one takes the place of the one before it, and of
 *   that one no frame is handed on any more.
 * - All connections of a peer belong to one process. While it is connected, a second process with the same node id is
 *   rejected, unless the owner has named that process as the registered one.
 * - A connection that has not said who it is holds at most one small frame in memory and one slot, for a limited time.
 */
import { Askers } from "./askers.ts";
import { reasonOf, TransportError } from "./errors.ts";
import { FRAME_TYPE } from "./frame.ts";
import type { OnFrame } from "./frame-reader.ts";
import { addressOf, FrameSocket } from "./frame-socket.ts";
import {
  CHANNELS,
  type Channel,
  decodeHello,
  decodeQuestion,
  encodeAnswer,
  encodeRefusal,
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

export interface AcceptorHandlers extends IncomingHandlers {
  onRefused(event: RefusalEvent): void;
  onUp(connection: IncomingConnection): void;
  onDown(connection: IncomingConnection, error: TransportError): void;
  onQuestion(question: Uint8Array, answer: (bytes: Uint8Array) => void): void;
}

export class Acceptor {
  refusals = 0;
  readonly #context: Context;
  readonly #isPeer: (node: number) => boolean;
  readonly #handlers: AcceptorHandlers;
  #listener: Listener | null = null;
  /** In order of arrival. */
  readonly #strangers = new Set<FrameSocket>();
  readonly #askers: Askers;
  readonly #connections = new Map<string, IncomingConnection>();
  readonly #refusalLog = new OnceGate();

  constructor(context: Context, options: { isPeer: (node: number) => boolean; handlers: AcceptorHandlers }) {
    this.#context = context;
    this.#isPeer = options.isPeer;
    this.#handlers = options.handlers;
    this.#askers = new Askers((question, answer) => this.#handlers.onQuestion(question, answer));
  }

  /**
   * Lets peers in, from the moment of this call.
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
          // Out of descriptors, say. The listener itself goes on.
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
    this.#askers.tick();
  }

  /** Ends the connections of a peer that is none any more. */
  remove(node: number, error: TransportError): void {
    for (const channel of CHANNELS) this.connection(node, channel)?.socket.destroy(error);
  }

  /** Ends every connection before it returns. */
  endAll(error: TransportError): void {
    for (const stranger of [...this.#strangers]) stranger.destroy(error);
    this.#askers.endAll(error);
    for (const connection of [...this.#connections.values()]) connection.socket.destroy(error);
  }

  /** Lets nobody else in, before it returns. Resolves when every connection has ended and the port is free. */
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
      if (type === FRAME_TYPE.question) {
        if (!this.#asked(frames, header, payload)) return;
        cancelTimer();
        onFrame = (nextType, _, question) => this.#askers.received(frames, nextType, question);
        if (payload.byteLength > 0) onFrame(type, header, payload);
        return;
      }
      const connection = this.#greet(frames, type, header);
      if (connection === null) return;
      admitted = connection;
      onFrame = (messageType, messageHeader, payload) => connection.received(messageType, messageHeader, payload);
      cancelTimer();
      this.#handlers.onUp(connection);
    };
    const frames = new FrameSocket(stream, {
      isConnected: true,
      sockets,
      frameBytesMax: HANDSHAKE_BYTES_MAX,
      silentTicksMax,
      onFrame: (type, header, payload) => onFrame(type, header, payload),
      onClosed: (error) => {
        cancelTimer();
        this.#strangers.delete(frames);
        this.#askers.delete(frames);
        if (admitted !== null) this.#closed(admitted, error);
        else if (error.code === "protocolViolation" || error.code === "untrusted") this.#turnedAway(frames, error);
      },
    });
    const cancelTimer = timers.set(() => {
      frames.destroy(new TransportError("handshakeTimeout", "it sent no handshake in time"));
    }, limits.handshakeTimeoutMs);
    this.#strangers.add(frames);
    if (this.#strangers.size > limits.handshakesMax) this.#evictOldestStranger();
  }

  /** Who is no node, or none of this cluster. Said once of each host, so that a stranger cannot fill the log. */
  #turnedAway({ remoteHost, remotePort }: FrameSocket, { code, message }: TransportError): void {
    if (!this.#refusalLog.passes(`${code} ${remoteHost}`)) return;
    const address = addressOf(remoteHost, remotePort);
    this.#log("warn", `refused a connection from ${address} (${message})`, { address });
  }

  /** The one that has had the most time to say who it is gives way, so that a flood of strangers cannot lock peers out. */
  #evictOldestStranger(): void {
    for (const oldest of this.#strangers) {
      oldest.destroy(new TransportError("crowded", "too many connections are in the handshake"));
      return;
    }
  }

  /** Whether more questions follow. Else it stays a stranger; its connection ends with the answer, or with its time. */
  #asked(frames: FrameSocket, header: Uint8Array, question: Uint8Array): boolean {
    const first = this.#understand(frames, () => decodeQuestion(header));
    if (first === null) return false;
    if (first.clusterId !== this.#context.identity.clusterId) {
      this.#refuse(frames, null, "wrongCluster");
      return false;
    }
    if (first.moreFollow) {
      this.#strangers.delete(frames);
      this.#askers.add(frames);
      return true;
    }
    let isAnswered = false;
    // A copy: the frame is a view of what arrived, and the owner may keep the question.
    this.#handlers.onQuestion(new Uint8Array(question), (answer) => {
      if (isAnswered || frames.isClosed) return;
      isAnswered = true;
      frames.write([encodeAnswer(answer)]);
      frames.end();
    });
    return false;
  }

  /** A stranger's first frame: null where it stays one. */
  #greet(frames: FrameSocket, type: number, header: Uint8Array): IncomingConnection | null {
    const hello = this.#understand(frames, () => {
      if (type !== FRAME_TYPE.hello) throw new TransportError("protocolViolation", `frame of type ${type}`);
      return decodeHello(header);
    });
    if (hello === null) return null;
    const refusal = this.#judge(hello);
    if (refusal !== null) {
      this.#refuse(frames, hello.nodeId, refusal);
      return null;
    }
    return this.#admit(frames, hello);
  }

  /** Null where it cannot be understood; the stranger has been told, or is gone. */
  #understand<T>(frames: FrameSocket, read: () => T): T | null {
    try {
      return read();
    } catch (error) {
      const { refusal } = error as TransportError;
      if (refusal !== undefined) this.#refuse(frames, null, refusal);
      else frames.destroy(error as TransportError);
      return null;
    }
  }

  #judge(hello: Hello): RefusalReason | null {
    const { clusterId, nodeId } = this.#context.identity;
    if (hello.clusterId !== clusterId) return "wrongCluster";
    if (hello.acceptorNodeId !== nodeId) return "wrongNode";
    if (!this.#isPeer(hello.nodeId)) return "unknownNode";
    if (this.#context.registeredIncarnations.get(hello.nodeId) === hello.incarnation) return null;
    const incumbents = this.#connectionsOfOtherProcess(hello);
    // The connections may be half-open after a power loss. A rebooted machine responds to the ping with a reset, so
    // that the dialer's next attempt succeeds without waiting for the ping timeout.
    for (const { socket } of incumbents) socket.ping();
    return incumbents.length > 0 ? "superseded" : null;
  }

  #connectionsOfOtherProcess({ nodeId, incarnation }: Hello): IncomingConnection[] {
    const connections = CHANNELS.flatMap((channel) => this.connection(nodeId, channel) ?? []);
    return connections.filter((connection) => connection.incarnation !== incarnation);
  }

  #refuse(frames: FrameSocket, node: number | null, reason: RefusalReason): void {
    const address = addressOf(frames.remoteHost, frames.remotePort);
    this.refusals += 1;
    frames.write([encodeRefusal(reason)]);
    frames.end();
    if (this.#refusalLog.passes(`${node} ${frames.remoteHost} ${reason}`)) {
      const who = node === null ? "a node" : `node ${node}`;
      // One that joins may be a moment ahead of what this node has heard. It says itself when that lasts.
      const level = reason === "unknownNode" ? "info" : "warn";
      const why = reason === "superseded" ? "another process with this node id is still connected" : reason;
      this.#log(level, `refused ${who} at ${address} (${why})`, { reason, address });
    }
    this.#handlers.onRefused({ direction: "incoming", node, address, reason });
  }

  #admit(frames: FrameSocket, hello: Hello): IncomingConnection | null {
    const { nodeId: node, channel } = hello;
    this.#supersede(hello);
    // The owner has been told of connections that ended, and may have changed its mind about this peer.
    if (frames.isClosed || !this.#isPeer(node)) {
      frames.destroy(new TransportError("peerRemoved", "no longer a peer"));
      return null;
    }
    this.#strangers.delete(frames);
    this.#refusalLog.forget(`${node} `);
    frames.frameBytesMax = this.#context.limits.frameBytesMax;
    frames.write([encodeWelcome(this.#context.identity)]);
    const nodeId = this.#context.identity.nodeId;
    const connection = new IncomingConnection(nodeId, hello, frames, this.#handlers);
    this.#connections.set(keyOf(node, channel), connection);
    return connection;
  }

  /** Ends what the new connection takes the place of, before it becomes known itself. */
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
