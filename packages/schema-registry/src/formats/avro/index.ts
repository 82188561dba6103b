import type { ParsedSchema, ParseSchema, SchemaSource } from "../format.ts";
import { findIncompatibilities } from "./compatibility.ts";
import { decode } from "./decode.ts";
import { encode } from "./encode.ts";
import { parseTypes } from "./parse.ts";
import { printSchema } from "./print.ts";
import { type AvroType, isNamed } from "./types.ts";

export const parseAvro: ParseSchema = (source) => new AvroSchema(source);

class AvroSchema implements ParsedSchema {
  readonly text: string;
  readonly name: string | null;
  readonly #root: AvroType;
  readonly #referenced: ReadonlySet<string>;

  constructor(source: SchemaSource) {
    const { root, referenced } = parseTypes(source);
    this.#root = root;
    this.#referenced = referenced;
    this.text = printSchema(root, referenced);
    this.name = isNamed(root) ? root.fullName : null;
  }

  normalize(): string {
    return printSchema(this.#root, this.#referenced, { sorted: true });
  }

  identity(): string {
    return this.text;
  }

  format(name: string): string {
    return name.toLowerCase() === "resolved" ? printSchema(this.#root, []) : this.text;
  }

  incompatibilities(writer: ParsedSchema): string[] {
    return findIncompatibilities(this.#root, (writer as AvroSchema).#root);
  }

  decode(payload: Uint8Array): string {
    return decode(this.#root, payload);
  }

  encode(json: string): Uint8Array {
    return encode(this.#root, json);
  }
}
