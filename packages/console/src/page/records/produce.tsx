import { useEffect, useRef, useState } from "preact/hooks";
import type { Produced, ProduceRecord } from "../../api.ts";
import { numberIn, pairsIn, textIn } from "../actions/form.ts";
import { useCanProduce } from "../actions/permitted.ts";
import { linkTo } from "../address.ts";
import { Untrusted } from "../parts/text.tsx";
import { requestJson } from "../request.ts";

interface Props {
  readonly topic: string;
  readonly partitionCount: number;
  readonly close: () => void;
  readonly onWritten: () => void;
}

type Outcome = { readonly kind: "none" | "waiting" } | { readonly kind: "failed"; readonly message: string } | Written;
interface Written {
  readonly kind: "written";
  readonly at: Produced;
}

export function ProduceButton({ onClick }: { onClick: () => void }) {
  if (!useCanProduce()) return null;
  return (
    <button type="button" class="primary" onClick={onClick}>
      Produce a record
    </button>
  );
}

/** Produces one record. Stays open and keeps its input for the next one. */
export function ProduceDialog({ topic, partitionCount, close, onWritten }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [outcome, setOutcome] = useState<Outcome>({ kind: "none" });
  const [isDeletion, setIsDeletion] = useState(false);
  useEffect(() => dialog.current?.showModal(), []);

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setOutcome({ kind: "waiting" });
    try {
      const body = recordIn(new FormData(event.currentTarget as HTMLFormElement));
      const at = await requestJson<Produced>(`topics/${encodeURIComponent(topic)}/records`, { method: "POST", body });
      setOutcome({ kind: "written", at });
      onWritten();
    } catch (error) {
      setOutcome({ kind: "failed", message: (error as Error).message });
    }
  };

  return (
    <dialog ref={dialog} onClose={close} aria-labelledby="produce">
      <form class="writing" onSubmit={submit}>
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
        <p class="outcome" role="status">
          {outcome.kind === "failed" && <span class="form-error">{outcome.message}</span>}
          {outcome.kind === "written" && (
            <>
              Produced to{" "}
              <a
                href={linkTo(["topics", topic], { record: `${outcome.at.partition}:${outcome.at.offset}` })}
                onClick={close}
              >
                partition {outcome.at.partition}, offset {outcome.at.offset}
              </a>
            </>
          )}
        </p>
        <div class="actions">
          <button type="button" onClick={() => dialog.current?.close()}>
            Close
          </button>
          <button type="submit" class="primary" disabled={outcome.kind === "waiting"}>
            Produce
          </button>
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
