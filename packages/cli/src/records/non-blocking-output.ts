import { writeSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { systemErrorCode } from "@chronik/common";
import { OutputClosed } from "../output.ts";

const RETRY_MS_MAX = 32;

export interface NonBlockingOutputOptions {
  /** Must be non-blocking: the reader may stall for hours while the consumer still has to send heartbeats. */
  readonly fd: number;
  readonly write?: (fd: number, bytes: Uint8Array) => number;
}

/** Writes to a terminal, pipe or file, waiting for a slow reader without blocking the event loop. */
export class NonBlockingOutput {
  readonly #fd: number;
  readonly #writeSome: (fd: number, bytes: Uint8Array) => number;

  constructor({ fd, write = writeSync }: NonBlockingOutputOptions) {
    this.#fd = fd;
    this.#writeSome = write;
  }

  /**
   * Resolves when all bytes are written.
   *
   * @throws OutputClosed if the reader has closed the pipe.
   */
  async write(bytes: Uint8Array): Promise<void> {
    let rest = bytes;
    for (let pauseMs = 1; rest.length > 0; ) {
      const written = this.#try(rest);
      if (written > 0) pauseMs = 1;
      else await sleep(pauseMs);
      pauseMs = Math.min(pauseMs * 2, RETRY_MS_MAX);
      rest = rest.subarray(written);
    }
  }

  #try(bytes: Uint8Array): number {
    try {
      return this.#writeSome(this.#fd, bytes);
    } catch (error) {
      const code = systemErrorCode(error);
      if (code === "EPIPE") throw new OutputClosed("the output was closed", { cause: error });
      if (code !== "EAGAIN") throw error;
      return 0;
    }
  }
}
