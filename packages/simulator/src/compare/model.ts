/**
 * Learns from several runs without faults what can be compared.
 *
 * Rows and records are compared as multisets, so their order never matters. A field takes part only if all of these
 * runs agree on it, together with the fields that were chosen before it. That excludes random ids, and also counters
 * that have the same values in every run, but on different rows. Values of a sequence are excluded even if the runs
 * agree, because a rollback shifts them. Any other excluded field is unexplained, and makes the result inconclusive.
 */
import { findKeyedObjects, withoutKeys } from "./generated-keys.ts";
import { textOf } from "./item-text.ts";
import type { Collection, Item, Snapshot } from "./items.ts";
import type { Model, Relaxation, Rule } from "./rule.ts";
import { followsSequence, SERIAL_TEMPLATES, templatesOf } from "./sequences.ts";
import { timeLikeNumbersOf } from "./time-like-numbers.ts";
import { type InputValues, isPosition, NULL, plainOf, STRUCTURES } from "./values.ts";
import { isRandomId, isReference } from "./varying-fields.ts";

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
  return write && textOf(write.item, rule);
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
    const isInput = values.size > 0 && !isPosition(path) && [...values].every((value) => input.has(plainOf(value)));
    const [plain, shiftedValues] = [valuesOf(runs.flat(), path), valuesOf(shifted, path)];
    // A service may insert the input's ids into a serial column.
    const isSerial = collection.serials.includes(path) && !(isInput && shiftedValues.size > 0);
    const isGenerated = isSerial || followsSequence(plain, shiftedValues);
    const isBare = isSerial && [...plain].every((value) => /^"?-?\d+"?$/.test(value));
    const templates = isBare ? SERIAL_TEMPLATES : isGenerated ? templatesOf(plain, shiftedValues) : undefined;
    return { path, isInput, isGenerated, templates, count: isPosition(path) ? 0 : values.size };
  });
  // If two fields agree separately but not together, the one that identifies the input must remain.
  candidates.sort((one, other) => Number(other.isInput) - Number(one.isInput) || other.count - one.count);
  const relaxed = new Map<string, Relaxation>([...paths].map((path) => [path, "ignored"]));
  const rule = { relaxed, isCounted };
  const agree = () => new Set(runs.map((items) => digestOf(items, rule))).size === 1;
  const unexplained: string[] = [];
  for (const { path, isGenerated, templates } of candidates) {
    relaxed.delete(path);
    if (!isGenerated && agree()) continue;
    const mode = isGenerated ? templates : randomIdModeOf(runs, path, input);
    relaxed.set(path, mode ?? "ignored");
    if (mode !== undefined && agree()) continue;
    relaxed.set(path, "ignored");
    unexplained.push(path);
  }
  if (isCounted) return { ...rule, unexplained };
  // The sizes must differ by repetitions only, and not because the runs have processed different inputs.
  const identifying = candidates.filter(({ isInput, isGenerated, count }) => isInput && !isGenerated && count > 1);
  return identifying.length > 0 && identifying.every(({ path }) => !relaxed.has(path))
    ? { ...rule, unexplained }
    : null;
}

function randomIdModeOf(runs: readonly (readonly Item[])[], path: string, input: InputValues): Relaxation | undefined {
  if (isReference(runs, path, input)) return "reference";
  return isRandomId(runs, path, input) ? "nullness" : undefined;
}

function valuesOf(items: readonly Item[], path: string): Set<string> {
  const values = items.flatMap(({ fields }) => fields.get(path) ?? []);
  return new Set(values.filter((value) => value !== NULL && !STRUCTURES.includes(value)));
}

/** Groups the items that are equal under a rule. The keys are readable, and appear in reports. */
export function groupsOf(items: readonly Item[], rule: Rule): Map<string, Item[]> {
  const groups = Map.groupBy(items, (item) => textOf(item, rule));
  // A retry may differ from its original in a field that is not compared, such as a nonce.
  const withoutRetries = (group: Item[]) => [...new Map(group.map((each) => [each.repeatKey ?? each, each])).values()];
  for (const [text, group] of groups) if (group.some((each) => each.repeatKey)) groups.set(text, withoutRetries(group));
  return groups;
}

/** Returns a text that is the same for equal multisets, or for equal sets if the rule does not count. */
export function digestOf(items: readonly Item[], rule: Rule): string {
  const lines = [...groupsOf(items, rule)].map(([text, { length }]) => (rule.isCounted ? `${text} ${length}` : text));
  return lines.sort().join("\n");
}
