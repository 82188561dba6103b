/** Writes a row, record or request as a text that is the same for equal items. The texts also appear in reports. */
import { withoutKey, withoutKeys } from "./generated-keys.ts";
import type { Item } from "./items.ts";
import type { Relaxation, Rule } from "./rule.ts";
import { matchTemplate } from "./sequences.ts";
import { NULL, type Origin, type Place, STRUCTURES } from "./values.ts";
import { isKey } from "./varying-fields.ts";

export const EXACT: Rule = { relaxed: new Map(), isCounted: true };

/**
 * The fields of each array element, and of each property with a generated name, are in braces of their own. Otherwise
 * two elements could swap a value without changing the text.
 *
 * @param marked A value to show as `<this id>`.
 */
export function textOf(item: Item, { relaxed, keyedObjects = [], unmasked }: Rule, marked?: Origin): string {
  const { fields, origins } = withoutKeys(item, keyedObjects);
  const isElement = ({ isElement, parent }: Place) =>
    isElement || (keyedObjects.length > 0 && keyedObjects.includes(`${withoutKey(parent!.path, keyedObjects)}.`));
  const root: Element = { texts: [], children: [] };
  const elements = new Map<Place, Element>();
  const elementAt = (place: Place): Element => {
    if (place.parent === undefined) return root;
    if (!isElement(place)) return elementAt(place.parent);
    return elements.getOrInsertComputed(place, () => {
      const element: Element = { texts: [], children: [] };
      elementAt(place.parent!).children.push(element);
      return element;
    });
  };
  for (const [path, values] of fields) {
    const mode = relaxed.get(path);
    if (mode === "ignored") continue;
    for (const [at, origin] of origins.get(path)!.entries()) {
      const value = unmasked?.includes(path) ? origin.unmasked : values[at]!;
      elementAt(origin.place).texts.push(`${path}: ${origin === marked ? "<this id>" : shownOf(item, value, mode)}`);
    }
  }
  return print(root);
}

interface Element {
  readonly texts: string[];
  readonly children: Element[];
}

function print({ texts, children }: Element): string {
  return `{ ${[...texts.sort(), ...children.map(print).sort()].join(", ")} }`;
}

function shownOf(item: Item, value: string, mode: Relaxation | undefined): string {
  if (mode === undefined || value === NULL) return quoted(value);
  if (typeof mode === "object") return quoted(matchTemplate(value, mode)?.template ?? value);
  if (mode === "reference") return isKey(item, value) ? "<row-id>" : "<id>";
  return "*";
}

function quoted(value: string): string {
  return /^[\w.<>/@*-]+$|^"/.test(value) || STRUCTURES.includes(value) ? value : JSON.stringify(value);
}
