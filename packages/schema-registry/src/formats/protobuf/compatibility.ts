/**
 * Compatibility of the binary encoding. The verdicts are Confluent's, with the exception of a few changes after which
 * a reader fails or loses a field. Their reasons end in {@link STRICTER}.
 */
import { InvalidSchemaError } from "../format.ts";
import { LIMITS } from "../limits.ts";
import type { LoadedSchema } from "./loader.ts";
import type { Scope } from "./symbols.ts";
import {
  allFields,
  type Container,
  type Field,
  isEdition,
  isMapEntry,
  type Message,
  type Oneof,
  type Option,
  SCALARS,
  type Value,
} from "./syntax.ts";

export const STRICTER = " (Confluent Schema Registry does not check this)";
const MAX_REASONS = 100;

/** Returns the reasons why `reader` cannot read data that was written with `writer`. Each pair is compared once. */
export function findIncompatibilities(reader: LoadedSchema, writer: LoadedSchema): string[] {
  const [read = "", written = ""] = [reader.tree.package, writer.tree.package];
  if (read !== written) {
    return [`PACKAGE_CHANGED: the package is "${read}" in the reader's schema but "${written}" in the writer's`];
  }
  const comparison = new Comparison();
  comparison.pairByName(reader.tree, reader.root.enter(read), writer.tree, writer.root.enter(written));
  return comparison.run();
}

/** A field, and the message or enum that its type names. Both forms of a map have a `mapKey`. */
interface ResolvedField extends Field {
  readonly target: Scope | undefined;
  readonly owner: Scope;
  readonly oneof: string | undefined;
}

class Comparison {
  readonly #reasons: string[] = [];
  /** The pairs of a reader's and a writer's message. `isExtra` if Confluent does not compare them. */
  readonly #queue: { readonly read: Scope; readonly written: Scope; readonly isExtra: boolean }[] = [];
  readonly #paired = new Map<Scope, Map<Scope, boolean>>();
  #steps = 0;
  #isExtra = false;

  run(): string[] {
    // The loop also visits the pairs that it adds.
    for (const { read, written, isExtra } of this.#queue) {
      this.#isExtra = isExtra;
      this.#compareMessages(read, written);
    }
    return [...new Set(this.#reasons)];
  }

  pairByName(read: Container, readScope: Scope, written: Container, writtenScope: Scope): void {
    this.#spend(read.messages.length + written.messages.length);
    const names = new Set(read.messages.map(({ name }) => name));
    for (const message of written.messages) {
      const scope = writtenScope.enter(message.name);
      if (names.has(message.name)) this.#pair(readScope.enter(message.name), scope, false);
      else if (!isMapEntry(message)) {
        this.#report("MESSAGE_REMOVED", `the reader's schema has no message ${scope.name.slice(1)}`);
      }
    }
  }

  #pair(read: Scope, written: Scope, isExtra: boolean): void {
    if (read === written || !read.message || !written.message) return;
    const partners = this.#paired.get(written) ?? new Map<Scope, boolean>();
    const extra = isExtra || this.#isExtra;
    if (partners.get(read) === false || partners.get(read) === extra) return;
    this.#paired.set(written, partners.set(read, extra));
    this.#queue.push({ read, written, isExtra: extra });
  }

  #compareMessages(read: Scope, written: Scope): void {
    const readFields = resolveFields(read);
    const writtenFields = resolveFields(written);
    this.#spend(1 + readFields.size + writtenFields.size);
    this.pairByName(read.message!, read, written.message!, written);
    const readOneofs = new Set(read.message!.oneofs.map(({ name }) => name));
    for (const field of writtenFields.values()) {
      const match = readFields.get(field.number);
      if (field.oneof !== undefined && readOneofs.has(field.oneof) && match?.oneof !== field.oneof) {
        const reason = `${describe(field)} is in oneof ${field.oneof} only in the writer's schema`;
        this.#report("ONEOF_FIELD_REMOVED", reason, field.group !== undefined);
      }
      if (match) this.#compareFields(match, field);
      else if (isRequired(field)) {
        const reason = `${describe(field)} is required only in the writer's schema`;
        this.#report("REQUIRED_FIELD_REMOVED", reason, !isChecked(field));
      }
    }
    for (const field of readFields.values()) {
      const match = writtenFields.get(field.number);
      if (isRequired(field) && !(match && isRequired(match))) {
        const isExtra = !isChecked(field) || (match !== undefined && match.oneof === undefined && !match.group);
        this.#report("REQUIRED_FIELD_ADDED", `${describe(field)} is required only in the reader's schema`, isExtra);
      }
    }
    for (const oneof of read.message!.oneofs) {
      const existing = oneof.fields.flatMap(({ number, group }) => (group ? [] : (writtenFields.get(number) ?? [])));
      const moved = existing.filter((field) => field.oneof === undefined && !field.group);
      if (moved.length > 1) {
        this.#report("MULTIPLE_FIELDS_MOVED_TO_ONEOF", describeMerge(moved, read, oneof));
      } else if (moved[0] && existing.some((field) => field.oneof !== undefined)) {
        const reason = `${describe(moved[0])} is outside oneof ${oneof.name} in the writer's schema`;
        this.#report("FIELD_MOVED_TO_EXISTING_ONEOF", reason);
      } else this.#checkMerge(read, oneof, writtenFields);
    }
  }

