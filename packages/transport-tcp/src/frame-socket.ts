/**
 * Either end of a TCP connection that carries frames.
 *
 * Liveness: each side sends a ping if it has sent nothing for an interval, and closes the connection after several
 * intervals without receiving anything. Pings have no response: after a bulk transfer on a slow link it would arrive
 * too late, whereas any incoming bytes show that the peer is alive. Silence is counted in ticks rather than time, so a
 * process that was suspended for a minute does not blame the peer: it reads the pending bytes between two ticks.
 * A side that is about to time out announces that in its pings, so that a one-way cut is recognized at both ends.
 *
 * Invariants:
 * - `onClosed` is called exactly once, and no frame is delivered after it.
 * - No frame is delivered after one whose handler threw, so the delivered frames never have a gap.
 * - At most one write is in flight, so frames not yet handed to the socket can still be dropped.
 */
import type { Buffers } from "@chronik/wal";
import { reasonOf, TransportError } from "./errors.ts";
import { FRAME_TYPE, type Frame, OVERDUE_PING, PING } from "./frame.ts";
import { FrameReader, type OnFrame } from "./frame-reader.ts";
import { gather } from "./gather.ts";
import type { ByteStream, StreamHandlers } from "./ports.ts";
import type { SocketSet } from "./socket-set.ts";

/** Number of ticks without incoming bytes that a working connection does not reach. */
const OVERDUE_TICKS = 2;

export interface FrameSocketOptions {
  /** True for an accepted connection, false for a dialed one. */
  readonly isConnected: boolean;
  /** Tracks the stream until it is closed. */
  readonly sockets: SocketSet;
  readonly frameBytesMax: number;
  /** Whether to offer `transientData`. A stream that wraps only `data` would miss those bytes. Default false. */
  readonly takesTransientData?: boolean;
  /** Number of ticks without incoming bytes after which the connection is closed. */
  readonly silentTicksMax: number;
  /** Called for every frame except pings. */
  readonly onFrame: OnFrame;
  /** Called when the kernel has accepted a {@link FrameSocket.write} or a ping. Never called synchronously. */
  readonly onWritten?: () => void;
  readonly onClosed: (error: TransportError) => void;
  /**
   * Called, possibly synchronously, once the host name is resolved and dialing starts. The connection timeout starts
   * here, because DNS can be slow: a resolver waits 5 s before it tries the second name server. Not called for accepted
   * connections.
   */
  readonly onDialling?: () => void;
}

export class FrameSocket {
  readonly #stream: ByteStream;
  readonly #reader: FrameReader;
  readonly #silentTicksMax: number;
  readonly #onFrame: OnFrame;
  readonly #onWritten: () => void;
  readonly #onClosed: (error: TransportError) => void;
  #isConnected: boolean;
  #isClosed = false;
  #isWriting = false;
  /** Set when `onFrame` has thrown. The next tick or read closes the connection. */
  #handlerError: TransportError | null = null;
  #hasReceived = true;
  #hasSent = true;
  #silentTicks = 0;
  /** Ticks since the other side reported that it receives nothing; null if it has not, or has recovered. */
  #unheardTicks: number | null = null;
  /** Frames from {@link queue} that wait for the current write. */
  #waiting: readonly Frame[] = [];

