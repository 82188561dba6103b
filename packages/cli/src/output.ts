import { writeSync } from "node:fs";
import { escapeLine, systemErrorCode } from "@chronik/common";

/** Prints whole lines in order. Control characters are escaped, including line feeds. */
export interface Output {
  line(text: string): void;
  /** Prints an object as one line of JSON. */
  json(value: object): void;
}

/** Prints a result as text, or as an object with `--json`. */
export function printOutcome(output: Output, { json }: { readonly json?: true }, text: string, value: object): void {
  if (json) output.json(value);
  else output.line(text);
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
    while (bytes.length > 0) bytes = bytes.subarray(this.#write(bytes));
  }

  #write(bytes: Uint8Array): number {
    try {
      return writeSync(this.#fd, bytes);
    } catch (error) {
      const code = systemErrorCode(error);
      if (code === "EPIPE") throw new OutputClosed("the output was closed", { cause: error });
      if (code !== "EAGAIN") throw error;
      // The pipe is full and was set to non-blocking mode elsewhere.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
      return 0;
    }
  }
}
