import { useEffect, useRef, useState } from "preact/hooks";
import type { Produced, ProduceRecord } from "../../api.ts";
import { numberIn, pairsIn, textIn } from "../actions/form.ts";
import { useMay } from "../actions/permitted.tsx";
import { SubmissionNotice, SubmitButton, useSubmission } from "../actions/submission.tsx";
import { linkTo } from "../address.ts";
import { Untrusted } from "../parts/text.tsx";
import { RequestError, requestJson } from "../request.ts";

interface Props {
  readonly topic: string;
  readonly partitionCount: number;
  readonly close: () => void;
  /** Called if a record was written, or may have been. */
  readonly onWritten: () => void;
}

export function ProduceButton({ onClick }: { onClick: () => void }) {
  if (!useMay("produce")) return null;
  return (
    <button type="button" class="primary" onClick={onClick}>
      Produce a record
    </button>
  );
}

/** Produces one record. Stays open and keeps its input for the next one. */
export function ProduceDialog({ topic, partitionCount, close, onWritten }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [written, setWritten] = useState<Produced>();
  const [isDeletion, setIsDeletion] = useState(false);
  useEffect(() => dialog.current?.showModal(), []);

  const submission = useSubmission(async (form) => {
    setWritten(undefined);
    const request = { method: "POST", body: recordIn(form) } as const;
    try {
      setWritten(await requestJson<Produced>(`topics/${encodeURIComponent(topic)}/records`, request));
      onWritten();
    } catch (error) {
      if (error instanceof RequestError && error.isOutcomeUnknown) onWritten();
      throw error;
    }
  }, "The record may have been written.");

  return (
    <dialog ref={dialog} onClose={close} aria-labelledby="produce">
      <form class="writing" {...submission.form}>
        <h2 id="produce">
          Produce to <Untrusted text={topic} />
        </h2>
        <label>
          Key <span class="muted">optional; determines the partition</span>
          <input name="key" spellcheck={false} autocapitalize="none" />
        </label>
        <label>
          Value
          <textarea name="value" rows={6} spellcheck={false} disabled={isDeletion} />
        </label>
        <label class="choice">
          <input
            type="checkbox"
            name="deletion"
            checked={isDeletion}
            onChange={(event) => setIsDeletion(event.currentTarget.checked)}
          />
          Tombstone (null value): deletes the key in a compacted topic
        </label>
        <label>
          Headers <span class="muted">one name=value per line</span>
          <textarea name="headers" rows={2} spellcheck={false} />
        </label>
        {partitionCount > 1 && (
          <label>
            Partition
            <input name="partition" type="number" min={0} max={partitionCount - 1} placeholder="by key" />
          </label>
        )}
        <SubmissionNotice of={submission} />
        <p class="outcome" role="status">
          {written !== undefined && (
            <>
              Produced to{" "}
              <a href={linkTo(["topics", topic], { record: `${written.partition}:${written.offset}` })} onClick={close}>
                partition {written.partition}, offset {written.offset}
              </a>{" "}
              {submission.isSent && (
                <button type="button" class="quiet" onClick={submission.repeat}>
                  Send again
                </button>
              )}
            </>
          )}
        </p>
        <div class="actions">
          <button type="button" onClick={() => dialog.current?.close()}>
            Close
          </button>
          <SubmitButton of={submission} label="Produce" />
        </div>
      </form>
    </dialog>
  );
}

/** @throws Error with a message for the form if the input is invalid. */
function recordIn(form: FormData): ProduceRecord {
  const key = textIn(form, "key");
  const partition = numberIn(form, "partition");
  return {
    key: key === "" ? null : key,
    value: form.has("deletion") ? null : textIn(form, "value"),
    ...(partition === undefined ? {} : { partition }),
    headers: pairsIn(form, "headers", "Headers"),
  };
}
