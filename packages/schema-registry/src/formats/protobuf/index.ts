import { toBinary } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";
import type { DecodeOptions, ParsedSchema, ParseSchema, SchemaSource } from "../format.ts";
import { LIMITS } from "../limits.ts";
import { Codec } from "./codec.ts";
import { findIncompatibilities } from "./compatibility.ts";
import { compileDescriptor } from "./compiler.ts";
import { identityOf } from "./identity.ts";
import { quote } from "./literals.ts";
import { type LoadedSchema, loadSchema, ROOT_FILE, reportErrors } from "./loader.ts";
import { normalizeFile } from "./normalizer.ts";
import { printFile } from "./printer.ts";
import { SourceError } from "./syntax.ts";

/** Parses .proto text or a base64 `FileDescriptorProto`. */
export const parseProtobuf: ParseSchema = (source) => new ProtobufSchema(source);

class ProtobufSchema implements ParsedSchema {
  readonly text: string;
  readonly name: string | null;
  readonly #source: string;
  readonly #schema: LoadedSchema;
  /** Created for the first record. The registry itself never needs it. */
  #codec: Codec | undefined;

  constructor(source: SchemaSource) {
    this.#source = source.text;
    this.#schema = loadSchema(source);
    const { tree, root } = this.#schema;
    // A stored text can grow when it is printed, if it has another layout.
    const maxLength = (source.isStored ? 4 : 1) * LIMITS.schemaBytes;
    this.text = this.#reportErrors(() => printFile(tree, { maxLength }));
    this.name = tree.messages[0] ? root.enter(tree.package).enter(tree.messages[0].name).name.slice(1) : null;
    if (!source.isStored) this.#reportErrors(() => validate(this.#schema));
  }

  normalize(): string {
    return this.#reportErrors(() => printFile(normalizeFile(this.#schema.tree, this.#schema.root)));
  }

  normalizeLossily(): string {
    return this.#reportErrors(() => printFile(normalizeFile(this.#schema.tree, this.#schema.root, { isLossy: true })));
  }

  identity(): string {
    try {
      return identityOf(this.#schema, this.#source);
    } catch (error) {
      // A schema whose names or options cannot be resolved equals only the same text.
      if (error instanceof SourceError) return this.text;
      throw error;
    }
  }

  format(name: string): string {
    switch (name.toLowerCase()) {
      case "serialized":
        return toBinary(FileDescriptorProtoSchema, compileDescriptor(this.#schema)).toBase64();
      case "ignore_extensions":
        return printFile(this.#schema.tree, { ignoreExtensions: true, maxLength: this.text.length });
      default:
        return this.text;
    }
  }

  incompatibilities(writer: ParsedSchema): string[] {
    return findIncompatibilities(this.#schema, (writer as ProtobufSchema).#schema);
  }

  decode(payload: Uint8Array, options?: DecodeOptions): string {
    return this.#getCodec().decode(payload, options);
  }

  findDuplicateType(): string | undefined {
    const names = new Set<string>();
    for (const { tree } of [this.#schema, ...this.#schema.referenced]) {
      for (const { name } of [...tree.messages, ...tree.enums]) {
        const fullName = tree.package ? `${tree.package}.${name}` : name;
        if (names.has(fullName)) return fullName;
        names.add(fullName);
      }
    }
    return undefined;
  }

  messageOf(payload: Uint8Array): string {
    return this.#getCodec().messageOf(payload);
  }

  encode(json: string, message?: string): Uint8Array {
    return this.#getCodec().encode(json, message);
  }

  #getCodec(): Codec {
    this.#codec ??= this.#reportErrors(() => new Codec(this.#schema));
    return this.#codec;
  }

  #reportErrors<T>(work: () => T): T {
    return reportErrors(ROOT_FILE, this.#source, work);
  }
}

/** As in Confluent, a new schema is valid if it can be normalized. An import needs a reference only if it is used. */
function validate({ tree, root, fileAt }: LoadedSchema): void {
  try {
    normalizeFile(tree, root);
  } catch (error) {
    const missing = tree.imports.find(({ path }) => !fileAt(path));
    if (!missing || !(error instanceof SourceError)) throw error;
    throw new SourceError(`${error.message}: missing reference for import ${quote(missing.path)}`, missing);
  }
}
