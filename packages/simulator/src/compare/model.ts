/**
 * Learns from several runs without faults what can be compared.
 *
 * Rows and records are compared as multisets, so their order never matters. A field takes part only if all of these
 * runs agree on it, together with the fields that were chosen before it. That excludes random ids, and also counters
 * that have the same values in every run, but on different rows. Serials and offsets are excluded even if the runs
 * agree, because a rollback or a repeated record shifts them.
 */
import { findKeyedObjects, withoutKeys } from "./generated-keys.ts";
import { followsSequence } from "./sequences.ts";
import type { Collection, Item, Snapshot } from "./snapshot.ts";
import { timeLikeNumbersOf, unmaskedOf } from "./time-like-numbers.ts";
import { type InputValues, NULL, plainOf, STRUCTURES } from "./values.ts";
import { hasStableTally, isKey, isReference, looksGenerated, stableValuesOf } from "./varying-fields.ts";

/**
 * What is compared of a field that varies: nothing, whether it is null, whether it is also the primary key of a row, or
 * the values in a set.
 */
export type Relaxation = "ignored" | "nullness" | "reference" | ReadonlySet<string>;

/** How the items of one collection are compared. */
export interface Rule {
  /** The fields whose values are not compared in full. */
  readonly relaxed: ReadonlyMap<string, Relaxation>;
  /** The relaxed fields in which each value must still occur as often as without faults. */
  readonly tallied?: readonly string[];
  /** The relaxed fields that do not look like ids or times, so that omitting them may hide a bug. */
  readonly unexplained?: readonly string[];
  /** False for a topic whose records are repeated even without faults. */
  readonly isCounted: boolean;
  /** The paths of the objects whose property names are generated. */
  readonly keyedObjects?: readonly string[];
  /** The fields in which a repeated record may have a new UUID that no row has as its key. */
  readonly eventIds?: readonly string[];
  /** The URLs whose last PUT or DELETE is compared. */
  readonly orderedUrls?: readonly string[];
  /** The fields whose numbers only look like the current time, and are compared without the mask. */
  readonly unmasked?: readonly string[];
}

/** The rules by title. A collection whose size varies without faults has null, and is not compared. */
export type Model = ReadonlyMap<string, Rule | null>;

export const EXACT: Rule = { relaxed: new Map(), isCounted: true };

const OFFSET_NAME = /(?:^|[._-])offset$|[a-z]Offset$/;

/** @param shifted The result of a run with advanced sequences, if there is one. */
export function modelOf(snapshots: readonly Snapshot[], shifted?: Snapshot): Model {
  const [first] = snapshots as [Snapshot];
  const all = new Map(snapshots.flatMap(({ collections }) => [...collections]));
  return new Map(
    [...all].map(([title, collection]) => {
      const runs = snapshots.map(({ collections }) => collections.get(title)?.items ?? []);
      const keyedObjects = findKeyedObjects(runs[0]!, runs.slice(1).flat());
      const renamed = (items: readonly Item[] = []) => items.map((item) => withoutKeys(item, keyedObjects));
      const rule = ruleOf(collection, runs.map(renamed), renamed(shifted?.collections.get(title)?.items), first.input);
      if (rule === null) return [title, null];
      const collections = snapshots.map((each) => each.collections.get(title));
      // Only a delay of the input makes the clocks of the runs differ.
      const unmasked = first.input.all.length === 0 ? [] : stableNumbersOf(runs, { ...rule, keyedObjects });
      const full = { ...rule, keyedObjects, unmasked };
      return [title, { ...full, orderedUrls: orderedUrlsOf(collections, full) }];
    }),
  );
}

function stableNumbersOf(runs: readonly (readonly Item[])[], rule: Rule): string[] {
  const unmasked: string[] = [];
  for (const path of timeLikeNumbersOf(runs[0]!).filter((each) => !rule.relaxed.has(each))) {
    const digests = runs.map((items) => digestOf(items, { ...rule, unmasked: [...unmasked, path] }));
    if (new Set(digests).size === 1) unmasked.push(path);
  }
  return unmasked;
}

/** Omits the URLs on whose last write the runs disagree, as they do if the service sends its requests concurrently. */
function orderedUrlsOf(runs: readonly (Collection | undefined)[], rule: Rule): string[] {
  return (runs[0]?.lastWrites ?? [])
    .filter(({ url, isOrdered }) => isOrdered && new Set(runs.map((run) => lastWriteOf(run, url, rule))).size === 1)
    .map(({ url }) => url);
}

/** Returns the text of the last PUT or DELETE of a URL under a rule. */
export function lastWriteOf(collection: Collection | undefined, url: string, rule: Rule): string | undefined {
  const write = collection?.lastWrites?.find((each) => each.url === url);
  return write && [...groupsOf([write.item], rule).keys()][0];
}

