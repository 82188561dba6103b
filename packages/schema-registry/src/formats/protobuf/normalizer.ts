/**
 * Normalizes a syntax tree as Confluent Schema Registry does: it qualifies names, sorts fields, merges options, and
 * writes maps as `map<K, V>`. Messages keep their order, because records refer to them by index.
 */
import { roundNumber } from "./confluent-text.ts";
import { isQuoted, normalizeNumber } from "./literals.ts";
import type { Scope } from "./symbols.ts";
import type { OptionsKind } from "./syntax.ts";
import {
  type Container,
  type Enum,
  type Extend,
  type Field,
  type File,
  isMapEntry,
  type Message,
  type Method,
  type Option,
  type Range,
  type Reserved,
  SCALARS,
  SourceError,
  sortBy,
  type Value,
} from "./syntax.ts";

export interface NormalizeOptions {
  /** Whether to keep the explicit map entries that precede another message, and thus the index of that message. */
  readonly keepIndexes?: boolean;
  /** Whether to sort the `extend` blocks. */
  readonly sortExtends?: boolean;
  /** Whether to lose what Confluent loses: an enum's default, decimals, and the brackets of extensions in options. */
  readonly isLossy?: boolean;
  /** Replaces the options of a declaration before they are normalized. */
  readonly rewriteOptions?: (kind: OptionsKind, options: Option[], scope: Scope, name?: string) => Option[];
}

/** @throws SourceError if a type is unknown. */
export function normalizeFile(file: File, root: Scope, options: NormalizeOptions = {}): File {
  return new Normalizer(options).file(file, root.enter(file.package));
}

class Normalizer {
  readonly #settings: NormalizeOptions;
  /** The map entry types that are printed as messages, and not as `map<K, V>` fields. */
  readonly #kept = new Set<Scope>();

  constructor(settings: NormalizeOptions) {
    this.#settings = settings;
  }

  file(file: File, scope: Scope): File {
    const imports = new Map(file.imports.map((statement) => [`${statement.modifier} ${statement.path}`, statement]));
    return {
      syntax: file.syntax === "proto2" ? undefined : file.syntax,
      package: file.package,
      imports: sortBy([...imports.values()], ({ path }) => path),
      options: this.#options("file", file.options, scope),
      ...this.#members(file, scope),
      services: file.services.map((service) => ({
        ...service,
        options: this.#options("service", service.options, scope),
        methods: service.methods.map((method) => {
          const qualify = ({ type, stream }: Method["input"]) => ({
            type: scope.requireType(type, method).name,
            stream,
          });
          const options = this.#options("method", method.options, scope);
          return { ...method, input: qualify(method.input), output: qualify(method.output), options };
        }),
      })),
    };
  }

