/**
 * Learns from several runs without faults what can be compared.
 *
 * Rows and records are compared as multisets, so their order never matters. A field takes part only if all of these
 * runs agree on it, together with the fields that were chosen before it. That excludes random ids, and also counters
 * that have the same values in every run, but on different rows. Serials and offsets are excluded even if the runs
 * agree, because a rollback or a repeated record shifts them.
 */
import { groupBy } from "@chronik/common";
import type { Collection, Item, Snapshot } from "./snapshot.ts";
import { type InputValues, NULL } from "./values.ts";

/** How the items of one collection are compared. */
export interface Rule {
  /** The fields whose values are not compared. Of those that are `nullness`, only their being null is. */
  readonly relaxed: ReadonlyMap<string, "nullness" | "ignored">;
  /** False for a topic whose records are repeated even without faults. */
  readonly isCounted: boolean;
}

/** The rules by title. A collection whose size varies without faults has null, and is not compared. */
export type Model = ReadonlyMap<string, Rule | null>;

export const EXACT: Rule = { relaxed: new Map(), isCounted: true };

const ID_NAME = /(?:^|[._-])(?:ids?|key)(?:\[\])?$|[a-z](?:Ids?|ID)(?:\[\])?$/;
const OFFSET_NAME = /(?:^|[._-])offset$|[a-z]Offset$/;
/** A field that has all the values of a serial is taken for a copy of it, if there are at least this many. */
const COPIED_SERIALS_MIN = 3;

export function modelOf(snapshots: readonly Snapshot[]): Model {
  const [first] = snapshots as [Snapshot];
  const serials = [...first.collections.values()].flatMap(({ items, serials }) =>
    serials.map((path) => valuesOf(items, path)),
  );
  const all = new Map(snapshots.flatMap(({ collections }) => [...collections]));
  return new Map(
    [...all].map(([title, collection]) => {
      const runs = snapshots.map(({ collections }) => collections.get(title)?.items ?? []);
      return [title, ruleOf(collection, runs, serials, first.input)];
    }),
  );
}

function ruleOf(
  collection: Collection,
  runs: readonly (readonly Item[])[],
  serials: readonly ReadonlySet<string>[],
  input: InputValues,
): Rule | null {
  const [first] = runs as [readonly Item[]];
  const isCounted = runs.every(({ length }) => length === first.length);
  if (!isCounted && (collection.kind !== "topic" || runs.some(({ length }) => length === 0))) return null;
  const paths = new Set(runs.flat().flatMap(({ fields }) => [...fields.keys()]));
  const candidates = [...paths].map((path) => {
    const values = valuesOf(first, path);
    const isInput = values.size > 0 && [...values].every((value) => input.has(value));
    const isGenerated =
      collection.serials.includes(path) ||
      OFFSET_NAME.test(path) ||
      serials.some((serial) => holdsSerial(path, values, isInput, serial));
    return { path, isInput, isGenerated, count: values.size };
  });
  // If two fields agree separately but not together, the one that identifies the input must remain.
  candidates.sort((one, other) => Number(other.isInput) - Number(one.isInput) || other.count - one.count);
  const relaxed = new Map<string, "nullness" | "ignored">([...paths].map((path) => [path, "ignored"]));
  const rule = { relaxed, isCounted };
  const agree = () => new Set(runs.map((items) => digestOf(items, rule))).size === 1;
  for (const { path, isGenerated } of candidates) {
    relaxed.delete(path);
    if (!isGenerated && agree()) continue;
    relaxed.set(path, "nullness");
    if (!agree()) relaxed.set(path, "ignored");
  }
  if (isCounted) return rule;
  // The sizes must differ by repetitions only, and not because the runs have processed different inputs.
  const identifying = candidates.filter(({ isInput, isGenerated, count }) => isInput && !isGenerated && count > 1);
  return identifying.length > 0 && identifying.every(({ path }) => !relaxed.has(path)) ? rule : null;
}

/** Whether a field appears to hold the values of a serial, alone or within a text such as `invoice-17`. */
function holdsSerial(
  path: string,
  values: ReadonlySet<string>,
  isInput: boolean,
  serial: ReadonlySet<string>,
): boolean {
  const list = [...values];
  if (list.length > 0 && list.every((value) => serial.has(value))) {
    return ID_NAME.test(path) || (values.size === serial.size && serial.size >= COPIED_SERIALS_MIN);
  }
  if (isInput || serial.size < COPIED_SERIALS_MIN) return false;
  const numbers = new Set(list.flatMap((value) => value.match(/\d+/g) ?? []));
  return [...serial].every((value) => numbers.has(value));
}

function valuesOf(items: readonly Item[], path: string): Set<string> {
  return new Set(items.flatMap(({ fields }) => fields.get(path) ?? []).filter((value) => value !== NULL));
}

/** Groups the items that are equal under a rule. The keys are readable, and appear in reports. */
export function groupsOf(items: readonly Item[], { relaxed }: Rule): Map<string, Item[]> {
  return groupBy(items, ({ fields }) => {
    const texts = [...fields].flatMap(([path, values]) => {
      const mode = relaxed.get(path);
      if (mode === "ignored") return [];
      const shown = values.map((value) => (mode === "nullness" && value !== NULL ? "*" : quoted(value)));
      return `${path}: ${shown.sort().join(" ")}`;
    });
    return `{ ${texts.sort().join(", ")} }`;
  });
}

function quoted(value: string): string {
  return /^[\w.<>/@-]+$/.test(value) ? value : JSON.stringify(value);
}

/** Returns a text that is the same for equal multisets, or for equal sets if the rule does not count. */
export function digestOf(items: readonly Item[], rule: Rule): string {
  const lines = [...groupsOf(items, rule)].map(([text, { length }]) => (rule.isCounted ? `${text} ${length}` : text));
  return lines.sort().join("\n");
}