  /** Takes ownership of the stream. */
  constructor(stream: ByteStream, options: FrameSocketOptions) {
    this.#stream = stream;
    this.#silentTicksMax = options.silentTicksMax;
    this.#onFrame = options.onFrame;
    this.#onWritten = options.onWritten ?? (() => {});
    this.#onClosed = options.onClosed;
    this.#isConnected = options.isConnected;
    this.#reader = new FrameReader({
      frameBytesMax: options.frameBytesMax,
      onFrame: (type, header, payload, release) => {
        if (type !== FRAME_TYPE.ping) this.#onFrame(type, header, payload, release);
        else this.#unheardTicks = payload.byteLength === 0 ? null : (this.#unheardTicks ?? 0);
      },
    });
    options.sockets.add(stream);
    stream.attach(this.#handlers(options));
    if (!options.isConnected && !this.isLookingUp) options.onDialling?.();
  }

  /** Whether the host name is still being resolved. */
  get isLookingUp(): boolean {
    return this.#stream.isLookingUp === true;
  }

  /** Sets the maximum size of incoming frames. It is raised after the handshake. */
  set frameBytesMax(value: number) {
    this.#reader.frameBytesMax = value;
  }

  /** See `FrameReader.buffers`. */
  set buffers(value: Buffers | undefined) {
    this.#reader.buffers = value;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get isWriting(): boolean {
    return this.#isWriting;
  }

  /** Whether there ever was a TCP connection. */
  get isConnected(): boolean {
    return this.#isConnected || this.#stream.isReached === true;
  }

  get remoteHost(): string {
    return this.#stream.remoteHost;
  }

  get remotePort(): number {
    return this.#stream.remotePort;
  }

  /** Writes the frames in one write. No other write may be in flight. */
  write(frames: readonly Frame[]): void {
    if (this.#isWriting) throw new Error("broken invariant: one write at a time");
    if (this.#isClosed || frames.length === 0) return;
    this.#isWriting = true;
    this.#hasSent = true;
    this.#stream.write(gather(frames), () => {
      this.#isWriting = false;
      for (const frame of frames) frame.onWritten?.();
      if (this.#isClosed) return;
      const waiting = this.#waiting;
      this.#waiting = [];
      if (waiting.length > 0) this.write(waiting);
      else this.#onWritten();
    });
  }

  /** Writes the frames now or after the in-flight write. For callers that do not wait for `onWritten`. */
  queue(frames: readonly Frame[]): void {
    if (this.#isWriting) this.#waiting = [...this.#waiting, ...frames];
    else this.write(frames);
  }

  /** Must be called once per ping interval after the handshake. */
  tick(): void {
    if (this.#isClosed) return;
    if (this.#handlerError !== null) return this.destroy(this.#handlerError);
    const wasOverdue = this.#isOverdue;
    if (this.#unheardTicks !== null) this.#unheardTicks += 1;
    this.#silentTicks = this.#hasReceived ? 0 : this.#silentTicks + 1;
    this.#hasReceived = false;
    if (this.#silentTicks >= this.#silentTicksMax) {
      this.destroy(new TransportError("silent", `nothing received for ${this.#silentTicks} ping intervals`));
      return;
    }
    if (this.#isOverdue !== wasOverdue) this.queue([this.#pingFrame]);
    else if (!this.#hasSent) this.ping();
    this.#hasSent = false;
  }

  /** Sends a ping, unless a write is already in flight. */
  ping(): void {
    if (!this.#isWriting) this.write([this.#pingFrame]);
  }

  /** Half-closes the connection: the other side reads the pending data and then EOF. */
  end(): void {
    if (!this.#isClosed) this.#stream.end();
  }

  /** Closes the connection immediately. Later calls and stream events are ignored. */
  destroy(error: TransportError): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#reader.stop();
    this.#stream.destroy();
    this.#onClosed(error);
  }

  get #isOverdue(): boolean {
    return this.#silentTicks >= OVERDUE_TICKS;
  }

  get #pingFrame(): Frame {
    return this.#isOverdue ? OVERDUE_PING : PING;
  }

  #handlers({ sockets, onDialling, takesTransientData }: FrameSocketOptions): StreamHandlers {
    return {
      lookedUp: () => {
        if (!this.#isClosed) onDialling?.();
      },
      connected: () => {
        this.#isConnected = true;
      },
      data: (bytes) => this.#read(bytes, false),
      ...(takesTransientData && { transientData: (bytes: Uint8Array) => this.#read(bytes, true) }),
      receiveBuffer: () => this.#reader.receiveBuffer,
      ended: () => this.destroy(this.#lost("closed by the other side")),
      failed: (error) => this.destroy(error instanceof TransportError ? error : this.#lost(reasonOf(error), error)),
      closed: () => {
        sockets.closed(this.#stream);
        this.destroy(this.#lost("closed"));
      },
    };
  }

  /**
   * When a link is cut, the other side's ping timeout may expire first, and its close may still arrive. That must not
   * look like the end of its process. If the report that it receives nothing arrives together with the close, this
   * process was suspended, and the link is not at fault.
   */
  #lost(reason: string, cause?: unknown): TransportError {
    const wasSilent = !this.#hasReceived && this.#isOverdue;
    const wasUnheard = this.#unheardTicks !== null && this.#unheardTicks > 0;
    return new TransportError(wasSilent || wasUnheard ? "silent" : "connectionLost", reason, { cause });
  }

  #read(chunk: Uint8Array, isTransient: boolean): void {
    if (this.#handlerError !== null) return this.destroy(this.#handlerError);
    this.#hasReceived = true;
    let violation: TransportError | null;
    try {
      violation = this.#reader.push(chunk, isTransient);
    } catch (error) {
      // The rest of the chunk is lost, so the next one may start in the middle of a frame. Closing the connection here
      // would call more handlers while the error is on its way to ending the process.
      this.#handlerError = new TransportError("connectionLost", "a handler of this node threw", { cause: error });
      throw error;
    }
    if (violation !== null) this.destroy(violation);
  }
}

/** `host:port`, with an IPv6 address in brackets. */
export function addressOf(host: string, port: number): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}