  #members(container: Container, scope: Scope): Omit<Container, "options"> {
    const isEntry = (message: Message) => isMapEntry(message) && scope.enter(message.name).asMap() !== undefined;
    const kept = this.#settings.keepIndexes ? container.messages.findLastIndex((message) => !isEntry(message)) : 0;
    const messages = container.messages.filter((message, index) => index < kept || !isEntry(message));
    for (const message of messages.filter(isEntry)) this.#kept.add(scope.enter(message.name));
    const extensions = new Map<string, Field[]>();
    for (const extend of container.extends.filter(({ fields }) => fields.length > 0)) {
      const { name } = scope.requireType(extend.type, extend);
      const fields = extensions.getOrInsert(name, []);
      for (const field of extend.fields) fields.push(field);
    }
    const blocks = Array.from(extensions, ([type, fields]): Extend => ({ type, fields: this.#fields(fields, scope) }));
    return {
      messages: messages.map((message) => this.#message(message, scope)),
      enums: container.enums.map((type) => this.#enum(type, scope.enter(type.name))),
      extends: this.#settings.sortExtends ? sortBy(blocks, ({ type }) => type) : blocks,
    };
  }

  #message(message: Message, parent: Scope): Message {
    const scope = parent.enter(message.name);
    const members = this.#members(message, scope);
    const oneofs = message.oneofs
      .filter(({ fields }) => fields.length > 0)
      .map(({ name, fields, options }) => ({
        name,
        fields: this.#fields(fields, scope),
        options: this.#options("oneof", options, scope),
      }));
    const extensions = message.extensions.flatMap(({ ranges, options }) => {
      const shared = this.#options("range", options, scope);
      return ranges.map((range) => ({ ranges: [normalizeRange(range)], options: shared }));
    });
    return {
      name: message.name,
      options: this.#options("message", message.options, scope),
      reserved: normalizeReserved(message.reserved),
      fields: this.#fields(message.fields, scope),
      oneofs: sortBy(oneofs, ({ fields }) => (fields.find(({ group }) => !group) ?? fields[0]!).number),
      extensions: sortBy(extensions, ({ ranges }) => ranges[0]!.from),
      ...members,
    };
  }

  #fields(fields: Field[], scope: Scope): Field[] {
    return sortBy(fields, ({ number }) => number).map((field) => {
      const normalized = { ...field, options: this.#options("field", field.options, scope, field.name) };
      if (field.group) return { ...normalized, group: this.#message(field.group, scope) };
      // Confluent does not require the type of a map's values to exist.
      if (field.mapKey) return { ...normalized, type: scope.findType(field.type)?.name ?? field.type };
      if (SCALARS.has(field.type)) return normalized;
      const type = scope.requireType(field.type, field);
      if (type.message && type.message.fields.length < 2 && isMapEntry(type.message)) {
        throw new SourceError(`map entry "${field.type}" must have the fields key and value`, field);
      }
      const map = this.#kept.has(type) ? undefined : type.asMap();
      if (!map) return { ...normalized, type: type.name };
      return { ...normalized, label: undefined, mapKey: map.mapKey, type: type.findType(map.type)?.name ?? map.type };
    });
  }

  #enum(type: Enum, scope: Scope): Enum {
    const values = type.values.map((value) => ({ ...value, options: this.#options("value", value.options, scope) }));
    // The first value is the default, so it stays first.
    const first = this.#settings.isLossy ? undefined : values[0]?.number;
    const byName = sortBy(values, ({ name }) => name);
    return {
      name: type.name,
      options: this.#options("enum", type.options, scope),
      reserved: normalizeReserved(type.reserved),
      values: sortBy(byName, ({ number }) => (number === first ? Number.NEGATIVE_INFINITY : number)),
    };
  }

  /** Sorts options by name, and merges those that set parts of the same extension. */
  #options(kind: OptionsKind, options: Option[], scope: Scope, name?: string): Option[] {
    if (options.length === 0) return options;
    const { isLossy } = this.#settings;
    const keyOf = (part: string) => (isLossy ? part.replace(/^\((.*)\)$/, "$1") : toFieldName(part));
    const result: Option[] = [];
    const singular = new Map<Scope, Value[]>();
    const pathOf = (extension: Scope) => [`(${extension.name.slice(1)})`];
    for (const option of this.#settings.rewriteOptions?.(kind, options, scope, name) ?? options) {
      const [first = "", ...rest] = option.path;
      const extension = first.startsWith("(") ? scope.findExtension(first.slice(1, -1)) : undefined;
      const value = rest.reduceRight<Value>((inner, part) => new Map([[keyOf(part), inner]]), option.value);
      if (!extension) result.push(option);
      else if (extension.extension!.label === "repeated") result.push({ path: pathOf(extension), value });
      else singular.getOrInsert(extension, []).push(value);
    }
    for (const [extension, values] of singular) result.push({ path: pathOf(extension), value: merge(values) });
    const nameOf = ({ path }: Option) => (path[0]?.startsWith("(") ? path[0].slice(1, -1) : path.join("."));
    return sortBy(result, nameOf).map(({ path, value }) => {
      const normalize = (member: Value) => normalizeValue(member, scope, isLossy ? roundNumber : normalizeNumber);
      return { path, value: Array.isArray(value) ? value.map(normalize) : normalize(value) };
    });
  }
}

/** Converts a part of an option's name to the name of a field in the text format. */
export function toFieldName(part: string): string {
  return part.startsWith("(") ? `[${part.slice(1, -1)}]` : part;
}

/** Merges the values of one option. A field that several of them set gets their distinct values. */
function merge(values: Value[]): Value {
  const messages = values.slice(values.findLastIndex((value) => !(value instanceof Map)) + 1) as Map<string, Value>[];
  if (messages.length < 2) return values.at(-1)!;
  const fields = new Map<string, Value[]>();
  for (const message of messages) {
    for (const [name, value] of message) fields.getOrInsert(name, []).push(value);
  }
  return new Map(Array.from(fields, ([name, all]) => [name, all.length === 1 ? all[0]! : [...new Set(all.flat())]]));
}

function normalizeValue(value: Value, scope: Scope, convert: (literal: string) => string): Value {
  if (typeof value === "string") return isQuoted(value) ? value : convert(value);
  if (Array.isArray(value)) {
    const list = value.map((element) => normalizeValue(element, scope, convert));
    return list.length === 1 ? list[0]! : list;
  }
  const entries = [...value]
    .filter(([, member]) => !Array.isArray(member) || member.length > 0)
    .map(([name, member]): [string, Value] => {
      const extension = name.startsWith("[") ? scope.findExtension(name.slice(1, -1)) : undefined;
      return [extension ? `[${extension.name.slice(1)}]` : name, normalizeValue(member, scope, convert)];
    });
  return new Map(sortBy(entries, ([name]) => name));
}

function normalizeReserved(statements: Reserved[]): Reserved[] {
  if (statements.length === 0) return statements;
  const items = statements.flatMap((statement) => statement.items);
  const ranges = items.filter((item) => typeof item !== "string").map(normalizeRange);
  const names = items.filter((item) => typeof item === "string");
  return [...sortBy(ranges, ({ from }) => from), ...names.sort()].map((item) => ({ items: [item] }));
}

function normalizeRange(range: Range): Range {
  return range.to === range.from ? { from: range.from } : range;
}
