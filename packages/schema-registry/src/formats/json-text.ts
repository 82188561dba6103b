/** JSON that keeps the order of members and the digits of numbers, both of which `JSON.parse` changes. */
import { parse, type ValueNode } from "@humanwhocodes/momoa";
import { LIMITS } from "./limits.ts";

/** A number as it was written. */
export class JsonNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type JsonObject = ReadonlyMap<string, Json>;
export type Json = null | boolean | string | JsonNumber | readonly Json[] | JsonObject;

export interface JsonDocument {
  readonly value: Json;
  /**
   * Returns "line 3, column 7" for an object or array of this document, or for its member or element `key`.
   */
  positionOf(parent: object, key?: string | number): string;
}

export function isObject(value: Json | undefined): value is JsonObject {
  return value instanceof Map;
}

export function isArray(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

/**
 * Parses strict JSON. Of members with the same name, the last one counts.
 *
 * @param Failure The class of the error to throw, whose message includes the position.
 */
export function parseJson(text: string, Failure: new (message: string) => Error): JsonDocument {
  const nodes = new Map<object, ValueNode>();
  const convert = (node: ValueNode, depth: number): Json => {
    if (depth > LIMITS.depth) throw new Failure(`${TOO_DEEP} at ${at(node.loc.start)}`);
    if (node.type === "String" || node.type === "Boolean") return node.value;
    if (node.type === "Number") return new JsonNumber(text.slice(node.loc.start.offset, node.loc.end.offset));
    if (node.type !== "Array" && node.type !== "Object") return null;
    const value =
      node.type === "Array"
        ? node.elements.map((element) => convert(element.value, depth + 1))
        : new Map(node.members.map((member) => [nameOf(member), convert(member.value, depth + 1)]));
    nodes.set(value, node);
    return value;
  };
  return {
    value: convert(parseTree(text, Failure), 0),
    positionOf(parent, key) {
      const node = nodes.get(parent);
      if (node === undefined) return at({ line: 1, column: 1 });
      let child: { readonly value: ValueNode } | undefined;
      if (node.type === "Object") child = node.members.findLast((member) => nameOf(member) === key);
      if (node.type === "Array" && typeof key === "number") child = node.elements[key];
      return at((child?.value ?? node).loc.start);
    },
  };
}

/** Prints JSON without white space. */
export function printJson(value: Json): string {
  if (value instanceof JsonNumber) return value.text;
  if (isArray(value)) return `[${value.map(printJson).join(",")}]`;
  if (!isObject(value)) return JSON.stringify(value);
  return `{${Array.from(value, ([name, member]) => `${JSON.stringify(name)}:${printJson(member)}`).join(",")}}`;
}

const TOO_DEEP = `JSON is nested more than ${LIMITS.depth} levels deep`;

function parseTree(text: string, Failure: new (message: string) => Error): ValueNode {
  try {
    return parse(text, { mode: "json" }).body;
  } catch (error) {
    if (error instanceof RangeError) throw new Failure(TOO_DEEP);
    const { message, line, column } = error as Error & { line?: number; column?: number };
    if (line === undefined || column === undefined) throw error;
    throw new Failure(`invalid JSON at ${at({ line, column })}: ${message.replace(/\.? \(\d+:\d+\)$/, "")}`);
  }
}

function nameOf({ name }: { readonly name: { readonly type: string; readonly value?: string } }): string {
  return name.value!;
}

function at({ line, column }: { readonly line: number; readonly column: number }): string {
  return `line ${line}, column ${column}`;
}
