/**
 * The connection on which this node sends to one peer on one channel. This node dials it, and redials whenever it is
 * lost, until it is stopped.
 *
 * ```
 * idle ──start──► dialling ──welcome──► up
 *                  ▲    │                │
 *   backoff ends   │    │ failure        │ lost
 *   or peer dials  │    ▼                │
 *                  └─ waiting ◄──────────┘         any of them ──stop──► stopped
 * ```
 *
 * Invariants:
 * - Frames leave in the order in which they were queued; a frame is handed to a socket at most once.
 * - Frames handed to a socket that breaks are lost. Queued frames stay for the next connection, unless the queue's
 *   owner drops them.
 * - There is one write per event loop turn. Frames queued during a turn are written at its end, and frames queued while
 *   a write is in flight go with the next one.
 */
import { Backoff } from "./backoff.ts";
import { isAuthenticationFailure, TransportError } from "./errors.ts";
import { FRAME_TYPE } from "./frame.ts";
import { addressOf, FrameSocket } from "./frame-socket.ts";
import { type Channel, decodeRefusal, decodeWelcome, encodeHello, HANDSHAKE_BYTES_MAX } from "./handshake.ts";
import { OnceGate } from "./once-gate.ts";
import type { Context } from "./options.ts";
import type { PeerAddress } from "./peer-address.ts";
import { REFUSAL_TEXTS } from "./refusal.ts";
import { SendQueue } from "./send-queue.ts";

/** Outages shorter than this are normal for a restarting or joining peer, and are logged at level `info`. */
const LASTING_MS = 5000;

/**
 * The state of the connection to a peer: `idle` before the network is started, `waiting` until the next attempt,
 * `dialling` during an attempt, `up`, or `stopped` permanently.
 */
export type OutgoingState = "idle" | "waiting" | "dialling" | "up" | "stopped";

export interface OutgoingHandlers {
  onUp(incarnation: number): void;
  /** Only after `onUp`. */
  onDown(incarnation: number, error: TransportError): void;
  /** Called when the kernel has accepted the in-flight write. */
  onWritten(): void;
  /** The peer rejected the handshake. */
  onRefused(error: TransportError): void;
}

export class OutgoingConnection {
  readonly queue = new SendQueue();
  readonly node: number;
  readonly channel: Channel;
  readonly address: PeerAddress;
  messagesSent = 0;
  bytesSent = 0;
  connections = 0;
  readonly #context: Context;
  readonly #handlers: OutgoingHandlers;
  readonly #backoff: Backoff;
  #state: OutgoingState = "idle";
  #socket: FrameSocket | null = null;
  #incarnation = 0;
  #inflightByteCount = 0;
  #flushIsDue = false;
  #isFinishing = false;
  #error: TransportError | null = null;
  #cancelTimer: () => void = () => {};
  /** Set while the connection has been down for less than `LASTING_MS`. */
  #cancelOutageTimer: (() => void) | null = null;
  #isLasting = false;
  /** Failures logged since the connection was last up, so that identical retries are not logged again. */
  readonly #logged = new OnceGate();

  constructor(
    context: Context,
    options: { node: number; channel: Channel; address: PeerAddress; handlers: OutgoingHandlers },
  ) {
    this.#context = context;
    this.node = options.node;
    this.channel = options.channel;
    this.address = options.address;
    this.#handlers = options.handlers;
    const { redialMsMin, redialMsMax } = context.limits;
    this.#backoff = new Backoff({ delayMsMin: redialMsMin, delayMsMax: redialMsMax, random: context.random });
  }

  get state(): OutgoingState {
    return this.#state;
  }

  /** The error that ended the last attempt or connection. Null while up. */
  get error(): TransportError | null {
    return this.#error;
  }

  /** Whether the last attempt found no listener at the peer's address. */
  get isPortClosed(): boolean {
    return this.#error !== null && systemCodeOf(this.#error) === "ECONNREFUSED";
  }

  /** Bytes that are queued, or handed to the socket but not yet accepted by the kernel. */
  get pendingByteCount(): number {
    return this.queue.byteCount + this.#inflightByteCount;
  }

