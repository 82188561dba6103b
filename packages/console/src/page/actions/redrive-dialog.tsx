import { useState } from "preact/hooks";
import type { QueueName, Redrive, RedriveResult } from "../../api.ts";
import { counted } from "../format.ts";
import { Untrusted } from "../parts/text.tsx";
import { skippedRemark } from "../queues/missing-partitions.tsx";
import { requestJson } from "../request.ts";
import { ActionDialog } from "./dialog.tsx";

interface Props {
  readonly queue: QueueName;
  /** The API path of the queue. */
  readonly path: string;
  readonly which: Redrive;
  /** The job of a single dead letter. */
  readonly jobId?: string;
  /** Whether to open the details of that job once it is back in the queue. */
  readonly opensJob?: boolean;
}

export function RedriveDialog({ queue, path, which: listed, jobId, opensJob = false }: Props) {
  // The list refreshes behind the dialog, and another dead letter can take the id of the chosen one.
  const [chosen] = useState(listed);
  const which = "id" in chosen ? chosen : listed;
  const run = async () => {
    const result = await requestJson<RedriveResult>(`${path}/redrive`, { method: "POST", body: which });
    const { sent, skipped } = result;
    const remark = skipped === 0 ? "" : ` Dismissed ${counted(skipped, "dead letter")} without a copy of the job.`;
    const message = `Sent ${counted(sent, "dead letter")} back.${remark}${skippedRemark(result)}`;
    if (!opensJob || sent === 0 || jobId === undefined) return { message };
    return { message, path: ["queues", queue.topic, queue.group], query: { state: "waiting", job: jobId } };
  };
  return (
    <ActionDialog
      title={"id" in which ? "Send back job" : `Send ${counted(which.limit, "dead letter")} back to`}
      subject={jobId ?? queue.topic}
      consequence={
        <>
          The workers of group <Untrusted text={queue.group} /> run {"id" in which ? "the job" : "each job"} again, with
          all its attempts. A dead letter without a key and a value is dismissed instead.
        </>
      }
      confirmLabel="Send back"
      run={run}
    />
  );
}
