/** Finds the activities whose data contains the id of an input. */
import type { Activity } from "./activity.ts";

/** Whether a statement, an HTTP request, a write to the store or a sent record contains the id. */
export function mentions(activity: Activity, id: string): boolean {
  const isInKey = (key: string | null) => hasWord(key, id);
  // In a value, a bare number is more likely an amount than an id.
  const isInValue = (value: string | null) => !isNumeric(id) && hasWord(value, id);
  switch (activity.kind) {
    case "store":
      return activity.writes.some(([key]) => isInKey(key));
    case "http":
      return isInKey(activity.url) || isInValue(activity.body);
    case "query": {
      const { sql, parameters, returned } = activity;
      const isParameter = parameters.some(
        (value, index) => value === id && (!isNumeric(id) || mayBeId(sql, index + 1)),
      );
      return isParameter || isInValue([sql, ...parameters, ...returned].join(" "));
    }
    case "produce":
      return activity.records.some(
        ({ key, value, headerValues = [] }) => isInKey(key) || [value, ...headerValues].some(isInValue),
      );
    default:
      return false;
  }
}

/**
 * Like {@link mentions}, but also finds an id in the values of the store, and a number in a returned row or in a JSON
 * field such as `orderId`. The database often generates the id of a row, which then appears nowhere else.
 */
export function mentionsGenerated(activity: Activity, id: string): boolean {
  if (mentions(activity, id)) return true;
  if (activity.kind === "query" && activity.returned.some((row) => row.split(" ").includes(id))) return true;
  return valuesOf(activity).some((value) => (isNumeric(id) ? idFieldsOf(value).includes(id) : hasWord(value, id)));
}

/** Whether the id occurs anywhere in the data, even as a number that may mean something else. */
export function mayMention(activity: Activity, id: string): boolean {
  return textsOf(activity).some((text) => hasWord(text, id));
}

/**
 * Returns a predicate for the activities that have a text of another input, and none of these. A numeric id alone does
 * not connect such an activity with its input: the number 7 in another order's INSERT may be that of its customer.
 */
export function belongsToOthers(own: readonly object[], all: readonly object[]): (activity: Activity) => boolean {
  const ownWords = new Set(own.flatMap(wordsOf));
  const holders = Map.groupBy(
    all.flatMap((input) => [...new Set(wordsOf(input))]),
    (word) => word,
  );
  return (activity) => {
    const words = textsOf(activity).flatMap(wordsOf);
    const distinctive = words.filter((word) => holders.get(word)?.length === 1);
    return distinctive.length > 0 && !distinctive.some((word) => ownWords.has(word));
  };
}

export function isNumeric(id: string): boolean {
  return !Number.isNaN(Number(id));
}

function hasWord(text: string | null, word: string): boolean {
  const parts = text === null || word === "" ? [] : text.split(word);
  return parts.some((after, index) => index > 0 && !/[a-z\d]$/i.test(parts[index - 1]!) && !/^[a-z\d]/i.test(after));
}

/** Returns the words in the texts of a value, without numbers. */
function wordsOf(value: unknown): string[] {
  if (typeof value === "string") return value.match(/[\w@.-]+/g)?.filter((word) => !isNumeric(word)) ?? [];
  return typeof value === "object" && value !== null && !ArrayBuffer.isView(value)
    ? Object.values(value).flatMap(wordsOf)
    : [];
}

/** False if the statement shows that the parameter at this position belongs to a column such as `quantity`. */
function mayBeId(sql: string, position: number): boolean {
  const marker = new RegExp(`\\$${position}(?!\\d)`);
  const [, names, tuples = ""] = /\binsert\s+into\s[^(]+\(([^)]+)\)\s*values\s*(.*)/is.exec(sql) ?? [];
  const tuple = tuples
    .match(/\([^()]*\)/g)
    ?.find((each) => marker.test(each))
    ?.split(",");
  const columns = names?.split(",");
  const column =
    tuple !== undefined && tuple.length === columns?.length
      ? columns[tuple.findIndex((each) => marker.test(each))]
      : new RegExp(`(\\w+)"?\\s*[-+=]\\s*${marker.source}`).exec(sql)?.[1];
  return column === undefined || /(id|key|no|number|ref)"?\s*$/i.test(column);
}

function textsOf(activity: Activity): (string | null)[] {
  if (activity.kind === "store") return activity.writes.flatMap(([key, json]) => [key, json ?? null]);
  if (activity.kind === "query") return [activity.sql, ...activity.parameters, ...activity.returned];
  if (activity.kind === "http") return [activity.url, activity.body];
  if (activity.kind !== "produce") return [];
  return activity.records.flatMap(({ key, value, headerValues = [] }) => [key, value, ...headerValues]);
}

function valuesOf(activity: Activity): string[] {
  if (activity.kind === "store") return activity.writes.flatMap(([, json]) => json ?? []);
  if (activity.kind === "produce") return activity.records.flatMap(({ value }) => value ?? []);
  if (activity.kind === "query") return activity.parameters.flatMap((value) => value ?? []);
  return activity.kind === "http" ? [activity.body] : [];
}

function idFieldsOf(json: string): string[] {
  return [...json.matchAll(/(?:["_]id|Id|ID)"\s*:\s*"?(-?[\d.]+)/g)].map(([, value]) => value!);
}
