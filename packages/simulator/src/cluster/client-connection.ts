import type { ClientConnection, ClientSession } from "@chronik/broker";
import type { ByteStream } from "@chronik/transport-tcp";
import type { SimProcess } from "../machine/sim-process.ts";
import { LISTENER } from "./addresses.ts";

/** As in the server: how long a client may take to read its last responses once its connection is being closed. */
const CLOSE_LINGER_MS_MAX = 1000;

/**
 * The broker's side of a client connection, equivalent to the server's socket adapter. One difference: an exception
 * from the session fails the run as a bug, whereas the server closes the connection and continues.
 */
export class SimClientConnection implements ClientConnection {
  readonly zeroCopy = true;
  readonly listener = LISTENER;
  readonly clientHost: string;
  readonly #stream: ByteStream;
  readonly #process: SimProcess;
  readonly #bufferBytesMax: number;
  #waitingBytes = 0;
  #needsDrain = false;
  #closing = false;
  #isHalfClosed = false;
  #drained: () => void = () => {};

  constructor(stream: ByteStream, options: { readonly process: SimProcess; readonly bufferBytesMax: number }) {
    this.#stream = stream;
    this.#process = options.process;
    this.#bufferBytesMax = options.bufferBytesMax;
    this.clientHost = `/${stream.remoteHost}`;
  }

  /** Starts delivering events to the session. `onClosed` is called once, after the session is closed. */
  attach(session: ClientSession, onClosed: () => void): void {
    this.#drained = () => session.drained();
    this.#stream.attach({
      connected: () => {},
      data: (bytes) => {
        if (!this.#closing) session.data(bytes);
      },
      // A client that half-closes the connection does not wait for outstanding responses.
      ended: () => this.#stream.end(),
      failed: () => {},
      closed: () => {
        this.#closing = true;
        session.closed();
        onClosed();
      },
    });
  }

  write(chunks: readonly Uint8Array[], onWritten?: () => void): boolean {
    if (this.#closing || this.#isHalfClosed || chunks.length === 0) return true;
    let sizeBytes = 0;
    for (const chunk of chunks) sizeBytes += chunk.length;
    this.#waitingBytes += sizeBytes;
    this.#stream.write(chunks, () => {
      onWritten?.();
      this.#written(sizeBytes);
    });
    if (this.#waitingBytes >= this.#bufferBytesMax) this.#needsDrain = true;
    return !this.#needsDrain;
  }

  pause(): void {
    if (!this.#closing) this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }

  close(): void {
    if (this.#closing) return;
    this.#closing = true;
    this.#stream.end();
    this.#stream.resume();
    this.#process.timers.set(CLOSE_LINGER_MS_MAX, () => this.#stream.destroy());
  }

  halfClose(): void {
    this.#isHalfClosed = true;
    this.#stream.end();
  }

  /** Closes the connection immediately, without flushing. */
  destroy(): void {
    this.#closing = true;
    this.#stream.destroy();
  }

  #written(sizeBytes: number): void {
    this.#waitingBytes -= sizeBytes;
    if (!this.#needsDrain || this.#waitingBytes > 0) return;
    this.#needsDrain = false;
    if (!this.#closing) this.#drained();
  }
}
