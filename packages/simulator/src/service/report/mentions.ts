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
      return parameters.includes(id) || isInValue([sql, ...parameters, ...returned].join(" "));
    }
    case "produce":
      return activity.records.some(({ key, value }) => isInKey(key) || isInValue(value));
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

export function isNumeric(id: string): boolean {
  return !Number.isNaN(Number(id));
}

function hasWord(text: string | null, word: string): boolean {
  const parts = text === null || word === "" ? [] : text.split(word);
  return parts.some((after, index) => index > 0 && !/[a-z\d]$/i.test(parts[index - 1]!) && !/^[a-z\d]/i.test(after));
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
