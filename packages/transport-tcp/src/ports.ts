/** The ports that this package depends on, and the handlers through which it reports events. */
import type { Message } from "@chronik/raft-core";
import type { ReplicationMessage } from "@chronik/wal";
import type { TransportError } from "./errors.ts";
import type { Channel } from "./handshake.ts";
import type { PeerAddress } from "./peer-address.ts";
import type { RefusalReason } from "./refusal.ts";

/** Timers and the event loop. Injected, so that a test can drive backoff, pings and timeouts manually. */
export interface Timers {
  /** Calls back once, asynchronously, after at least `delayMs`. Returns a function that cancels the timer. */
  set(callback: () => void, delayMs: number): () => void;
  /**
   * Calls back once at the end of this event loop turn (`setImmediate`). Used to batch a turn's messages into one
   * write.
   */
  defer(callback: () => void): void;
}

/**
 * The TCP port. The `socketsCompliance` suite of `@chronik/transport-tcp/testing` defines its contract.
 *
 * No method calls a handler synchronously.
 */
export interface Sockets {
  /** Opens a connection with `TCP_NODELAY`. Data written before `connected` is sent after it. */
  connect(address: PeerAddress): ByteStream;
  /** Starts accepting connections immediately, even before `listening` is called. Port 0 picks a free port. */
  listen(address: PeerAddress, handlers: ListenerHandlers): Listener;
}

/** The events of a {@link Listener}. */
export interface ListenerHandlers {
  /** Called once, with the bound port. */
  listening(port: number): void;
  /** A connection came in. Its {@link ByteStream.attach} must be called before this returns. */
  accepted(stream: ByteStream): void;
  /**
   * Before `listening`: binding failed, and the listener is closed. After it: one connection could not be accepted, and
   * the listener continues.
   */
  failed(error: Error): void;
}

/** A port that accepts connections. */
export interface Listener {
  /** Stops accepting. `closed` is called once, when the port is free and all accepted streams are closed. */
  close(closed: () => void): void;
}

/** One end of a connection: bytes both ways, in order. */
export interface ByteStream {
  /** The remote address, or `?` and 0 if it is unknown, as before `connected`. */
  readonly remoteHost: string;
  readonly remotePort: number;
  /** Whether the dialed host name is being resolved; `lookedUp` follows. If absent, resolution takes no extra time. */
  readonly isLookingUp?: boolean;
  /**
   * Whether the remote host has accepted the connection, even if a TLS handshake still precedes `connected`. If absent,
   * `connected` signals this.
   */
  readonly isReached?: boolean;
  /** Registers the handlers. Must be called once, in the event loop turn in which the stream was created. */
  attach(handlers: StreamHandlers): void;
  /**
   * Writes one or more buffers in order, with one system call if possible. They must not change until `written`, which
   * is called once the kernel has accepted all of them, and never if the stream fails or is destroyed first. Does
   * nothing after {@link end} or {@link destroy}.
   */
  write(buffers: readonly Uint8Array[], written: () => void): void;
  /** Half-closes the stream. The other side reads the pending data and then gets `ended`. It can still send. */
  end(): void;
  /** Closes both directions immediately and drops unsent data. Only the `closed` handler is called afterwards. */
  destroy(): void;
  /** Suspends `data` and `ended`. The other side blocks once the kernel's buffers are full. */
  pause(): void;
  /** Ends a {@link pause}. */
  resume(): void;
}

/** The events of a {@link ByteStream}. */
export interface StreamHandlers {
  /** Name resolution has finished. If it was unsuccessful, `failed` follows. */
  lookedUp?(): void;
  /** The connection is established. Called only for dialed streams. */
  connected(): void;
  /** Delivers at least one byte, in any pieces. The receiver owns the bytes; the stream never overwrites them. */
  data(bytes: Uint8Array): void;
  /**
   * Like {@link data}, for bytes that are overwritten after the call, unless the receiver borrows them from the pool. A
   * stream may use it to avoid a copy. Present only with `TcpPeerNetworkOptions.buffers`.
   */
  transientData?(bytes: Uint8Array): void;
  /**
   * Returns the destination of the next bytes, if known. A stream may read into its start and pass a view of it to
   * `data`.
   */
  receiveBuffer?(): Uint8Array | null;
  /** The other side has finished sending. The stream closes once this side has ended too. */
  ended(): void;
  /** The connection failed or broke; `code` gives the reason (`ECONNREFUSED`, `ECONNRESET`, …). `closed` follows. */
  failed(error: Error): void;
  /** Always called exactly once, as the last event. The stream's resources have been released. */
  closed(): void;
}

