/** Predicates on single activities, shared by the parts of a report. */
import type { Statement } from "../postgres/requests.ts";
import type { Activity } from "./activity.ts";

export type Produce = Extract<Activity, { kind: "produce" }>;
/** A request to the database or to an HTTP handler. */
export type Call = Extract<Activity, { kind: "query" | "http" }>;

export type CallIdentity = ({ readonly kind: "query" } & Statement) | Extract<Call, { kind: "http" }>;

/**
 * Matches timestamps, which differ between a call and its retry: a date with a time, or a Unix time in seconds or
 * milliseconds near the start of a simulation, which is 1,700,000,000.
 */
const TIME = /\d{4}-\d\d-\d\d[T ][\d:.]+|\b1(699|700)\d{6,9}\b/g;

/** Computed once per run, because a handler that keeps failing causes many thousands of transactions. */
const transactionEnds = new WeakMap<readonly Activity[], ReadonlyMap<Activity, Activity | undefined>>();

/** Activities that belong into the report, and what they show. */
export interface Finding {
  readonly activities: readonly Activity[];
  readonly remark?: string | undefined;
}

export function isCall(activity: Activity): activity is Call {
  return activity.kind === "query" || activity.kind === "http";
}

/** Whether it tries to change the database, the store or an HTTP service. */
export function isWrite(activity: Activity): activity is Call | Extract<Activity, { kind: "store" }> {
  return activity.kind === "store" || (isCall(activity) && activity.isWrite);
}

export function hasFailed(call: Call): boolean {
  return (
    call.response === "none" ||
    (call.kind === "query" ? call.error !== null : call.status === null || call.status >= 400)
  );
}

/** Returns a text that is the same for a call and its retry. */
export function identityOf(call: CallIdentity): string {
  const parts = call.kind === "query" ? [call.sql, call.parameters] : [call.method, call.url, call.body];
  return JSON.stringify(parts).replace(TIME, "");
}

/** Returns the statement, or the method and the URL. */
export function endpointOf(call: Call): string {
  return call.kind === "query" ? call.sql : `${call.method} ${call.url}`;
}

/** Returns the commit or rollback of the Kafka or database transaction that an activity is part of. */
export function transactionEnd(step: Activity, all: readonly Activity[]): Activity | undefined {
  return transactionEnds.getOrInsertComputed(all, () => transactionEndsOf(all)).get(step);
}

function transactionEndsOf(all: readonly Activity[]): Map<Activity, Activity | undefined> {
  const ends = new Map<Activity, Activity | undefined>();
  /** The nearest later activity that can end a transaction, by database connection, or by process for Kafka. */
  const nextEnds = new Map<number | string, Activity | undefined>();
  for (const each of all.toReversed()) {
    if (each.kind === "query" && each.isInTransaction) ends.set(each, nextEnds.get(each.connection));
    else if ("isTransactional" in each && each.isTransactional) ends.set(each, nextEnds.get(each.process));
    else if (each.kind === "rollback" || (each.kind === "query" && each.response !== "none")) {
      nextEnds.set(each.connection, each);
    } else if (each.kind === "endTransaction") nextEnds.set(each.process, each);
    else if (each.kind === "exit") nextEnds.delete(each.process);
  }
  return ends;
}

/** Whether a write to the store or to the database is durable. One that reports no rows is not. */
export function isStored(step: Activity, all: readonly Activity[]): boolean {
  if (step.kind !== "query") return step.kind === "store";
  if (step.result?.endsWith(" 0")) return false;
  const end = transactionEnd(step, all);
  return !hasFailed(step) && (!step.isInTransaction || (end?.kind === "query" && end.result === "COMMIT"));
}
