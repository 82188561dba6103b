/** Turns rows and records into flat fields, and masks the values that are evidently generated. */
import { isUtf8 } from "node:buffer";
import { types } from "node:util";
import { WALL_START_MS } from "../machine/sim-clock.ts";
import { digitsOf, exactTextOf, jsonOf } from "./exact-numbers.ts";

/**
 * The values by path, such as `value.items[].sku`. A path has several values if it leads through an array. A string is
 * in quotes if it could be taken for another type.
 */
export type Fields = ReadonlyMap<string, readonly string[]>;

/** A property or an array element within an item. */
export interface Place {
  readonly path: string;
  readonly parent?: Place;
  /** Whether its path does not identify it, because it is in an array or its name is masked. */
  readonly isElement?: boolean;
}

/** Where a value of a field comes from. */
export interface Origin {
  readonly place: Place;
  readonly unmasked: string;
}

export interface Flattened {
  readonly fields: Fields;
  /** For each path, the origins of its values, in the same order. */
  readonly origins: ReadonlyMap<string, readonly Origin[]>;
}

/** Ends the path of the field that holds the indexes of an array's elements. Ignoring that field ignores the order. */
export const POSITION = "[#]";

export function isPosition(path: string): boolean {
  return path.endsWith(POSITION) && !path.endsWith(`\\${POSITION}`);
}

export const NULL = "null";
/** Marks a string within JSON that holds JSON itself, and so has the same fields as an object or array in its place. */
const JSON_TEXT = "<json-text>";
/** The placeholders that a field has for an empty array, an empty object, or a string that holds JSON. */
export const STRUCTURES: readonly string[] = ["[]", "{}", JSON_TEXT];
const AMBIGUOUS = /^(?:-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null|<json-text>)$|^(?:"|0x)/;

export const UUID: RegExp = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
const ISO_TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d(?::?\d\d)?)?/g;
/** Seconds to nanoseconds since 1970, within four months after the simulated time starts. */
const EPOCH_TIME = /(?<![\d.])170\d{7}(?:\d{3}){0,3}(?:\.\d+)?(?!\d)/g;

/** A time that is further from the start, such as a due date, is compared unless it varies without faults. */
const CURRENT_MS = 86_400_000;

export function isMasked(value: string): boolean {
  return /<(uuid|row-uuid|time)>/.test(value);
}

function isDistant(timeMs: number): boolean {
  return Number.isNaN(timeMs) || Math.abs(timeMs - WALL_START_MS) > CURRENT_MS;
}

/** Flattens a value. Text that holds a JSON object or array has the fields of that object or array. */
export function flatten(root: unknown, mask: (text: string) => string = (text) => text): Flattened {
  const fields = new Map<string, string[]>();
  const origins = new Map<string, Origin[]>();
  const add = (place: Place, unmasked: string, path = place.path) => {
    fields.getOrInsert(path, []).push(mask(unmasked));
    origins.getOrInsert(path, []).push({ place, unmasked });
  };
  const visit = (place: Place, given: unknown, isWithinJson: boolean): void => {
    const text = typeof given === "string" ? given : exactTextOf(given);
    const value = text === undefined ? given : (jsonOf(text) ?? text);
    if (typeof value === "string") add(place, AMBIGUOUS.test(value) ? JSON.stringify(value) : value);
    else if (types.isDate(value)) add(place, value.toJSON() ?? "infinity");
    else if (types.isUint8Array(value)) add(place, hexOf(value));
    else if (typeof value !== "object" || value === null || digitsOf(value) !== undefined) {
      add(place, digitsOf(value) ?? String(value ?? NULL));
    } else {
      const { path } = place;
      const isArray = Array.isArray(value);
      const entries = Object.entries(value);
      if (isWithinJson && text !== undefined) add(place, JSON_TEXT);
      if (entries.length === 0) add(place, isArray ? "[]" : "{}");
      for (const [key, each] of entries) {
        const name = path === "" ? key : mask(key);
        const next = isArray ? `${path}[]` : path === "" ? key : `${path}.${segmentOf(name)}`;
        const child = { path: next, parent: place, isElement: isArray || name !== key };
        if (isArray && entries.length > 1) add(child, key, path + POSITION);
        visit(child, each, isWithinJson || text !== undefined);
      }
    }
  };
  visit({ path: "" }, root, false);
  return { fields, origins };
}