  /** Reports a oneof that combines groups, or the fields of several oneofs. Its reader keeps only the last of them. */
  #checkMerge(read: Scope, oneof: Oneof, writtenFields: ReadonlyMap<number, ResolvedField>): void {
    const existing = oneof.fields.flatMap(({ number }) => writtenFields.get(number) ?? []);
    if (new Set(existing.map((field) => field.oneof ?? field)).size < 2) return;
    const outside = existing.find((field) => field.oneof !== oneof.name)!;
    if (existing.some((field) => field.oneof === oneof.name)) {
      const reason = `${describe(outside)} is outside oneof ${oneof.name} in the writer's schema`;
      this.#report("FIELD_MOVED_TO_EXISTING_ONEOF", reason, true);
    } else this.#report("MULTIPLE_FIELDS_MOVED_TO_ONEOF", describeMerge(existing, read, oneof), true);
  }

  #compareFields(read: ResolvedField, written: ResolvedField): void {
    const isExtra = read.oneof !== written.oneof || read.group !== undefined || written.group !== undefined;
    const report = (code: string, extra = isExtra) => {
      const types = `${typeOf(read)} in the reader's schema but ${typeOf(written)} in the writer's`;
      this.#report(code, `${describe(read)} is ${types}`, extra);
    };
    const kind = kindOf(read);
    const encoding = encodingOf(read);
    if (kind !== kindOf(written) || !read.mapKey !== !written.mapKey) report("FIELD_KIND_CHANGED");
    else if (encoding !== encodingOf(written) || encodingOfScalar(read.mapKey) !== encodingOfScalar(written.mapKey)) {
      report("FIELD_SCALAR_KIND_CHANGED");
    } else if (kind !== "scalar") {
      if (read.target && written.target && localName(read.target) === localName(written.target)) {
        this.#pair(read.target, written.target, isExtra);
      } else if (read.type !== written.type || (read.target && written.target)) report("FIELD_NAMED_TYPE_CHANGED");
    } else if (encoding !== "bytes" && !read.mapKey && read.label !== written.label) {
      if (read.label && written.label) report("FIELD_NUMERIC_LABEL_CHANGED");
      // Repeated numbers can be packed, and the reader of a single number cannot parse those.
      else if (written.label === "repeated") report("FIELD_NUMERIC_LABEL_CHANGED", true);
    }
    // Confluent cannot parse editions, in which a required field has no label.
    if (!read.label && !written.label && isRequired(written) && !isRequired(read)) {
      this.#report("REQUIRED_FIELD_REMOVED", `${describe(written)} is required only in the writer's schema`, true);
    }
  }

  #report(code: string, reason: string, isExtra = false): void {
    const text = `${code}: ${reason}${isExtra || this.#isExtra ? STRICTER : ""}`;
    if (this.#reasons.length < MAX_REASONS) this.#reasons.push(text);
  }

  #spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > LIMITS.comparisons) {
      throw new InvalidSchemaError(`the compatibility check needs more than ${LIMITS.comparisons} comparisons`);
    }
  }
}

