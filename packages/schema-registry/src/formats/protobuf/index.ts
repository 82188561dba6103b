import { Buffer } from "node:buffer";
import { type DescFile, toBinary } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";
import type { ParsedSchema, ParseSchema, SchemaSource } from "../format.ts";
import { decode, encode } from "./codec.ts";
import { findIncompatibilities } from "./compatibility.ts";
import { decompile } from "./decompiler.ts";
import { type LoadedSchema, loadSchema, ROOT_FILE, reportErrors } from "./loader.ts";
import { printFile } from "./printer.ts";

/** Parses .proto text or a base64 `FileDescriptorProto`. */
export const parseProtobuf: ParseSchema = (source) => new ProtobufSchema(source);

class ProtobufSchema implements ParsedSchema {
  readonly text: string;
  readonly name: string | null;
  readonly #schema: LoadedSchema;
  readonly #file: DescFile;

  constructor(source: SchemaSource) {
    this.#schema = loadSchema(source);
    this.#file = this.#schema.registry.getFile(ROOT_FILE)!;
    this.text = this.#schema.text;
    this.name = this.#file.messages[0]?.typeName ?? null;
  }

  /** Prints the descriptor, so that the result does not depend on how names, options and numbers were written. */
  normalize(): string {
    const { descriptor, registry, unknownOptions } = this.#schema;
    const options = { registry: () => registry, unknownOptions, sort: true };
    return reportErrors(ROOT_FILE, undefined, () => printFile(decompile(descriptor, options)));
  }

  identity(): string {
    return this.normalize();
  }

  format(name: string): string {
    if (name !== "serialized") return this.text;
    return Buffer.from(toBinary(FileDescriptorProtoSchema, this.#schema.descriptor)).toString("base64");
  }

  incompatibilities(writer: ParsedSchema): string[] {
    return findIncompatibilities(this.#file, (writer as ProtobufSchema).#file);
  }

  decode(payload: Uint8Array): string {
    return decode(this.#file, this.#schema.registry, payload);
  }

  encode(json: string, message?: string): Uint8Array {
    return encode(this.#file, this.#schema.registry, json, message);
  }
}
