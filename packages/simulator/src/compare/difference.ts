/** Compares the result of a run with that of a run without faults. */
import { counted, shellWord } from "@chronik/common";
import { CheckError } from "../service/checks.ts";
import { clipped } from "../service/report/text.ts";
import { withoutKeys } from "./generated-keys.ts";
import { EXACT, textOf } from "./item-text.ts";
import type { Collection, Item, Snapshot } from "./items.ts";
import { wrongLinkOf } from "./links.ts";
import { groupsOf, lastWriteOf } from "./model.ts";
import { reusedKeyOf } from "./reused-keys.ts";
import type { Model, Rule } from "./rule.ts";
import { isPosition, plainOf } from "./values.ts";

/** Items that are equal, and how many of them the two runs have. */
interface Mismatch {
  readonly text: string;
  readonly expected: readonly Item[];
  readonly actual: readonly Item[];
}

interface CollectionDifference {
  readonly title: string;
  readonly collection: Collection;
  readonly rule: Rule;
  readonly missing: readonly Mismatch[];
  readonly extra: readonly Mismatch[];
  /** Descriptions of differing last writes, reused idempotency keys and wrong links. */
  readonly remarks: readonly string[];
}

export interface Difference {
  readonly collections: readonly CollectionDifference[];
  /** The topics that have more copies of an expected record. */
  readonly repeated: readonly string[];
  /** Number of mismatches. It is 0 if the run passes. */
  readonly size: number;
}

const EXAMPLES_MAX = 3;
const TEXT_MAX = 300;
const NOUNS = { table: "row", topic: "record", store: "value", http: "request" };
const REPEATED_REQUEST = "A repeated request takes effect twice, unless both have the same idempotency key.";

export function differenceOf(reference: Snapshot, snapshot: Snapshot, model: Model): Difference {
  const collections: CollectionDifference[] = [];
  const repeated: string[] = [];
  for (const [title, collection] of new Map([...reference.collections, ...snapshot.collections])) {
    const rule = model.get(title);
    if (rule === null) continue;
    const { isCounted } = rule ?? EXACT;
    const groupsIn = (run: Snapshot) => groupsOf(run.collections.get(title)?.items ?? [], rule ?? EXACT);
    const [before, after] = [groupsIn(reference), groupsIn(snapshot)];
    const all = [...new Set([...before.keys(), ...after.keys()])].map((text) => ({
      text,
      expected: (before.get(text) ?? []).slice(0, isCounted ? undefined : 1),
      actual: after.get(text) ?? [],
    }));
    const missing = all.filter(({ expected, actual }) => actual.length < expected.length);
    const surplus = all.filter(({ expected, actual }) => actual.length > expected.length);
    const isRepetition = ({ expected, actual }: Mismatch) =>
      expected.length > 0 || before.has(originalOf(actual[0]!, rule ?? EXACT));
    const extra = surplus.filter((mismatch) => collection.kind !== "topic" || !isRepetition(mismatch));
    if (extra.length < surplus.length) repeated.push(collection.name);
    const isEqual = missing.length + extra.length === 0;
    const runs = [reference, snapshot].map((run) => run.collections.get(title));
    const remarks = isEqual && rule ? changedLastWritesOf(rule, runs) : [];
    const reusedKey = reusedKeyOf(runs[1]?.items ?? [], rule ?? EXACT);
    if (reusedKey !== undefined) remarks.push(reusedKey);
    if (isEqual && remarks.length === 0) continue;
    collections.push({ title, collection, rule: rule ?? EXACT, missing, extra, remarks });
  }
  // A changed item would also change the texts of its links.
  if (collections.length === 0) collections.push(...wrongLinksOf(reference, snapshot, model));
  const size = collections.reduce(
    (sum, { missing, extra, remarks }) => sum + missing.length + extra.length + remarks.length,
    0,
  );
  return { collections, repeated, size };
}

function wrongLinksOf(reference: Snapshot, snapshot: Snapshot, model: Model): CollectionDifference[] {
  return [...snapshot.collections].flatMap(([title, collection]) => {
    const rule = model.get(title) ?? EXACT;
    const [text] = (rule.links ?? []).flatMap((link) => wrongLinkOf(link, reference, snapshot, model) ?? []);
    if (text === undefined) return [];
    const remarks = text.split("\n").map((line) => line.replace(/\S.*/, (rest) => clipped(rest, TEXT_MAX)));
    return { title, collection, rule, missing: [], extra: [], remarks };
  });
}

function changedLastWritesOf(rule: Rule, runs: readonly (Collection | undefined)[]): string[] {
  const changes = (rule.orderedUrls ?? []).flatMap((url) => {
    const [before, after] = runs.map((run) => lastWriteOf(run, url, rule) ?? "missing");
    if (before === after) return [];
    return `The last PUT or DELETE of ${url} is ${clipped(after!, TEXT_MAX)} instead of ${clipped(before!, TEXT_MAX)}.`;
  });
  return changes.slice(0, EXAMPLES_MAX);
}