  start(): void {
    if (this.#state === "idle") this.#dial();
  }

  /**
   * Called when the peer has connected to this node, so it can be dialed without waiting for the backoff. If its
   * incarnation differs, the existing connection is dead: a host that loses power does not close its connections.
   */
  onPeerConnected(incarnation: number): void {
    if (this.#state === "up" && incarnation !== this.#incarnation) {
      this.#socket?.destroy(new TransportError("superseded", "the peer has been restarted"));
    }
    if (this.#state !== "waiting") return;
    this.#cancelTimer();
    this.#dial();
  }

  /** Must be called after queueing frames. */
  flushSoon(): void {
    if (this.#state !== "up" || this.#flushIsDue) return;
    this.#flushIsDue = true;
    this.#context.timers.defer(() => {
      this.#flushIsDue = false;
      this.#flush();
    });
  }

  /** Logs that an oversized message was dropped. */
  reportTooLarge(what: string): void {
    if (!this.#logged.passes("frameTooLarge")) return;
    const { frameBytesMax } = this.#context.limits;
    this.#log("error", `dropped a message to node ${this.node}: ${what}; the limit is ${frameBytesMax}`);
  }

  tick(): void {
    if (this.#state === "up") this.#socket?.tick();
  }

  /** Writes the queued frames, then closes the connection permanently. Stops immediately if it is not up. */
  finish(error: TransportError): void {
    if (this.#state !== "up") {
      this.stop(error);
      return;
    }
    this.#isFinishing = true;
    this.#flush();
  }

  stop(error: TransportError): void {
    if (this.#state === "stopped") return;
    this.#cancelTimer();
    this.#cancelOutageTimer?.();
    this.#isFinishing = true;
    this.#socket?.destroy(error);
    this.#state = "stopped";
    this.#error = error;
    this.queue.clear();
  }

  #dial(): void {
    const { limits, identity, timers, tcp, sockets, silentTicksMax } = this.#context;
    const { featureLevel, directoryId, directoryStarts } = this.#context;
    this.#state = "dialling";
    if (!this.#isLasting) this.#cancelOutageTimer ??= timers.set(() => this.#logOutage(), LASTING_MS);
    const frames = new FrameSocket(tcp.connect(this.address), {
      isConnected: false,
      sockets,
      // Only the handshake response and pings come back on this connection.
      frameBytesMax: HANDSHAKE_BYTES_MAX,
      silentTicksMax,
      onFrame: (type, header) => this.#onHandshakeResponse(frames, type, header),
      onWritten: () => this.#written(),
      onDialling: () => {
        this.#cancelTimer = timers.set(() => {
          const what = frames.isConnected ? "no response to the handshake" : "no connection";
          frames.destroy(new TransportError("handshakeTimeout", `${what} within ${limits.handshakeTimeoutMs} ms`));
        }, limits.handshakeTimeoutMs);
      },
      onClosed: (error) => this.#closed(error, frames.isConnected),
    });
    this.#socket = frames;
    const storage = { directoryId, directoryStarts };
    const hello = { ...identity, channel: this.channel, acceptorNodeId: this.node, featureLevel, ...storage };
    frames.write([encodeHello(hello)]);
  }

  #onHandshakeResponse(frames: FrameSocket, type: number, header: Uint8Array): void {
    try {
      if (this.#state !== "dialling") throw new TransportError("protocolViolation", `frame of type ${type}`);
      if (type === FRAME_TYPE.refusal) {
        const refusal = decodeRefusal(header);
        throw new TransportError("refused", REFUSAL_TEXTS[refusal], { refusal });
      }
      if (type !== FRAME_TYPE.welcome) throw new TransportError("protocolViolation", `frame of type ${type}`);
      this.#incarnation = this.#peerOf(header);
    } catch (error) {
      frames.destroy(error as TransportError);
      return;
    }
    this.#cancelTimer();
    this.#cancelOutageTimer?.();
    this.#cancelOutageTimer = null;
    this.#isLasting = false;
    this.#backoff.reset();
    this.#state = "up";
    this.#error = null;
    this.#logged.forget("");
    this.connections += 1;
    this.#log("info", `connected to node ${this.node} at ${this.#where()}`);
    this.#handlers.onUp(this.#incarnation);
    this.flushSoon();
  }

  /** Checks that the welcome is from the expected peer, and returns its incarnation. */
  #peerOf(header: Uint8Array): number {
    const peer = decodeWelcome(header);
    if (peer.nodeId !== this.node || peer.clusterId !== this.#context.identity.clusterId) {
      throw new TransportError(
        "protocolViolation",
        `it identifies as node ${peer.nodeId} of cluster ${peer.clusterId}`,
      );
    }
    return peer.incarnation;
  }

  #flush(): void {
    const socket = this.#socket;
    if (this.#state !== "up" || socket === null || socket.isWriting) return;
    if (this.queue.frameCount === 0) {
      if (this.#isFinishing) socket.end();
      return;
    }
    const countBefore = this.queue.frameCount;
    const bytesBefore = this.queue.byteCount;
    const frames = this.queue.take(this.#context.limits.writeBytesMax);
    this.#inflightByteCount = bytesBefore - this.queue.byteCount;
    this.messagesSent += countBefore - this.queue.frameCount;
    this.bytesSent += this.#inflightByteCount;
    socket.write(frames);
  }

  #written(): void {
    this.#inflightByteCount = 0;
    this.#flush();
    this.#handlers.onWritten();
  }

  #closed(error: TransportError, wasConnected: boolean): void {
    const wasUp = this.#state === "up";
    this.#cancelTimer();
    this.#socket = null;
    this.#inflightByteCount = 0;
    this.#error = this.#describe(error, { wasUp, wasConnected });
    if (this.#isFinishing) {
      this.#state = "stopped";
    } else {
      this.#state = "waiting";
      // The peer is about to close the half-open connections of this node's previous process: do not back off.
      if (error.refusal === "superseded" && !this.#isLasting) this.#backoff.reset();
      this.#cancelTimer = this.#context.timers.set(() => this.#dial(), this.#backoff.next());
      this.#logFailure(this.#error);
    }
    if (wasUp) this.#handlers.onDown(this.#incarnation, this.#error);
    if (error.code === "refused") this.#handlers.onRefused(this.#error);
  }

  #describe(error: TransportError, { wasUp, wasConnected }: { wasUp: boolean; wasConnected: boolean }): TransportError {
    const peer = `node ${this.node} at ${this.#where()}`;
    const { refusal } = error;
    if (refusal !== undefined) {
      return new TransportError("refused", `${peer} rejected the connection: ${error.message}`, {
        cause: error,
        refusal,
      });
    }
    if (wasUp)
      return new TransportError(error.code, `lost the connection to ${peer} (${error.message})`, { cause: error });
    const code = !wasConnected && error.code === "connectionLost" ? "connectFailed" : error.code;
    return new TransportError(code, `cannot reach ${peer} (${error.message})`, { cause: error });
  }

  /** Logs that the connection has been down for `LASTING_MS`. */
  #logOutage(): void {
    this.#cancelOutageTimer = null;
    this.#isLasting = true;
    if (this.#socket?.isLookingUp) {
      const peer = `node ${this.node} at ${this.#where()}`;
      this.#error = new TransportError("connectFailed", `cannot reach ${peer} (its host name is not resolved yet)`);
    }
    // An authentication failure was already logged at its final level.
    if (this.#error !== null && !isAuthenticationFailure(this.#error))
      this.#log(levelOf(this.#error, true), this.#error.message);
  }

  #logFailure(error: TransportError): void {
    const { code, refusal } = error;
    // Both channels use the same credentials, so log the failure only once.
    if (isAuthenticationFailure(error) && this.channel !== "raft") return;
    if (!this.#logged.passes(`${code} ${refusal ?? systemCodeOf(error)}`)) return;
    this.#log(levelOf(error, this.#isLasting), error.message);
  }

  #log(level: "info" | "warn" | "error", message: string): void {
    const { node, channel } = this;
    this.#context.log({ level, message, attributes: { node, channel, address: this.#where() } });
  }

  #where(): string {
    return addressOf(this.address.host, this.address.port);
  }
}

/** Returns the operating system's code for a failed attempt or connection, if there is one. */
function systemCodeOf({ cause }: TransportError): string | undefined {
  return ((cause as Error | undefined)?.cause as NodeJS.ErrnoException | undefined)?.code;
}

/** A peer that has exited, has not started or does not know this node yet is normal, unless that persists. */
function levelOf({ code, refusal }: TransportError, isLasting: boolean): "info" | "warn" | "error" {
  // After a crash, a peer rejects the restarted node until it has closed the half-open connections of the old process.
  const isTransientRefusal = refusal === "unknownNode" || refusal === "superseded";
  const isOrdinary = isTransientRefusal || ["connectionLost", "connectFailed", "superseded"].includes(code);
  if (isOrdinary && !isLasting) return "info";
  return code === "refused" || code === "untrusted" ? "error" : "warn";
}
