import type { TimelineEvent } from "./timeline.ts";

/** An event as it was reported at the time, when its duration may not have been known yet. */
export interface ReportedEvent extends TimelineEvent {
  /** An event that `begins` lasts until one of the same kind and node `ends` it. */
  readonly phase?: "begins" | "ends" | undefined;
}

/**
 * Pairs begin and end events to compute durations. Events that are still open last until `toMs`.
 *
 * @param reported In ascending time order.
 */
export function withEnds(reported: readonly ReportedEvent[], toMs: number): TimelineEvent[] {
  const open = new Map<string, { endMs?: number }>();
  return reported.map(({ phase, ...rest }) => {
    const event: { -readonly [Name in keyof TimelineEvent]: TimelineEvent[Name] } = rest;
    if (phase === undefined) return event;
    const key = `${event.kind} ${event.node}`;
    const begun = open.get(key);
    // A second begin event continues the first.
    if (phase === "begins" && begun !== undefined) return event;
    if (phase === "begins") {
      event.endMs = toMs;
      open.set(key, event);
    } else if (begun !== undefined) {
      begun.endMs = event.atMs;
      open.delete(key);
    }
    return event;
  });
}

/**
 * Merges the reports of several nodes about one cluster. Each event appears as many times as any single node reported
 * it, at the earliest reported time.
 *
 * @param reports Each in ascending time order.
 */
export function mergeReports(reports: readonly (readonly ReportedEvent[])[]): ReportedEvent[] {
  const all = reports.flatMap((events, source) => events.map((event) => ({ event, source })));
  all.sort((one, other) => one.event.atMs - other.event.atMs);
  const counts = reports.map(() => new Map<string, number>());
  const merged = new Map<string, number>();
  return all.flatMap(({ event, source }) => {
    const key = `${event.kind} ${event.node} ${event.text}`;
    const count = (counts[source]!.get(key) ?? 0) + 1;
    counts[source]!.set(key, count);
    if (count <= (merged.get(key) ?? 0)) return [];
    merged.set(key, count);
    return [event];
  });
}

type Fields = Readonly<Record<string, unknown>>;

/** A comparator for `sort`. */
export function byTime(one: { readonly atMs: number }, other: { readonly atMs: number }): number {
  return one.atMs - other.atMs;
}

/** Formats a log entry as one line: `leader changed: orders-0, leader=2, leaderEpoch=1 (node 1 is fenced)`. */
export function eventText(message: string, fields: Fields = {}): string {
  const { topicPartition, reason, ...others } = fields;
  const named = Object.entries(others).map(([name, value]) => `${name}=${textOf(value)}`);
  const parts = topicPartition === undefined ? named : [textOf(topicPartition), ...named];
  const about = parts.length === 0 ? "" : `${message.includes(": ") ? "; " : ": "}${parts.join(", ")}`;
  return `${message}${about}${reason === undefined ? "" : ` (${textOf(reason)})`}`;
}

function textOf(value: unknown): string {
  if (value instanceof Error) return value.message;
  return typeof value === "object" && value !== null ? JSON.stringify(value) : String(value);
}
