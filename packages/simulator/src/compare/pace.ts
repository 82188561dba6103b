/** Measures how long a service takes to work through its input without faults. */
import { type Activity, activitiesOf } from "../service/report/activity.ts";
import type { Run } from "../service/run.ts";

/** Returns the number of records that the groups had not committed at the end of a run. */
export function lagOf({ contents }: Run): number {
  return (contents?.groups ?? []).flatMap(({ partitions }) => partitions).reduce((sum, { lag }) => sum + lag, 0);
}

/** Returns the time from the first start to the last new record, row, stored value or committed offset. */
export function workMsOf({ journal }: Run): number {
  const all = activitiesOf(journal);
  const commits = new Set<string>();
  const isProgress = (each: Activity): boolean => {
    if (each.kind === "query") return /^INSERT 0 [1-9]/.test(each.result ?? "");
    if (each.kind !== "commit") return each.kind === "produce" || each.kind === "store";
    // Some clients commit the same offset periodically.
    return commits.size < commits.add(`${each.group} ${each.partition} ${each.offset}`).size;
  };
  const startMs = all.find(({ kind }) => kind === "start")!.atMs;
  return (all.filter(isProgress).at(-1)?.atMs ?? startMs) - startMs;
}
