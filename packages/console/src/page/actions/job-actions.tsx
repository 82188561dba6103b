import type { Discard, DiscardResult, JobState, JobView, Permission, QueueName, Reschedule } from "../../api.ts";
import { clock, counted, day, zonedTime } from "../format.ts";
import { Untrusted } from "../parts/text.tsx";
import { skippedRemark } from "../queues/missing-partitions.tsx";
import { requestJson } from "../request.ts";
import { Action, ActionDialog } from "./dialog.tsx";
import { textIn } from "./form.ts";
import { useMay } from "./permitted.tsx";
import { RedriveDialog } from "./redrive-dialog.tsx";

interface QueueProps {
  readonly queue: QueueName;
  /** The API path of the queue. */
  readonly path: string;
}

interface JobProps extends QueueProps {
  readonly job: JobView;
}

/** The permissions of the actions on a job in each state. */
export const JOB_PERMISSIONS: Readonly<Record<JobState, readonly Permission[]>> = {
  waiting: ["removeJobs"],
  active: [],
  delayed: ["rescheduleJobs", "cancelJobs"],
  dead: ["redriveJobs", "discardJobs"],
};

/** The actions on a job. An active job has none. */
export function JobActions({ isInRow = false, ...props }: JobProps & { readonly isInRow?: boolean }) {
  const { queue, path, job } = props;
  if (!useMay(...JOB_PERMISSIONS[job.state])) return null;
  const button = isInRow ? { class: "quiet", subject: `job ${job.id}` } : {};
  if (job.state === "waiting") {
    return (
      <div class="actions">
        <Action label="Remove" needs="removeJobs" {...button}>
          <RemoveDialog {...props} />
        </Action>
      </div>
    );
  }
  if (job.deadLetterId !== null) {
    const which = { id: job.deadLetterId, timeMs: job.timeMs };
    return (
      <div class="actions">
        <Action label="Send back" needs="redriveJobs" {...button}>
          <RedriveDialog queue={queue} path={path} which={which} jobId={job.id} opensJob={!isInRow} />
        </Action>
        <Action label="Discard" needs="discardJobs" {...button}>
          <ActionDialog
            title="Discard the dead letter of job"
            subject={job.id}
            consequence="The dead letter is no longer listed, and its job cannot be sent back."
            confirmLabel="Discard"
            isDestructive
            run={() => discard(path, which)}
          />
        </Action>
      </div>
    );
  }
  return (
    <div class="actions">
      <Action label="Run now" needs="rescheduleJobs" {...button}>
        <RunDialog {...props} />
      </Action>
      <Action label="Reschedule" needs="rescheduleJobs" {...button}>
        <RescheduleDialog {...props} />
      </Action>
      <Action label={isInRow ? "Cancel" : "Cancel job"} needs="cancelJobs" {...button}>
        <CancelDialog {...props} />
      </Action>
    </div>
  );
}

export function AllDeadLetterActions({ queue, path, total }: QueueProps & { readonly total: number }) {
  if (!useMay(...JOB_PERMISSIONS.dead)) return null;
  return (
    <div class="actions all-jobs">
      <Action label="Send all back" needs="redriveJobs">
        <RedriveDialog queue={queue} path={path} which={{ limit: total }} />
      </Action>
      <Action label="Discard all" needs="discardJobs">
        <ActionDialog
          title="Discard all dead letters of"
          subject={queue.topic}
          consequence={`This permanently discards ${counted(total, "dead letter")}. Their jobs cannot be sent back.`}
          confirmLabel="Discard all"
          isDestructive
          requiresSubject
          run={() => discard(path, { all: true, limit: total })}
        />
      </Action>
    </div>
  );
}

async function discard(path: string, body: Discard) {
  const result = await requestJson<DiscardResult>(`${path}/discard`, { method: "POST", body });
  return { message: `Discarded ${counted(result.discarded, "dead letter")}.${skippedRemark(result)}` };
}

function reschedule(path: string, body: Reschedule): Promise<unknown> {
  return requestJson(`${path}/reschedule`, { method: "POST", body });
}

function RunDialog({ path, job: { id } }: JobProps) {
  const run = async () => {
    await reschedule(path, { id, delayMs: 0 });
    return { message: `Job ${id} is due now.` };
  };
  return (
    <ActionDialog
      title="Run job"
      subject={id}
      consequence="The job joins the end of the queue now, instead of at its due time. You become its author."
      confirmLabel="Run now"
      run={run}
    />
  );
}

function RescheduleDialog({ path, job: { id, dueAtMs } }: JobProps) {
  const run = async (form: FormData) => {
    const atMs = new Date(textIn(form, "due")).getTime();
    if (!(atMs >= 0)) throw new Error("Enter a date and a time from 1970 to 9999.");
    await reschedule(path, { id, atMs });
    return { message: `Job ${id} is due at ${zonedTime(atMs)}.` };
  };
  return (
    <ActionDialog
      title="Reschedule job"
      subject={id}
      consequence="The job joins the queue at this time. You become its author."
      confirmLabel="Reschedule"
      run={run}
    >
      <label>
        Due time ({Intl.DateTimeFormat().resolvedOptions().timeZone})
        <input
          type="datetime-local"
          name="due"
          step={1}
          required
          defaultValue={`${day(dueAtMs!)}T${clock(dueAtMs!).slice(0, 8)}`}
        />
      </label>
    </ActionDialog>
  );
}

function CancelDialog({ path, job: { id, attemptsMade } }: JobProps) {
  const run = async () => {
    await requestJson(`${path}/cancel`, { method: "POST", body: { id } });
    return { message: `Canceled job ${id}.` };
  };
  return (
    <ActionDialog
      title="Cancel job"
      subject={id}
      consequence={`The job ${attemptsMade > 0 ? "is not retried" : "never runs"}, and leaves no dead letter.`}
      confirmLabel="Cancel job"
      dismissLabel="Keep job"
      isDestructive
      run={run}
    />
  );
}

function RemoveDialog({ queue, path, job: { id } }: JobProps) {
  const run = async () => {
    await requestJson(`${path}/remove`, { method: "POST", body: { id } });
    return { message: `Removed job ${id}.` };
  };
  return (
    <ActionDialog
      title="Remove job"
      subject={id}
      consequence={
        <>
          The workers of group <Untrusted text={queue.group} /> do not run the job, and it leaves no dead letter.
        </>
      }
      confirmLabel="Remove job"
      dismissLabel="Keep job"
      isDestructive
      run={run}
    />
  );
}
