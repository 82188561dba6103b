import { createHash, type Hash } from "node:crypto";
import type { SQLOutputValue } from "node:sqlite";

const BUFFER_BYTES = 64 * 1024;
const HEADER_BYTES = 9;
const TAGS = { null: 0, integer: 1, real: 2, text: 3, blob: 4 };

/**
 * Hashes values with their types. They are encoded here and not by SQL, because SQLite's text for a floating-point
 * number depends on its version.
 */
export class RowHasher {
  /** Size of the values since the last {@link take}. */
  bytes = 0;
  readonly #buffer = Buffer.allocUnsafeSlow(BUFFER_BYTES);
  readonly #view = new DataView(this.#buffer.buffer);
  #filled = 0;
  #hash: Hash = createHash("sha256");

  add(value: SQLOutputValue): void {
    if (typeof value === "bigint") this.#view.setBigInt64(this.#addHeader(TAGS.integer), value);
    else if (typeof value === "number") this.#view.setFloat64(this.#addHeader(TAGS.real), value);
    else if (value === null) this.#view.setFloat64(this.#addHeader(TAGS.null), 0);
    else {
      this.#view.setFloat64(this.#addHeader(typeof value === "string" ? TAGS.text : TAGS.blob), value.length);
      this.#addContent(value);
    }
  }

  /** Returns the hash of the values since the last call. */
  take(): string {
    this.#flush();
    const digest = this.#hash.digest("base64");
    this.#hash = createHash("sha256");
    this.bytes = 0;
    return digest;
  }

  /** Adds a tag, and returns the position of the eight bytes after it. */
  #addHeader(tag: number): number {
    if (this.#filled + HEADER_BYTES > BUFFER_BYTES) this.#flush();
    const position = this.#filled;
    this.#buffer[position] = tag;
    this.#filled += HEADER_BYTES;
    this.bytes += HEADER_BYTES;
    return position + 1;
  }

  #addContent(value: string | Uint8Array): void {
    this.bytes += value.length;
    // In UTF-8, a code unit takes at most three bytes.
    if (this.#filled + 3 * value.length > BUFFER_BYTES) {
      this.#flush();
      this.#hash.update(value);
    } else if (typeof value === "string") this.#filled += this.#buffer.write(value, this.#filled);
    else {
      this.#buffer.set(value, this.#filled);
      this.#filled += value.length;
    }
  }

  #flush(): void {
    this.#hash.update(this.#buffer.subarray(0, this.#filled));
    this.#filled = 0;
  }
}
