import { counted } from "@chronik/common";
import type { Effect, HttpEvent, QueryEvent } from "../journal.ts";
import type { Statement } from "../postgres/requests.ts";
import type { Activity, Offsets, Outcome } from "./activity.ts";
import { clipped, durationText, exitText, faultText, listText, targetOf } from "./text.ts";

/** Ids can share a long prefix, so a parameter of this length is shown whole. */
const UUID_LENGTH = 36;

/** Shorter waits occur in most runs, because the check holds the database while it reads the topics. */
export const DATABASE_WAIT_MS_MIN = 300;

/** Returns the name of the process or broker that acts. */
export function actorOf(activity: Activity): string {
  return activity.kind === "fault" ? targetOf(activity.fault) : activity.process;
}

/** Completes a sentence that starts with {@link actorOf}. */
export function activityText(activity: Activity): string {
  switch (activity.kind) {
    case "start":
      return "starts";
    case "exit":
      return exitText(activity.exit);
    case "output":
      return `prints ${clipped(activity.text, 200)}`;
    case "fault": {
      const { phase, fault, before } = activity;
      const moment = before === undefined ? "" : `, just before ${effectText(before)}`;
      return `${phase === "begins" ? faultText(fault) : "recovers"} [fault ${fault.id}]${moment}`;
    }
    case "query":
      return queryText(activity);
    case "rollback":
      return "has its database transaction rolled back, because the connection closed";
    case "http":
      return httpText(activity);
    case "leave":
      return `leaves group ${activity.group}`;
    case "leaders":
      return "refreshes its metadata";
    case "store": {
      const stored = activity.writes.flatMap(([key, json]) =>
        json ? `${clipped(key, 60)} = ${clipped(json, 40)}` : [],
      );
      const deleted = activity.writes.flatMap(([key, json]) => (json ? [] : clipped(key, 60)));
      return [
        ...(stored.length > 0 ? [`stores ${listText(stored, 2)}`] : []),
        ...(deleted.length > 0 ? [`deletes ${listText(deleted, 2)}`] : []),
      ].join(" and ");
    }
    case "position":
      return `starts reading ${activity.partition} at offset ${activity.offset}`;
    case "fetch":
      return `fetches ${offsetsText(activity)}`;
    case "acknowledge":
      return `${activity.type} ${offsetsText(activity)}${outcomeText(activity)}`;
    case "commit": {
      const { offset, partition } = activity;
      return `commits offset ${offset} of ${partition}${outcomeText(activity)}`;
    }
    case "produce": {
      const { partition, offset, records } = activity;
      const key = records.length === 1 ? records[0]!.key : null;
      const what = key === null ? counted(records.length, "record") : `a record with key ${clipped(key, 40)}`;
      const where =
        offset === null ? partition : offsetsText({ partition, first: offset, last: offset + records.length - 1 });
      return `sends ${what} to ${where}${outcomeText(activity)}`;
    }
    case "endTransaction":
      return `${activity.commits ? "commits" : "aborts"} its transaction${outcomeText(activity)}`;
    case "assignment":
      return `is assigned ${listText(activity.partitions, 4) || "no partitions"} in group ${activity.group}`;
    case "expelled": {
      const { group, silence } = activity;
      if (silence === null) return `has been removed from group ${group}`;
      const [duration, timeout] = [silence.durationMs, silence.sessionTimeoutMs].map(durationText);
      return `has been removed from group ${group}: no heartbeat for ${duration} (session timeout: ${timeout})`;
    }
    case "groupError":
      return `gets ${activity.error} for its ${activity.api} in group ${activity.group}`;
    case "undecodable":
      return `exchanges a message that this report cannot decode: ${activity.reason}`;
  }
}

function effectText(effect: Effect): string {
  if (effect.kind === "query") return statementText(effect.statement);
  if (effect.kind === "http") return `${effect.method} ${clipped(effect.url, 80)}`;
  return effect.kind === "store" ? "a write to the store" : `its next ${effect.api} request`;
}

function statementText({ sql, parameters }: Statement): string {
  const values = listText(
    parameters.map((value) => clipped(value ?? "NULL", UUID_LENGTH)),
    4,
  );
  return `${clipped(sql.replace(/\s+/g, " ").trim().replace(/;$/, ""), 70)}${values === "" ? "" : ` [${values}]`}`;
}

function queryText(query: QueryEvent): string {
  const { result, error, response, waitedMs } = query;
  const wait = waitedMs < DATABASE_WAIT_MS_MIN ? "" : ` after waiting ${durationText(waitedMs)} for the session`;
  const text = `${statementText(query)}${wait}`;
  if (response === "none") return `loses its connection while it sends ${text}`;
  if (error !== null) return `runs ${text}, which fails with ${error.code}: ${clipped(error.message, 100)}`;
  const rows = / (\d+)$/.exec(result ?? "")?.[1];
  const isAborted = result === "ROLLBACK" && !/^\s*(rollback|abort)/i.test(query.sql);
  const outcome = isAborted
    ? ", which rolls back after the error"
    : rows === undefined
      ? ""
      : `: ${counted(Number(rows), "row")}`;
  return `runs ${text}${outcome}${response === "lost" ? ", but the response is lost" : ""}`;
}

function httpText({ method, url, body, status, response }: HttpEvent): string {
  const text = `${method} ${clipped(url, 80)}${body === "" ? "" : ` ${clipped(body, 50)}`}`;
  if (response === "none") return `loses its connection while it sends ${text}`;
  if (status === null) return `sends ${text}, and the connection is closed without a response`;
  return `sends ${text}: status ${status}${response === "lost" ? ", but the response is lost or too late" : ""}`;
}

export function offsetsText({ partition, first, last }: Offsets): string {
  return `${partition}@${first}${last > first ? `..${last}` : ""}`;
}

function outcomeText({ error, response, isTransactional }: Outcome & { readonly isTransactional?: boolean }): string {
  const scope = isTransactional ? " in a transaction" : "";
  if (error !== null) return `${scope}, which fails with ${error}`;
  if (response === "lost") return `${scope}, which succeeds, but the response is lost`;
  return response === "none" ? `${scope}, and gets no response` : scope;
}
