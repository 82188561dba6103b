/** The rules of the Protobuf language that need no name resolution. */
import { FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import { escapeBytes, parseInteger, unquote } from "./literals.ts";
import {
  type Declaration,
  type Enum,
  type Extensions,
  type Field,
  type File,
  MAX_ENUM_NUMBER,
  MAX_FIELD_NUMBER,
  type Message,
  type Option,
  type Range,
  type Reserved,
  SCALARS,
  SourceError,
} from "./syntax.ts";

type Syntax = NonNullable<File["syntax"]>;

export function checkMessage(message: Message, syntax: Syntax): void {
  const fields = [...message.fields, ...message.oneofs.flatMap((oneof) => oneof.fields)];
  checkNumbers(fields, [...message.reserved, ...message.extensions], 1, MAX_FIELD_NUMBER, false);
  const empty = message.oneofs.find((oneof) => oneof.fields.length === 0);
  if (empty) throw new SourceError(`oneof "${empty.name}" has no fields`, empty);
  if (syntax === "proto3" && message.extensions[0]) {
    throw new SourceError("extension ranges are not allowed in proto3", message.extensions[0]);
  }
  if (isSet(message, "map_entry") && fields.map(({ name, number }) => name + number).join() !== "key1,value2") {
    throw new SourceError(`map entry "${message.name}" must have the fields key = 1 and value = 2`, message);
  }
}

export function checkEnum(type: Enum, syntax: Syntax): void {
  const [first] = type.values;
  if (!first) throw new SourceError(`enum "${type.name}" has no values`, type);
  if (syntax === "proto3" && first.number !== 0) {
    throw new SourceError(`the first value of enum "${type.name}" must be 0 in proto3`, first);
  }
  checkNumbers(type.values, type.reserved, -MAX_ENUM_NUMBER - 1, MAX_ENUM_NUMBER, isSet(type, "allow_alias"));
}

export function checkField(field: Field, syntax: Syntax, parent: "message" | "oneof" | "extend"): void {
  const { label, mapKey, number } = field;
  const reject = (problem: string) => {
    throw new SourceError(`field "${field.name}" ${problem}`, field);
  };
  if (number >= 19_000 && number <= 19_999) reject("has a number from 19000 to 19999, which Protobuf reserves");
  if (mapKey !== undefined) {
    if (parent !== "message") reject(`is a map, which is not allowed in "${parent}"`);
    if (!SCALARS.has(mapKey) || ["float", "double", "bytes"].includes(mapKey)) reject(`cannot have ${mapKey} keys`);
  }
  if (mapKey !== undefined || parent === "oneof") {
    if (label) reject(`cannot be ${label}, because it is ${mapKey ? "a map" : "in a oneof"}`);
  } else if (syntax === "proto2" && !label) reject('must be "optional", "required" or "repeated" in proto2');
  if (label === "required" && syntax !== "proto2") reject("cannot be required, except in proto2");
  if (label === "optional" && syntax === "2023") reject("cannot be optional in an edition");
  if (field.group && syntax !== "proto2") reject("cannot be a group, except in proto2");
  if (findOption(field, "default") && (syntax === "proto3" || label === "repeated" || mapKey)) {
    reject(`cannot have a default value ${syntax === "proto3" ? "in proto3" : "because it is repeated"}`);
  }
}

/** Checks the `default` option of a field, and returns its value in the form that a descriptor uses. */
export function defaultValue(option: Option, type: Type, enumValues: ReadonlySet<string> | undefined): string {
  const literal = typeof option.value === "string" ? option.value : "";
  const integer = parseInteger(literal);
  const [, unsigned, bits] = /^(?:(U|(?=F))|S?)(?:INT|FIXED)(\d+)$/.exec(Type[type]) ?? [];
  if (bits && integer !== undefined) {
    const wrapped = unsigned === undefined ? BigInt.asIntN(+bits, integer) : BigInt.asUintN(+bits, integer);
    if (wrapped === integer) return `${integer}`;
  }
  if (type === Type.STRING && literal.startsWith('"')) return unquote(literal).toString();
  if (type === Type.BYTES && literal.startsWith('"')) return escapeBytes(unquote(literal));
  if (type === Type.BOOL && (literal === "true" || literal === "false")) return literal;
  if (type === Type.ENUM && enumValues?.has(literal)) return literal;
  if (type === Type.FLOAT || type === Type.DOUBLE) {
    if (/^-?(inf|nan|0)$/.test(literal)) return literal.replace("-nan", "nan");
    const number = Number(integer ?? (literal || Number.NaN));
    if (!Number.isNaN(number)) return Object.is(number, -0) ? "-0" : `${number}`.replace("Infinity", "inf");
  }
  throw new SourceError(`the default value is not a valid ${Type[type].toLowerCase()}`, option);
}

export function findOption({ options }: Declaration, name: string): Option | undefined {
  return options.find(({ path }) => path.length === 1 && path[0] === name);
}

export function upperBound({ to }: Range, max: number): number {
  return to === "max" ? max : to;
}

function isSet(declaration: Declaration, option: string): boolean {
  return findOption(declaration, option)?.value === "true";
}

/** Checks that the numbers and ranges are within bounds and do not overlap, and that no member has a reserved name. */
function checkNumbers(
  members: (Declaration & { readonly number: number })[],
  statements: (Reserved | Extensions)[],
  min: number,
  max: number,
  allowAliases: boolean,
): void {
  const names = new Set<string>();
  const spans = members.map((member) => {
    const { name, number } = member;
    return { from: number, to: number, what: `"${name}" = ${number}`, at: member.at ?? 0, member: true };
  });
  for (const statement of statements) {
    const [kind, items] = "items" in statement ? ["reserved", statement.items] : ["extension", statement.ranges];
    for (const item of items) {
      if (typeof item === "string") names.add(item);
      else {
        const what = `${kind} ${item.from === item.to ? `number ${item.from}` : `range ${item.from} to ${item.to}`}`;
        spans.push({ from: item.from, to: upperBound(item, max), what, at: statement.at ?? 0, member: false });
      }
    }
  }
  const reserved = members.find(({ name }) => names.has(name));
  if (reserved) throw new SourceError(`the name "${reserved.name}" is reserved`, reserved);
  spans.sort((a, b) => a.from - b.from);
  for (const [index, span] of spans.entries()) {
    if (span.from > span.to) throw new SourceError(`${span.what} is empty`, span);
    if (span.from < min || span.to > max) throw new SourceError(`${span.what} is not within ${min} to ${max}`, span);
    const previous = spans[index - 1];
    if (previous && previous.to >= span.from && !(allowAliases && previous.member && span.member)) {
      const [first, second] = previous.at > span.at ? [span, previous] : [previous, span];
      throw new SourceError(`${second.what} conflicts with ${first.what}`, second);
    }
  }
}
