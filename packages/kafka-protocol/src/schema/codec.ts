import { ProtocolError } from "../error.ts";
import { Reader } from "../wire/reader.ts";
import { sharedWriter, type Writer } from "../wire/writer.ts";
import { checkFields } from "./check.ts";
import { compileDecoder, type Decoder } from "./compile-decoder.ts";
import { compileEncoder, type Encoder } from "./compile-encoder.ts";
import type { Fields, Infer, InferInput } from "./field.ts";
import { includes, parseVersions, type VersionRange, type Versions } from "./versions.ts";

/** The declaration of a message: its name, versions and fields. */
export interface CodecOptions<F extends Fields> {
  /** For error messages. */
  readonly name: string;
  readonly versions: Versions;
  /** The versions with compact types and tagged fields (KIP-482). */
  readonly flexible: Versions;
  readonly fields: F;
}

/** Encodes and decodes all versions of one message. Each version is compiled when it is first used. */
export class Codec<F extends Fields> {
  readonly name: string;
  readonly versions: VersionRange;
  readonly flexible: VersionRange;
  readonly fields: F;
  readonly #decoders: Decoder[] = [];
  readonly #encoders: Encoder[] = [];

  constructor(options: CodecOptions<F>) {
    this.name = options.name;
    this.versions = parseVersions(options.versions);
    this.flexible = parseVersions(options.flexible);
    this.fields = options.fields;
    checkFields(options.name, options.fields);
  }

  /**
   * Decodes the message that spans from `offset` to the end of `bytes`. Bytes fields are views of `bytes` and stay
   * valid as long as it is not modified.
   *
   * @throws ProtocolError if the input is not exactly one message of this version.
   */
  decode(bytes: Uint8Array, version: number, offset = 0): Infer<F> {
    return this.#decode(new Reader(bytes, offset), version, (reader) => reader.close());
  }

  /**
   * Like {@link decode}, but ignores trailing bytes.
   *
   * @param elementsMax Maximum total number of array elements. Default: 5,000,000.
   * @throws ProtocolError if no message of this version starts at `offset`.
   */
  decodeLeading(bytes: Uint8Array, version: number, offset = 0, elementsMax?: number): Infer<F> {
    return this.#decode(new Reader(bytes, offset, elementsMax), version, () => {});
  }

  /**
   * Encodes the message into one new buffer.
   *
   * @throws ProtocolError if this version cannot represent the value.
   */
  encode(value: InferInput<F>, version: number): Uint8Array {
    try {
      this.write(sharedWriter, value, version);
      return sharedWriter.takeCopy();
    } finally {
      sharedWriter.discard();
    }
  }

  /** Reads one message and advances the reader past it. */
  read(reader: Reader, version: number): Infer<F> {
    const decoder = this.#decoders[version] ?? this.#compileDecoder(version);
    return decoder(reader) as Infer<F>;
  }

  /** Appends the message. If this throws, the writer may hold a partial message and must be discarded. */
  write(writer: Writer, value: InferInput<F>, version: number): void {
    const encoder = this.#encoders[version] ?? this.#compileEncoder(version);
    try {
      encoder(writer, value as never);
    } catch (error) {
      throw this.#inContext(error, version);
    }
  }

  #decode(reader: Reader, version: number, end: (reader: Reader) => void): Infer<F> {
    try {
      const value = this.read(reader, version);
      end(reader);
      return value;
    } catch (error) {
      throw this.#inContext(error, version);
    }
  }

  #compileDecoder(version: number): Decoder {
    this.#requireVersion(version);
    const decoder = compileDecoder(this.fields, { version, flexible: includes(this.flexible, version) });
    this.#decoders[version] = decoder;
    return decoder;
  }

  #compileEncoder(version: number): Encoder {
    this.#requireVersion(version);
    const encoder = compileEncoder(this.fields, { version, flexible: includes(this.flexible, version) });
    this.#encoders[version] = encoder;
    return encoder;
  }

  #requireVersion(version: number): void {
    if (!Number.isInteger(version) || !includes(this.versions, version)) {
      throw new ProtocolError("UNSUPPORTED_VERSION", `${this.name} has no version ${version}`);
    }
  }

  #inContext(error: unknown, version: number): unknown {
    if (!(error instanceof ProtocolError) || error.code === "UNSUPPORTED_VERSION") return error;
    return new ProtocolError(error.code, `${this.name} v${version}: ${error.message}`, { cause: error });
  }
}
