import type { Query } from "../address.ts";

/** The start position of the list: backward from the newest record, or forward from a given point. */
export const START_POSITIONS = ["newest", "oldest", "offset", "time"] as const;
export type StartPosition = (typeof START_POSITIONS)[number];

export function startPositionOf({ from, live }: Query): StartPosition {
  if (live !== undefined) return "newest";
  return START_POSITIONS.find((position) => position === from) ?? "newest";
}

/** Builds the API query from the address. Invalid values are ignored. */
export function recordQueryOf(query: Query): Readonly<Record<string, string | undefined>> {
  const position = startPositionOf(query);
  const timestampMs = timeOfAddress(query.time);
  return {
    partition: integerOrUndefined(query.partition),
    ...filtersOf(query),
    offset: position === "oldest" ? "0" : position === "offset" ? (integerOrUndefined(query.offset) ?? "0") : undefined,
    timestamp: position === "time" ? String(Number.isNaN(timestampMs) ? 0 : timestampMs) : undefined,
  };
}

/** Returns the parameters that select records. They apply to every page, and to following. */
export function filtersOf({ search, key, header, field, aborted }: Readonly<Partial<Query>>) {
  return { search, key, header, field, aborted: aborted === undefined ? undefined : "true" };
}

export function isSearching({ search, key, header, field }: Query): boolean {
  return [search, key, header, field].some(Boolean);
}

function integerOrUndefined(text: string | undefined): string | undefined {
  return /^\d{1,19}$/.test(text ?? "") ? text : undefined;
}

/** Returns NaN for an impossible date. A time without a zone is UTC, so that it is the same for all viewers. */
function timeOfAddress(text = ""): number {
  const [, date, time = "00:00", zone = "Z"] =
    /^(\d{4}-\d\d-\d\d)(?:[T ]([\d:.]+)(Z|[+-]\d\d:?\d\d)?)?$/.exec(text) ?? [];
  const exists = date !== undefined && new Date(date).toJSON()?.startsWith(date);
  return exists ? Date.parse(`${date}T${time}${zone}`) : Number.NaN;
}

/** Converts the address's UTC time, which is the same for all viewers, to local time for the input field. */
export function toField(utc: string | undefined): string {
  const ms = timeOfAddress(utc);
  if (Number.isNaN(ms)) return "";
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}

export function fromField(local: string): string {
  const ms = Date.parse(local);
  return Number.isNaN(ms) ? "" : new Date(ms).toISOString().replace(".000Z", "Z");
}
