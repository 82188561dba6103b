import { useState } from "preact/hooks";
import type { QueueName } from "../../api.ts";
import { Untrusted } from "../parts/text.tsx";
import { requestJson } from "../request.ts";
import { Action, ActionDialog } from "./dialog.tsx";

interface Props {
  readonly queue: QueueName;
  /** The API path of the queue. */
  readonly path: string;
  readonly isPaused: boolean;
}

/** Pauses a running queue, or resumes a paused one. */
export function PauseAction(props: Props) {
  return (
    <Action label={props.isPaused ? "Resume" : "Pause"} needs="pauseQueue">
      <PauseDialog {...props} />
    </Action>
  );
}

function PauseDialog({ queue, path, isPaused }: Props) {
  // If another operator pauses the queue meanwhile, the open dialog must not turn into one that resumes it.
  const [resumes] = useState(isPaused);
  const run = async () => {
    await requestJson(`${path}/${resumes ? "resume" : "pause"}`, { method: "POST" });
    return { message: `${resumes ? "Resumed" : "Paused"} queue ${queue.topic}.` };
  };
  return (
    <ActionDialog
      title={resumes ? "Resume queue" : "Pause queue"}
      subject={queue.topic}
      consequence={
        <>
          The workers of group <Untrusted text={queue.group} />{" "}
          {resumes
            ? "start the waiting jobs."
            : "finish their active jobs, and start no others until you resume the queue. Jobs can still be added."}
        </>
      }
      confirmLabel={resumes ? "Resume" : "Pause"}
      run={run}
    />
  );
}
