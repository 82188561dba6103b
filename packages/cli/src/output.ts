import { writeSync } from "node:fs";
import { escapeLine, systemErrorCode } from "@chronik/common";

/** Prints whole lines in order. Control characters are escaped, including line feeds. */
export interface Output {
  line(text: string): void;
  /** Prints an object as one line of JSON. */
  json(value: object): void;
  /** Writes what is buffered, for example before a prompt. */
  flush?(): void;
}

/** The `--json` flag. */
export interface JsonFlag {
  readonly json?: true;
}

/** Prints a result as one or more lines of text, or as an object with `--json`. */
export function printOutcome(output: Output, { json }: JsonFlag, text: string | string[], value: object): void {
  if (json) output.json(value);
  else for (const line of [text].flat()) output.line(line);
}

const BUFFER_BYTES_MAX = 64 * 1024;
const RETRY_MS = 5;

/** The reader closed the output, so the command can stop. */
export class OutputClosed extends Error {
  override readonly name = "OutputClosed";
}

/**
 * Writes synchronously to a file descriptor. Dumps run without yielding, so asynchronous output would pile up in memory
 * behind a slow reader.
 */
export class DescriptorOutput implements Output {
  readonly #fd: number;
  #buffered = "";

  constructor(fd: number) {
    this.#fd = fd;
  }

  line(text: string): void {
    this.#buffered += `${escapeLine(text)}\n`;
    if (this.#buffered.length >= BUFFER_BYTES_MAX) this.flush();
  }

  json(value: object): void {
    this.line(JSON.stringify(value));
  }

  /** @throws OutputClosed if the reader has closed the pipe. */
  flush(): void {
    let bytes = Buffer.from(this.#buffered);
    this.#buffered = "";
    while (bytes.length > 0) {
      const written = tryWrite(this.#fd, bytes);
      // The pipe is full and was set to non-blocking mode elsewhere.
      if (written === 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
      bytes = bytes.subarray(written);
    }
  }
}

export type Write = (fd: number, bytes: Uint8Array) => number;

/**
 * Returns the number of bytes written, which is 0 if a non-blocking pipe is full.
 *
 * @throws OutputClosed if the reader has closed the pipe.
 */
export function tryWrite(fd: number, bytes: Uint8Array, write: Write = writeSync): number {
  try {
    return write(fd, bytes);
  } catch (error) {
    const code = systemErrorCode(error);
    if (code === "EPIPE") throw new OutputClosed("the output was closed", { cause: error });
    if (code !== "EAGAIN") throw error;
    return 0;
  }
}