/** Returns the text that a record would have if a consumer had stored its event id. */
function originalOf(item: Item, rule: Rule): string {
  const { fields } = item;
  const stored = new Map(fields);
  for (const path of rule.eventIds ?? []) {
    const values = fields.get(path)?.map((value) => value.replaceAll("<uuid>", "<row-uuid>"));
    if (values !== undefined) stored.set(path, values);
  }
  return textOf({ ...item, fields: stored }, rule);
}

/** Whether items have only changed, so that none was lost and none was added. */
export function hasOnlyChanges({ collections }: Difference): boolean {
  return collections.every(({ collection, missing, extra }) =>
    // The changed records may also be repeated.
    collection.kind === "topic" ? countOf(missing) === extra.length : countOf(missing) === countOf(extra),
  );
}

function countOf(list: readonly Mismatch[]): number {
  return list.reduce((sum, { expected, actual }) => sum + Math.abs(expected.length - actual.length), 0);
}

/** Returns the error for a difference. If it concerns one input, the report follows that input through the run. */
export function errorOf({ collections, repeated }: Difference, { input }: Snapshot): Error {
  const message = [
    `the result differs from a run without faults in ${collections.map(({ title }) => title).join(", ")}`,
    ...collections.flatMap(linesOf),
    ...collections.flatMap(({ remarks }) => remarks),
    ...collections.flatMap(changedFieldOf),
    ...(collections.some(hasRepeatedRequest) ? [REPEATED_REQUEST] : []),
    ...repeated.map((topic) => `topic ${topic} has repeated records: at-least-once delivery, not a failure`),
  ].join("\n");
  for (const { title, collection, missing, extra } of collections) {
    // An item that has changed was neither lost nor duplicated.
    if (missing.length > 0 === extra.length > 0) continue;
    const { expected, actual } = (missing[0] ?? extra[0])!;
    const values = [...(expected[0]?.fields ?? [])]
      .flatMap(([path, all]) => (isPosition(path) ? [] : all))
      .map(plainOf)
      .filter((value) => input.inputWith(value));
    // A number is more likely an amount than an id.
    const id = values.find((value) => Number.isNaN(Number(value))) ?? values[0];
    if (id === undefined) continue;
    return new CheckError(message, {
      problem: missing.length > 0 ? "lost" : "duplicated",
      inputs: [input.inputWith(id)!],
      ids: [id],
      allInputs: input.all,
      destination: { topic: collection.name, table: "the database", store: title, http: title }[collection.kind],
      outputs: actual.map(({ source }) => source),
    });
  }
  return new Error(message);
}

function linesOf({ title, collection, missing, extra }: CollectionDifference): string[] {
  const section = (list: readonly Mismatch[], sign: string, verb: string, adjective: string) => {
    if (list.length === 0) return [];
    const examples = list.slice(0, EXAMPLES_MAX).map(({ text, expected, actual }) => {
      const isInBoth = expected.length > 0 && actual.length > 0;
      const counts = isInBoth ? ` (${actual.length} instead of ${expected.length})` : "";
      return `  ${sign} ${clipped(text, TEXT_MAX)}${counts}`;
    });
    if (list.length > EXAMPLES_MAX) examples.push(`  and ${countOf(list.slice(EXAMPLES_MAX))} more`);
    return [`${title} ${verb} ${counted(countOf(list), `${adjective} ${NOUNS[collection.kind]}`)}:`, ...examples];
  };
  return [...section(missing, "-", "lacks", "expected"), ...section(extra, "+", "has", "unexpected")];
}

function hasRepeatedRequest({ collection, extra }: CollectionDifference): boolean {
  return collection.kind === "http" && extra.some(({ expected }) => expected.length > 0);
}

/** Names the field if an item has changed in only one. It may show a bug, so ignoring it is rarely suggested. */
function changedFieldOf({ collection, rule, missing, extra }: CollectionDifference): string[] {
  const expected = missing[0]?.expected[0];
  if (expected === undefined || expected.fields.size < 2) return [];
  const candidates = extra.map(({ actual }) => actual[0]!);
  const paths = [...withoutKeys(expected, rule.keyedObjects ?? []).fields.keys()];
  // Elements that have only moved also differ only in their values.
  const path = [...paths.filter(isPosition), ...paths].find((each) => {
    const relaxed: Rule = { ...rule, relaxed: new Map([...rule.relaxed, [each, "ignored"]]) };
    const [group] = groupsOf([expected, ...candidates], relaxed).values();
    return group!.length > 1;
  });
  if (path === undefined) return [];
  const noun = NOUNS[collection.kind];
  const name = `${collection.name}.${path}`;
  const line = `The first missing ${noun} differs from an unexpected one only in ${name}.`;
  const advice = `pass --ignore ${shellWord(name)}, or the option ignore.`;
  if (isPosition(path)) return [line, `That is the order of the elements. If it may vary, ${advice}`];
  return /offset$/i.test(path)
    ? [line, `If that is a Kafka offset, which a repeated record shifts, ${advice}`]
    : [line];
}