function ruleOf(
  collection: Collection,
  runs: readonly (readonly Item[])[],
  shifted: readonly Item[],
  input: InputValues,
): Rule | null {
  const [first] = runs as [readonly Item[]];
  const isCounted = runs.every(({ length }) => length === first.length);
  if (!isCounted && (collection.kind !== "topic" || runs.some(({ length }) => length === 0))) return null;
  const paths = new Set(runs.flat().flatMap(({ fields }) => [...fields.keys()]));
  const candidates = [...paths].map((path) => {
    const values = valuesOf(first, path);
    const isInput = values.size > 0 && [...values].every((value) => input.has(value));
    const shiftedValues = valuesOf(shifted, path);
    // A service may insert the input's ids into a serial column.
    const isSerial = collection.serials.includes(path) && !(isInput && shiftedValues.size > 0);
    const isGenerated =
      isSerial || OFFSET_NAME.test(path) || followsSequence(valuesOf(runs.flat(), path), shiftedValues);
    return { path, isInput, isGenerated, count: values.size };
  });
  // If two fields agree separately but not together, the one that identifies the input must remain.
  candidates.sort((one, other) => Number(other.isInput) - Number(one.isInput) || other.count - one.count);
  const relaxed = new Map<string, Relaxation>([...paths].map((path) => [path, "ignored"]));
  const rule = { relaxed, isCounted };
  const agree = () => new Set(runs.map((items) => digestOf(items, rule))).size === 1;
  for (const { path, isGenerated } of candidates) {
    relaxed.delete(path);
    if (!isGenerated && agree()) continue;
    relaxed.set(path, "nullness");
    if (!agree()) relaxed.set(path, "ignored");
  }
  // A second pass, so that a partial comparison never displaces a full one.
  const [tallied, unexplained]: [string[], string[]] = [[], []];
  for (const { path, isGenerated } of candidates) {
    const fallback = relaxed.get(path);
    if (isGenerated || fallback === undefined) continue;
    const partial = isReference(runs, path) ? "reference" : stableValuesOf(runs, path);
    if (partial !== undefined) {
      relaxed.set(path, partial);
      if (agree()) continue;
      relaxed.set(path, fallback);
    }
    if (looksGenerated(runs, path)) continue;
    (isCounted && hasStableTally(runs, path) ? tallied : unexplained).push(path);
  }
  if (isCounted) return { ...rule, tallied, unexplained };
  // The sizes must differ by repetitions only, and not because the runs have processed different inputs.
  const identifying = candidates.filter(({ isInput, isGenerated, count }) => isInput && !isGenerated && count > 1);
  return identifying.length > 0 && identifying.every(({ path }) => !relaxed.has(path))
    ? { ...rule, unexplained }
    : null;
}

function valuesOf(items: readonly Item[], path: string): Set<string> {
  const values = items.flatMap(({ fields }) => fields.get(path) ?? []);
  return new Set(values.filter((value) => value !== NULL && !STRUCTURES.includes(value)).map(plainOf));
}

/** Groups the items that are equal under a rule. The keys are readable, and appear in reports. */
export function groupsOf(items: readonly Item[], { relaxed, keyedObjects = [], unmasked }: Rule): Map<string, Item[]> {
  const groups = Map.groupBy(items, (item) => {
    const texts = [...withoutKeys(item, keyedObjects).fields].flatMap(([path, values]) => {
      const mode = relaxed.get(path);
      if (mode === "ignored") return [];
      const compared = (unmasked?.includes(path) && unmaskedOf(item, path)) || values;
      const shown = compared.map((value) => shownOf(item, value, mode));
      return `${path}: ${shown.sort().join(" ")}`;
    });
    return `{ ${texts.sort().join(", ")} }`;
  });
  // A retry may differ from its original in a field that is not compared, such as a nonce.
  const withoutRetries = (group: Item[]) => [...new Map(group.map((each) => [each.repeatKey ?? each, each])).values()];
  for (const [text, group] of groups) if (group.some((each) => each.repeatKey)) groups.set(text, withoutRetries(group));
  return groups;
}

function shownOf(item: Item, value: string, mode: Relaxation | undefined): string {
  if (mode === undefined || value === NULL || (typeof mode === "object" && mode.has(value))) return quoted(value);
  if (mode === "reference") return isKey(item, value) ? "<row-id>" : "<id>";
  return "*";
}

function quoted(value: string): string {
  return /^[\w.<>/@-]+$|^"/.test(value) || STRUCTURES.includes(value) ? value : JSON.stringify(value);
}

/** Returns a text that is the same for equal multisets, or for equal sets if the rule does not count. */
export function digestOf(items: readonly Item[], rule: Rule): string {
  const lines = [...groupsOf(items, rule)].map(([text, { length }]) => (rule.isCounted ? `${text} ${length}` : text));
  return lines.sort().join("\n");
}