export function fieldsOf(root: unknown): Fields {
  return flatten(root).fields;
}

export function unmaskedOf({ origins }: Flattened, path: string): string[] {
  return origins.get(path)?.map(({ unmasked }) => unmasked) ?? [];
}

/** Escapes a property name, so that `{ "a.b": 1 }` has another path than `{ a: { b: 1 } }`. */
export function segmentOf(name: string): string {
  return name.replace(/[\\.[]/g, "\\$&");
}

/** Returns the value of a field without its type. An id may be a number in the input and a string in a row. */
export function plainOf(value: string): string {
  return value.startsWith('"') ? JSON.parse(value) : value;
}

/** Returns the strings, numbers and other scalars within a value, without their types. */
export function scalarsOf(root: unknown): string[] {
  const values = [...fieldsOf(root)].flatMap(([path, all]) => (isPosition(path) ? [] : all));
  return values.filter((value) => !STRUCTURES.includes(value)).map(plainOf);
}

/** Returns the text of bytes if they are valid UTF-8. Decoding other bytes would make different values equal. */
export function dataOf(bytes: Uint8Array | null): string | Uint8Array | null {
  return bytes !== null && isUtf8(bytes) ? Buffer.from(bytes).toString() : bytes;
}

/** A UUID in binary data remains text, so that it can be masked. */
function hexOf(bytes: Uint8Array): string {
  const parts = Buffer.from(bytes)
    .toString("latin1")
    .split(new RegExp(`(${UUID.source})`, "i"));
  return `0x${parts.map((part, at) => (at % 2 === 1 ? part : Buffer.from(part, "latin1").toString("hex"))).join(" ")}`;
}

/** The values that occur in the input. They are never taken for generated values. */
export class InputValues {
  readonly all: readonly object[];
  /** The UUIDs that `mask` has replaced, in lowercase. */
  readonly maskedUuids: Set<string> = new Set();
  /** The inputs that contain a value. */
  readonly #inputs = new Map<string, Set<object>>();
  readonly #literals = new Set<string | number>();

  /**
   * @param inputs Each input record or request of the run, with the part of it that the service receives.
   * @param declared The whole input of the simulation. A run that omits some of it must mask the same values.
   */
  constructor(inputs: readonly (readonly [input: object, content: unknown])[], declared: unknown) {
    this.all = inputs.map(([input]) => input);
    for (const [input, content] of inputs) {
      for (const value of scalarsOf(content)) {
        this.#inputs.getOrInsertComputed(value, () => new Set()).add(input);
      }
    }
    for (const value of scalarsOf(declared)) {
      for (const uuid of value.match(UUID) ?? []) this.#literals.add(uuid.toLowerCase());
      for (const time of value.match(ISO_TIME) ?? []) this.#literals.add(Date.parse(time));
      for (const time of value.match(EPOCH_TIME) ?? []) this.#literals.add(time);
    }
  }

  has(value: string): boolean {
    return this.#inputs.has(value);
  }

  inputsWith(value: string): object[] {
    return [...(this.#inputs.get(value) ?? [])];
  }

  /** Returns the input that contains a value, if exactly one does. */
  inputWith(value: string): object | undefined {
    const inputs = this.#inputs.get(value);
    return inputs?.size === 1 ? [...inputs][0] : undefined;
  }

  /**
   * Replaces the UUIDs and current times that the input does not contain.
   *
   * @param keys The primary keys of all rows. A UUID that identifies a row differs from one that refers to nothing.
   */
  readonly mask = (text: string, keys?: ReadonlySet<string>): string =>
    text
      .replace(UUID, (uuid) => {
        if (this.#literals.has(uuid.toLowerCase())) return uuid;
        this.maskedUuids.add(uuid.toLowerCase());
        return keys?.has(uuid.toLowerCase()) ? "<row-uuid>" : "<uuid>";
      })
      .replace(ISO_TIME, (time) =>
        this.#literals.has(Date.parse(time)) || isDistant(Date.parse(time)) ? time : "<time>",
      )
      .replace(EPOCH_TIME, (time) =>
        this.#literals.has(time) || isDistant(1000 * Number(time.slice(0, 10))) ? time : "<time>",
      );
}
