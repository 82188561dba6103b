import { FrameReader } from "@chronik/common/wire";
import type { ClientConnection, SaslProvider } from "../ports.ts";

/** A client connection that records what is written to it. */
export class RecordingConnection implements ClientConnection {
  readonly listener = "PLAINTEXT";
  readonly clientHost = "/127.0.0.1";
  readonly writes: Uint8Array[] = [];
  paused = false;
  closeReason: string | null = null;
  /** The return value of `write`. */
  isWritable = true;
  readonly sasl?: SaslProvider;

  constructor(options: { readonly sasl?: SaslProvider } = {}) {
    if (options.sasl !== undefined) this.sasl = options.sasl;
  }

  write(chunks: readonly Uint8Array[]): boolean {
    this.writes.push(Uint8Array.from(chunks.flatMap((chunk) => [...chunk])));
    return this.isWritable;
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    this.paused = false;
  }

  close(reason: string): void {
    this.closeReason = reason;
  }

  /** The frames written so far, without their lengths. */
  frames(): Uint8Array[] {
    return new FrameReader().push(new Uint8Array(Buffer.concat(this.writes)));
  }
}

/** A logger that records its lines for assertions. */
export class RecordingLogger {
  readonly lines: { level: string; message: string; fields: unknown }[] = [];
  readonly debug = this.#at("debug");
  readonly info = this.#at("info");
  readonly warn = this.#at("warn");
  readonly error = this.#at("error");

  #at(level: string): (message: string, fields?: unknown) => void {
    return (message, fields) => {
      this.lines.push({ level, message, fields });
    };
  }
}
