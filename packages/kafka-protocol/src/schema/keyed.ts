import { ProtocolError } from "../error.ts";
import { Codec } from "./codec.ts";
import type { Fields, Infer, InferInput } from "./field.ts";
import { prefixed, readPrefix } from "./versioned.ts";

/**
 * Codec for the key of an internal topic record: a 2-byte record type followed by the fields. Keys have only one
 * version, because a key with a different encoding would not replace its predecessor during compaction.
 */
export class KeyCodec<F extends Fields> {
  /** The record types that share these fields. Encoding uses the last one. */
  readonly kinds: readonly number[];
  readonly #codec: Codec<F>;

  constructor(options: { readonly name: string; readonly kinds: readonly [number, ...number[]]; readonly fields: F }) {
    this.kinds = options.kinds;
    this.#codec = new Codec({ name: options.name, versions: "0", flexible: "none", fields: options.fields });
  }

  /**
   * Encodes a key with the last of the record types.
   *
   * @throws ProtocolError if a value does not fit its field.
   */
  encode(value: InferInput<F>): Uint8Array {
    return prefixed(this.kinds.at(-1)!, this.#codec.encode(value, 0));
  }

  /** Whether the key is of one of these kinds. */
  accepts(bytes: Uint8Array): boolean {
    return bytes.length >= 2 && this.kinds.includes(readPrefix(bytes));
  }

  /**
   * Decodes a key.
   *
   * @throws ProtocolError if `bytes` is not exactly one key of these record types.
   */
  decode(bytes: Uint8Array): Infer<F> {
    const kind = readPrefix(bytes);
    if (!this.kinds.includes(kind)) {
      throw new ProtocolError("UNSUPPORTED_VERSION", `${this.#codec.name} has no kind ${kind}`);
    }
    return this.#codec.decode(bytes, 0, 2);
  }
}
