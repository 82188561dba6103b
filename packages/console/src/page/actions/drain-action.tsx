import { useState } from "preact/hooks";
import type { Drain, DrainResult, QueueName } from "../../api.ts";
import { counted } from "../format.ts";
import { Untrusted } from "../parts/text.tsx";
import { skippedRemark } from "../queues/missing-partitions.tsx";
import { requestJson } from "../request.ts";
import { Action, ActionDialog } from "./dialog.tsx";

interface Props {
  readonly queue: QueueName;
  /** The API path of the queue. */
  readonly path: string;
}

/** Removes all waiting jobs, and optionally the delayed ones. */
export function DrainAction(props: Props) {
  return (
    <Action label="Drain" needs="removeJobs">
      <DrainDialog {...props} />
    </Action>
  );
}

function DrainDialog({ queue, path }: Props) {
  const [includesDelayed, setIncludesDelayed] = useState(false);
  const run = async () => {
    const body: Drain = { includesDelayed };
    const result = await requestJson<DrainResult>(`${path}/drain`, { method: "POST", body });
    return { message: `Removed ${counted(result.removed, "job")}.${skippedRemark(result)}` };
  };
  return (
    <ActionDialog
      title="Drain queue"
      subject={queue.topic}
      consequence={
        <>
          This permanently removes all jobs that are waiting for group <Untrusted text={queue.group} />
          {includesDelayed && ", its retries, and the delayed jobs of all groups"}. Active jobs, dead letters and
          schedules stay.
        </>
      }
      confirmLabel="Drain"
      isDestructive
      requiresSubject
      run={run}
    >
      <label class="choice">
        <input
          type="checkbox"
          checked={includesDelayed}
          onChange={(event) => setIncludesDelayed(event.currentTarget.checked)}
        />
        Also remove delayed jobs
      </label>
    </ActionDialog>
  );
}
