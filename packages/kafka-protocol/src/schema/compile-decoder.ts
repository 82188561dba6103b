/**
 * Compiles a structure at one version into a straight-line JavaScript function that reads it.
 *
 * Why generated source: an interpreter (closures over fields) dispatches on every field and builds objects by computed
 * keys; the generated code is a run of monomorphic calls that end in one object literal, which the JIT inlines. The
 * source contains nothing but this file's text, the declared field names (checked to be identifiers) and declared
 * defaults.
 */
import type { Reader } from "../wire/reader.ts";
import { EMPTY_BYTES } from "./empty.ts";
import type { FieldSpec, Fields } from "./field.ts";
import { bodyFields, bytesMin, isNullable, methodName, nullStruct, taggedFields, type WireVersion } from "./layout.ts";

export type Decoder = (reader: Reader) => unknown;

export function compileDecoder(fields: Fields, wireVersion: WireVersion): Decoder {
  const compiler = new DecoderCompiler(wireVersion);
  const root = compiler.structFunction(fields);
  return new Function("EMPTY_BYTES", `"use strict";\n${compiler.functions.join("\n")}\nreturn ${root};`)(EMPTY_BYTES);
}

class DecoderCompiler {
  readonly functions: string[] = [];
  readonly #wireVersion: WireVersion;
  #names = 0;

  constructor(wireVersion: WireVersion) {
    this.#wireVersion = wireVersion;
  }

  /** Adds a function that reads a structure; returns its name. */
  structFunction(fields: Fields): string {
    const name = `struct${this.#names++}`;
    const body = new Map(bodyFields(fields, this.#wireVersion));
    const lines = Object.entries(fields).map(([fieldName, field]) => {
      return `let ${fieldName}_ = ${body.has(fieldName) ? this.#read(field) : defaultSource(field)};`;
    });
    if (this.#wireVersion.flexible) lines.push(...this.#tagLines(fields));
    const literal = Object.keys(fields).map((fieldName) => `${fieldName}: ${fieldName}_`);
    this.functions.push(`function ${name}(r) {\n${lines.join("\n")}\nreturn { ${literal.join(", ")} };\n}`);
    return name;
  }

  #tagLines(fields: Fields): string[] {
    const tagged = taggedFields(fields, this.#wireVersion);
    if (tagged.length === 0) return ["r.skipTags();"];
    return [
      "for (let left = r.tagsCount(); left > 0; left--) {",
      "const tag = r.uvarint();",
      "const end = r.taggedEnd();",
      "switch (tag) {",
      ...tagged.map(([name, field]) => `case ${field.tag}: ${name}_ = ${this.#read(field)}; break;`),
      "default: r.position = end;",
      "}",
      "r.closeTagged(end);",
      "}",
    ];
  }

  /** An expression that reads a field. */
  #read(field: FieldSpec): string {
    const nullable = isNullable(field, this.#wireVersion);
    switch (field.kind) {
      case "string":
        return `r.${methodName("string", nullable, this.#wireVersion)}()`;
      case "bytes":
      case "records":
        return `r.${methodName("bytes", nullable, this.#wireVersion)}()`;
      case "array":
        return `${this.#arrayFunction(field.element!, nullable)}(r)`;
      case "struct": {
        const read = `${this.structFunction(field.fields!)}(r)`;
        return nullable ? `(r.int8() <= ${nullStruct(field)} ? null : ${read})` : read;
      }
      default:
        return `r.${field.kind}()`;
    }
  }

  #arrayFunction(element: FieldSpec, nullable: boolean): string {
    const name = `array${this.#names++}`;
    const count = methodName("arrayCount", nullable, this.#wireVersion);
    // Without a minimum of one byte per element, any count would pass the bounds check.
    const elementBytesMin = Math.max(1, bytesMin(element, this.#wireVersion));
    this.functions.push(
      `function ${name}(r) {
const count = r.${count}(${elementBytesMin});
${nullable ? "if (count < 0) return null;" : ""}
const elements = [];
for (let i = 0; i < count; i++) elements.push(${this.#read(element)});
return elements;
}`,
    );
    return name;
  }
}

/** An expression for the value of a field that the version does not have. */
function defaultSource(field: FieldSpec): string {
  if (field.default === null) return "null";
  switch (field.kind) {
    case "bytes":
    case "records":
      return "EMPTY_BYTES";
    case "array":
      return "[]";
    case "struct": {
      const fields = Object.entries(field.fields!);
      return `{ ${fields.map(([name, inner]) => `${name}: ${defaultSource(inner)}`).join(", ")} }`;
    }
    default:
      return JSON.stringify(field.default);
  }
}
