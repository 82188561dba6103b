import { plainInteger, zonedTime } from "../format.ts";

export interface ResetTarget {
  /** The `to` parameter of the preview, or null while the input is missing or invalid. */
  readonly to: string | null;
  readonly problem: string | null;
}

/** @param given The text of the offset or the local time, or undefined if the viewer has not used the field. */
export function targetOf(position: string, given: string | undefined): ResetTarget {
  if (position !== "offset" && position !== "time") return { to: position, problem: null };
  if (given === undefined) return { to: null, problem: null };
  if (position === "offset") {
    const to = plainInteger(given);
    return { to, problem: to === null ? "The offset must be a whole number, such as 1000 or 1,000." : null };
  }
  const ms = Date.parse(given);
  if (ms >= 0 && ms < Date.UTC(10_000)) return { to: new Date(ms).toISOString().replace(".000Z", "Z"), problem: null };
  return { to: null, problem: "Enter a date and a time from 1970 to 9999." };
}

/** The node repeats the time of `to` in UTC, but the viewer has entered it in local time. */
export function inLocalTime(sentence: string, to: string | null): string {
  return to?.endsWith("Z") ? sentence.replaceAll(to, zonedTime(Date.parse(to))) : sentence;
}
