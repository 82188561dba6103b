/** Converts between the options of a syntax tree and the options messages of a descriptor. */
import { create, type DescMessage, type Message, type Registry, ScalarType } from "@bufbuild/protobuf";
import { mergeFromText, toText } from "@bufbuild/protobuf/txtpb";
import * as wkt from "@bufbuild/protobuf/wkt";
import { fieldsOf } from "./fields.ts";
import { escapeBytes, isQuoted, unquote } from "./literals.ts";
import { readMeta, writeMeta } from "./meta.ts";
import { toFieldName } from "./normalizer.ts";
import { parseTextFormat } from "./parser.ts";
import type { Scope } from "./symbols.ts";
import { type Option, type OptionsKind, SourceError, type Value } from "./syntax.ts";

interface Kind {
  readonly schema: DescMessage;
  /** The options that Confluent converts between a descriptor and text, in the order in which it prints them. */
  readonly converted: readonly string[];
  /** The extension of `confluent/meta.proto`. */
  readonly meta: string | undefined;
}

function defineKind(schema: DescMessage, converted: string, meta?: string): Kind {
  return { schema, converted: converted.split(/\s+/), meta: meta && `(confluent.${meta})` };
}

const KINDS: Record<OptionsKind, Kind> = {
  file: defineKind(
    wkt.FileOptionsSchema,
    `java_package java_outer_classname java_multiple_files java_generate_equals_and_hash java_string_check_utf8
    optimize_for go_package cc_generic_services java_generic_services py_generic_services deprecated cc_enable_arenas
    objc_class_prefix csharp_namespace swift_prefix php_class_prefix php_namespace php_metadata_namespace ruby_package
    features`,
    "file_meta",
  ),
  message: defineKind(
    wkt.MessageOptionsSchema,
    "no_standard_descriptor_accessor deprecated map_entry features",
    "message_meta",
  ),
  field: defineKind(
    wkt.FieldOptionsSchema,
    "ctype packed jstype deprecated debug_redact retention targets edition_defaults features feature_support",
    "field_meta",
  ),
  oneof: defineKind(wkt.OneofOptionsSchema, "features"),
  range: defineKind(wkt.ExtensionRangeOptionsSchema, "declaration features verification"),
  enum: defineKind(wkt.EnumOptionsSchema, "allow_alias deprecated features", "enum_meta"),
  value: defineKind(wkt.EnumValueOptionsSchema, "deprecated debug_redact features feature_support", "enum_value_meta"),
  service: defineKind(wkt.ServiceOptionsSchema, "deprecated features"),
  method: defineKind(wkt.MethodOptionsSchema, "deprecated idempotency_level features"),
};

/** Returns the standard options and Confluent's own. Confluent omits other custom options of a descriptor. */
export function decompileOptions(kind: OptionsKind, message: Message | undefined): Option[] {
  if (!message) return [];
  const { converted, meta } = KINDS[kind];
  const all = decompileAllOptions(kind, message);
  const options = converted.flatMap((name) => all.filter(({ path }) => path[0] === name));
  const value = meta && readMeta(message);
  return value ? [...options, { path: [meta], value }] : options;
}

/** Returns the standard options, and the custom ones that the registry defines. */
export function decompileAllOptions(kind: OptionsKind, message: Message, registry?: Registry): Option[] {
  let text: string;
  try {
    text = toText(KINDS[kind].schema, message, { registry });
  } catch (error) {
    throw new SourceError(`a custom option is malformed: ${(error as Error).message}`);
  }
  return [...parseTextFormat(text)].flatMap(([name, value]) => {
    const path = [name.replace(/^\[(.*)\]$/, "($1)")];
    return (Array.isArray(value) ? value : [value]).map((element) => ({ path, value: element }));
  });
}

/**
 * Returns the options message, or `undefined` if there are no options. Undefined and invalid options are omitted.
 *
 * @param getRegistry Returns the types that define custom options. Without them, only Confluent's own are compiled.
 */
export function compileOptions(
  kind: OptionsKind,
  options: Option[],
  scope: Scope,
  getRegistry?: () => Registry | undefined,
): Message | undefined {
  if (options.length === 0) return undefined;
  const { schema, meta } = KINDS[kind];
  const isMeta = ({ path }: Option) => path[0]?.replace("(.", "(") === meta;
  const isDefined = ({ path: [name = ""] }: Option) =>
    name.startsWith("(") ? getRegistry && scope.findExtension(name.slice(1, -1)) : fieldsOf(schema).has(name);
  const defined = options
    .filter((option) => !isMeta(option) && isDefined(option))
    .map((option) => unquoteBoolean(schema, option));
  const mayBeCustom = defined.some(({ path, value }) => typeof value !== "string" || path.join().includes("("));
  const { message } = interpret(kind, defined, scope, mayBeCustom ? getRegistry?.() : undefined);
  writeMeta(message, options.filter(isMeta));
  return message;
}

/** Confluent accepts the value of a standard boolean option in quotes. */
function unquoteBoolean(schema: DescMessage, option: Option): Option {
  const { path, value } = option;
  const isBoolean = fieldsOf(schema).get(path[0]!)?.scalar === ScalarType.BOOL;
  if (!isBoolean || (value !== '"true"' && value !== '"false"')) return option;
  return { path, value: value.slice(1, -1) };
}

/** Sets options in an options message. Confluent accepts any option, so undefined and invalid ones are returned. */
export function interpret(
  kind: OptionsKind,
  options: Option[],
  scope: Scope,
  registry?: Registry,
): { message: Message; rejected: Option[] } {
  const { schema } = KINDS[kind];
  const message = create(schema);
  const qualify = (name: string): string => {
    const extension = name.startsWith("[") ? scope.findExtension(name.slice(1, -1)) : undefined;
    return extension ? `[${extension.name.slice(1)}]` : name;
  };
  const print = (value: Value): string => {
    if (isQuoted(value)) return `"${escapeBytes(unquote(value))}"`;
    if (typeof value === "string") return value;
    if (Array.isArray(value)) return `[${value.map(print).join()}]`;
    return `{${Array.from(value, ([name, member]) => `${qualify(name)}:${print(member)}`).join(" ")}}`;
  };
  const rejected = options.filter(({ path, value }) => {
    // `(a).b = 1` becomes `[pkg.a] { b: 1 }` in the text format.
    const text = print(path.reduceRight<Value>((inner, part) => new Map([[toFieldName(part), inner]]), value));
    try {
      mergeFromText(schema, message, text.slice(1, -1), { registry });
      return false;
    } catch {
      return true;
    }
  });
  return { message, rejected };
}
