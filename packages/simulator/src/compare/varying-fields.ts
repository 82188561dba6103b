/** Recognizes the random ids among the fields that vary even between runs without faults. */
import type { Item } from "./items.ts";
import { type InputValues, NULL, plainOf } from "./values.ts";

type Runs = readonly (readonly Item[])[];

const ID_NAME = /(?:^|[._-])(?:u?u?ids?|token|nonce)(?:\[\])*$/i;
const TIME_NAME = /(?:^|[._-])(?:at|time|timestamp|date|hour|minute|ms)(?:\[\])*$/i;

/** Whether every value is random and is the primary key of a row, whatever its format. */
export function isReference(runs: Runs, path: string, input: InputValues): boolean {
  const refersToRows = (item: Item) => item.fields.get(path)?.every((value) => value === NULL || isKey(item, value));
  return isRandom(runs, path, input) && runs.flat().every((item) => refersToRows(item) ?? true);
}

export function isKey({ keys }: Item, value: string): boolean {
  return keys?.has(plainOf(value).toLowerCase()) ?? false;
}

/** Neither sign suffices: a race can change a `customerId`, and a bug can make an amount random. */
export function isRandomId(runs: Runs, path: string, input: InputValues): boolean {
  return ID_NAME.test(wordsOf(path)) && isRandom(runs, path, input);
}

export function hasIdOrTimeName(path: string): boolean {
  return [ID_NAME, TIME_NAME].some((pattern) => pattern.test(wordsOf(path)));
}

function wordsOf(path: string): string {
  return path.replace(/([a-z])([A-Z])/g, "$1_$2");
}

/** Whether no value other than null occurs in two runs, or in the input. */
function isRandom(runs: Runs, path: string, input: InputValues): boolean {
  const values = runs
    .flatMap((items) => [...new Set(items.flatMap(({ fields }) => fields.get(path) ?? []))])
    .filter((value) => value !== NULL);
  return values.length > 1 && new Set(values).size === values.length && !values.some((v) => input.has(plainOf(v)));
}