/** One line for the node's log. Written on changes of state, not per message or per retry. */
export interface LogRecord {
  readonly level: "info" | "warn" | "error";
  readonly message: string;
  readonly attributes: Readonly<Record<string, string | number>>;
}

/** Receives the network's log lines. If it throws, the error is thrown again at the end of the event loop turn. */
export type Logger = (record: LogRecord) => void;

/**
 * A peer connection came up or went down. Messages to a peer use `outgoing` connections, and messages from it use
 * `incoming` ones. The two are independent.
 */
export interface ConnectionEvent {
  readonly node: number;
  readonly channel: Channel;
  readonly direction: "outgoing" | "incoming";
  readonly state: "up" | "down";
  /** The peer's incarnation. A new value means that the peer has restarted. */
  readonly incarnation: number;
  /** The peer's feature level, or 0 if unspecified. Set when an incoming connection comes up. */
  readonly featureLevel?: number;
  /** The id of the peer's storage, or empty if unspecified. Set when an incoming connection comes up. */
  readonly directoryId?: string;
  /**
   * How many times the peer has opened its storage, or 0 if unspecified. See {@link TcpPeerNetwork.setDirectoryStarts}.
   */
  readonly directoryStarts?: number;
  /** Why the connection went down. Null if it came up. */
  readonly error: TransportError | null;
}

/** A rejected handshake. With `outgoing`, a peer rejected this node; with `incoming`, this node rejected a client. */
export interface RefusalEvent {
  readonly direction: "outgoing" | "incoming";
  /** The peer's id. For an incoming connection it is the claimed id, or null if the handshake could not be decoded. */
  readonly node: number | null;
  /** `host:port` of the other side. */
  readonly address: string;
  readonly reason: RefusalReason;
}

/**
 * The application's event handlers. They are called from socket events, never from inside a `send`; `setPeers` may call
 * `onConnection` synchronously. The network does not wait for an `async` handler before it delivers the next message.
 *
 * Errors thrown by a handler are not caught. If the process survives one, the connection that was being read is closed
 * within one ping interval and delivers no later message, so that its messages have no gap.
 */
export interface PeerNetworkHandlers {
  /**
   * Called when a Raft message arrives. `message.from` is the peer of the handshake, and `message.to` is this node. The
   * message owns its bytes.
   *
   * `clusterInstanceId` is the value of the peer's {@link TcpPeerNetwork.setClusterInstanceId} at send time, or 0.
   */
  onRaftMessage(message: Message, clusterInstanceId: number): void;
  /**
   * Called when a replication message arrives. The receiver owns the payload of `batches`; it is never overwritten. It
   * is a view that may retain up to 64 KiB of adjacent bytes, so copy a small payload that is kept for long.
   *
   * @param release Present if the payload is from `TcpPeerNetworkOptions.buffers`. Lets the pool overwrite it. A
   * payload that is not released stays valid.
   */
  onReplicationMessage(node: number, message: ReplicationMessage, release?: () => void): void;
  /** `replication.send` to this node returned false earlier, and can be called again now. */
  onReplicationWritable(node: number): void;
  /** Called when a connection comes up or goes down. */
  onConnection(event: ConnectionEvent): void;
  /** Called when either side rejects a handshake. */
  onRefused?(event: RefusalEvent): void;
  /**
   * Handles a peer request (see `TcpPeerNetwork.ask`). The sender knows the cluster id but need not be a peer. Call
   * `respond` at most once, within `handshakeTimeoutMs` or, if more requests follow, within the sender's timeout. The
   * handler owns the bytes. Without this handler, requests get no response. If a response exceeds 1 MiB with its
   * framing, `respond` throws `frameTooLarge` and can be called again.
   */
  onPeerRequest?(request: Uint8Array, respond: (bytes: Uint8Array) => void): void;
}
