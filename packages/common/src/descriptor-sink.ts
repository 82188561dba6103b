import { constants, openSync, writeSync } from "node:fs";
import { isatty } from "node:tty";
import type { LogSink } from "./log-sink.ts";
import { nodeClock } from "./node-clock.ts";
import { systemErrorCode } from "./server-error.ts";

/** Maximum buffered bytes. Beyond this, the oldest lines are dropped. */
const WAITING_BYTES_MAX = 1024 * 1024;
const RETRY_MS = 50;
const FLUSH_RETRY_MS = 5;

export interface DescriptorSinkOptions {
  /** Must be non-blocking, or a stalled reader stalls the node. */
  readonly fd: number;
  readonly write?: (fd: number, bytes: Uint8Array) => number;
}

/**
 * Writes log lines to a terminal, pipe or file without blocking, except in {@link flush}. Ctrl-S in a terminal or a
 * hung log shipper must not stall the node. If the reader disconnects, logging stops and the node keeps running.
 */
export class DescriptorSink implements LogSink {
  /** Called with the number of dropped lines once writes succeed again. */
  onLeftOut: (count: number) => void = () => {};
  readonly #fd: number;
  readonly #writeSome: (fd: number, bytes: Uint8Array) => number;
  #waiting: Uint8Array[] = [];
  #waitingBytes = 0;
  /** The first buffered line is partly written, so it must not be dropped. */
  #isPartWritten = false;
  #leftOut = 0;
  #isClosed = false;
  #timer: NodeJS.Timeout | undefined;

  constructor({ fd, write = writeSync }: DescriptorSinkOptions) {
    this.#fd = fd;
    this.#writeSome = write;
  }

  write(line: string): void {
    if (this.#isClosed) return;
    const bytes = Buffer.from(line);
    this.#waiting.push(bytes);
    this.#waitingBytes += bytes.length;
    if (this.#waiting.length === 1) this.#drain();
    this.#limit();
  }

  /** Blocks for up to `msMax` until everything is written. Used at exit, so that the final error is not lost. */
  flush(msMax: number): void {
    const deadlineMs = nodeClock.monotonicMs() + msMax;
    while (!this.#drain() && nodeClock.monotonicMs() < deadlineMs) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, FLUSH_RETRY_MS);
    }
  }

  /** Returns whether the buffer is now empty. */
  #drain(): boolean {
    while (this.#waiting.length > 0) {
      const first = this.#waiting[0]!;
      const written = this.#tryWrite(first);
      if (written === null) return this.#tryLater();
      this.#waitingBytes -= written;
      this.#isPartWritten = written < first.length;
      if (this.#isPartWritten) this.#waiting[0] = first.subarray(written);
      else this.#waiting.shift();
    }
    if (this.#leftOut > 0) {
      const count = this.#leftOut;
      this.#leftOut = 0;
      this.onLeftOut(count);
    }
    return this.#waiting.length === 0;
  }

  /** Returns the number of bytes consumed, or null if the write would block. */
  #tryWrite(bytes: Uint8Array): number | null {
    try {
      return this.#writeSome(this.#fd, bytes);
    } catch (error) {
      const code = systemErrorCode(error);
      if (code === "EAGAIN") return null;
      // These errors mean that the reader or terminal closed. Others, such as a full disk, may be transient.
      if (code === "EPIPE" || code === "EIO" || code === "EBADF") this.#isClosed = true;
      return bytes.length;
    }
  }

  #tryLater(): false {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#drain();
    }, RETRY_MS).unref();
    return false;
  }

  #limit(): void {
    while (this.#waitingBytes > WAITING_BYTES_MAX) {
      const [oldest] = this.#waiting.splice(this.#isPartWritten ? 1 : 0, 1);
      if (oldest === undefined) return;
      this.#waitingBytes -= oldest.length;
      this.#leftOut++;
    }
  }
}

/** Returns a descriptor for stdout or stderr that is non-blocking if it is a terminal, pipe or socket. */
export function nonBlocking(stream: { readonly fd: 1 | 2 }): number {
  const { fd } = stream;
  // Node.js already made pipes and sockets non-blocking. A terminal is shared with the shell, so it is reopened.
  if (!isatty(fd)) return fd;
  const path = process.platform === "linux" ? `/proc/self/fd/${fd}` : "/dev/tty";
  try {
    return openSync(path, constants.O_WRONLY | constants.O_NONBLOCK | constants.O_NOCTTY);
  } catch {
    return fd;
  }
}
