import { counted } from "@chronik/common";
import type { Activity, Offsets, Outcome } from "./activity.ts";
import { clipped, durationText, exitText, faultText, listText, targetOf } from "./text.ts";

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
    case "fault":
      return `${activity.phase === "begins" ? faultText(activity.fault) : "recovers"} [fault ${activity.fault.id}]`;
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

function offsetsText({ partition, first, last }: Offsets): string {
  return `${partition}@${first}${last > first ? `..${last}` : ""}`;
}

function outcomeText({ error, response, isTransactional }: Outcome & { readonly isTransactional?: boolean }): string {
  const scope = isTransactional ? " in a transaction" : "";
  if (error !== null) return `${scope}, which fails with ${error}`;
  if (response === "lost") return `${scope}, which succeeds, but the response is lost`;
  return response === "none" ? `${scope}, and gets no response` : scope;
}
