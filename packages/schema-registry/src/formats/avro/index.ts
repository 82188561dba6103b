import type { DecodeOptions, EncodeOptions, ParsedSchema, ParseSchema, SchemaSource } from "../format.ts";
import { findIncompatibilities } from "./compatibility.ts";
import { decode } from "./decode.ts";
import { encode } from "./encode.ts";
import { parseTypes } from "./parse.ts";
import { printIdentity, printResolved, printSchema } from "./print.ts";
import { isNamed, type TypeGraph } from "./types.ts";

export const parseAvro: ParseSchema = (source) => new AvroSchema(source);

class AvroSchema implements ParsedSchema {
  readonly text: string;
  readonly name: string | null;
  readonly #graph: TypeGraph;

  constructor(source: SchemaSource) {
    this.#graph = parseTypes(source);
    const { root } = this.#graph;
    this.text = printSchema(this.#graph, "stored");
    this.name = isNamed(root) ? root.fullName : null;
  }

  normalize(): string {
    const { root, imported } = this.#graph;
    // Normalization does not change references, even if the whole schema is one of their types.
    return isNamed(root) && imported.has(root.fullName) ? this.text : printSchema(this.#graph, "normalized");
  }

  identity(): string {
    return printIdentity(this.#graph.root);
  }

  format(name: string): string {
    return name.toLowerCase() === "resolved" ? printResolved(this.#graph.root) : this.text;
  }

  incompatibilities(writer: ParsedSchema): string[] {
    return findIncompatibilities(this.#graph.root, (writer as AvroSchema).#graph.root);
  }

  decode(payload: Uint8Array, options?: DecodeOptions): string {
    return decode(this.#graph.root, payload, options);
  }

  encode(json: string, _message?: string, options?: EncodeOptions): Uint8Array {
    return encode(this.#graph.root, json, options);
  }
}