/** Returns the fields of a message by number. */
function resolveFields(owner: Scope): Map<number, ResolvedField> {
  const message = owner.message as Message;
  const oneofs = new Map(message.oneofs.flatMap(({ name, fields }) => fields.map((field) => [field, name])));
  const resolved = new Map<number, ResolvedField>();
  for (const field of allFields(message)) {
    const named = owner.findType(field.type);
    const map = field.mapKey ? undefined : named?.asMap();
    const target = map ? named!.findType(map.type) : named;
    const { name, number, label, options, group } = field;
    const { type, mapKey } = map ?? field;
    resolved.set(number, {
      name,
      number,
      label,
      options,
      group,
      type,
      mapKey,
      target,
      owner,
      oneof: oneofs.get(field),
    });
  }
  return resolved;
}

/** Returns the kind of a field's values. A type that is unknown counts as a message. */
function kindOf(field: ResolvedField): "scalar" | "message" | "group" {
  if (SCALARS.has(field.type) || field.target?.enum) return "scalar";
  return field.group || (!field.mapKey && feature(field, "message_encoding") === "DELIMITED") ? "group" : "message";
}

function encodingOf({ type, target }: ResolvedField): string | undefined {
  return encodingOfScalar(target?.enum ? "int32" : type);
}

/** Returns the same name for scalar types that can read each other's values. */
function encodingOfScalar(type: string | undefined): string | undefined {
  if (type === undefined || !SCALARS.has(type)) return undefined;
  if (/^(u?int|bool)/.test(type)) return "varint";
  if (type.startsWith("sint")) return "zigzag";
  return type === "string" ? "bytes" : type.replace("sfixed", "fixed");
}

/** Returns the name of a type within its package, which can change without affecting the encoding. */
function localName({ name, file }: Scope): string {
  return name.slice(file!.tree.package ? file!.tree.package.length + 1 : 0);
}

function isRequired(field: ResolvedField): boolean {
  return field.label === "required" || feature(field, "field_presence") === "LEGACY_REQUIRED";
}

/** Whether Confluent sees that the field is required. */
function isChecked({ label, group }: Field): boolean {
  return label === "required" && !group;
}

const featuresByOptions = new WeakMap<Option[], Map<string, Value>>();

/** Returns a feature of an edition, which is set on the field or on its file. */
function feature({ options, owner }: ResolvedField, name: string): Value | undefined {
  const { tree } = owner.file!;
  if (!isEdition(tree.syntax)) return undefined;
  const fileFeatures = featuresByOptions.getOrInsertComputed(tree.options, featuresOf);
  return featuresOf(options).get(name) ?? fileFeatures.get(name);
}

function featuresOf(options: Option[]): Map<string, Value> {
  const features = options.filter(({ path }) => path[0] === "features");
  return new Map(features.flatMap(({ path, value }) => (value instanceof Map ? [...value] : [[path[1]!, value]])));
}

function typeOf(field: ResolvedField): string {
  const type = field.target?.name.slice(1) ?? field.type;
  if (field.mapKey) return `map<${field.mapKey}, ${type}>`;
  return `${field.label ? `${field.label} ` : ""}${kindOf(field) === "group" ? "group " : ""}${type}`;
}

function describeMerge(fields: readonly Field[], read: Scope, oneof: Oneof): string {
  return (
    `the writer can set several of the fields ${fields.map(({ name }) => name).join(", ")} of ` +
    `${read.name.slice(1)}, but the reader's schema has them in oneof ${oneof.name}`
  );
}

function describe({ owner, name, number }: ResolvedField): string {
  return `field ${owner.name.slice(1)}.${name} (number ${number})`;
}
