import type { JobState, JobView } from "../../api.ts";
import { fromNow, zonedTime } from "../format.ts";

/** What the time that is listed for a job means. */
export const TIME_LABELS: Readonly<Record<JobState, string>> = {
  waiting: "Queued",
  active: "Queued",
  delayed: "Due",
  dead: "Failed",
};

export function JobTags({ job: { state, heldReason, attemptsMade } }: { job: JobView }) {
  return (
    <>
      {heldReason !== null && <span class="tag bad">held</span>}
      {state === "delayed" && attemptsMade > 0 && <span class="tag">retry</span>}
    </>
  );
}

/** Shows the distance from now. The exact time is the tooltip, or follows with `isExact`. */
export function JobTime({ ms, isExact = false }: { ms: number; isExact?: boolean }) {
  const exact = zonedTime(ms);
  if (!isExact) return <span title={exact}>{fromNow(ms)}</span>;
  return (
    <>
      {fromNow(ms)} <span class="muted exact">{exact}</span>
    </>
  );
}
