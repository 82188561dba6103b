import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { SIGNED_OUT } from "../live.ts";
import { RequestError } from "../request.ts";
import { visible } from "../text.ts";
import { reportCompletion } from "./completion.tsx";

const LATE_MS = 10_000;

type Status =
  | { readonly kind: "idle" | "running" | "late" | "done" }
  | { readonly kind: "rejected" | "unknown"; readonly message: string };

export interface Submission {
  readonly status: Status;
  readonly isRunning: boolean;
  /** Whether submitting has no effect, because the current input was sent and not rejected. */
  readonly isSent: boolean;
  /** The props of the `form` element. */
  readonly form: { readonly onSubmit: (event: SubmitEvent) => void; readonly onInput: () => void };
  /** Sends the same input once more. Must be the click handler of a button in the form. */
  readonly repeat: (event: MouseEvent) => void;
}

/**
 * Sends a form's input once. A response can arrive between the two clicks of a double click, so the form stays locked
 * afterwards, until the viewer edits it or asks for a repetition. Only a definite rejection unlocks it.
 *
 * @param doubt The sentence for an unknown outcome, such as "The record may have been written."
 */
export function useSubmission(run: (form: FormData) => Promise<void>, doubt: string): Submission {
  // Two events can arrive before the next render, so the handlers do not rely on state.
  const current = useRef({ status: { kind: "idle" } as Status, isSent: false, isMounted: true }).current;
  const [, setVersion] = useState(0);
  const update = (changes: Partial<typeof current>) => {
    Object.assign(current, changes);
    setVersion((before) => before + 1);
  };
  useLayoutEffect(() => () => void Object.assign(current, { isMounted: false }), []);
  const isRunning = () => current.status.kind === "running" || current.status.kind === "late";

  const fail = (error: Error) => {
    const isUnknown = error instanceof RequestError && error.isOutcomeUnknown;
    const message = isUnknown ? `${doubt} Check the result before you send it again. ${error.message}` : error.message;
    update({ status: { kind: isUnknown ? "unknown" : "rejected", message }, ...(!isUnknown && { isSent: false }) });
    const isSignedOut = error instanceof RequestError && error.status === 401;
    // A refresh of the view can remove the form, and so does the end of the session.
    if (!current.isMounted || (isSignedOut && isUnknown)) reportCompletion({ message });
    if (isSignedOut) dispatchEvent(new Event(SIGNED_OUT));
  };
  const send = async (form: HTMLFormElement) => {
    if (current.isSent || isRunning()) return;
    update({ status: { kind: "running" }, isSent: true });
    const timer = setTimeout(() => update({ status: { kind: "late" } }), LATE_MS);
    try {
      await run(new FormData(form));
      update({ status: { kind: "done" } });
    } catch (error) {
      fail(error as Error);
    } finally {
      clearTimeout(timer);
    }
  };

  return {
    status: current.status,
    isRunning: isRunning(),
    isSent: current.isSent || isRunning(),
    form: {
      onSubmit(event) {
        event.preventDefault();
        void send(event.currentTarget as HTMLFormElement);
      },
      onInput: () => current.isSent && update({ isSent: false }),
    },
    repeat(event) {
      if (isRepeatedClick(event)) return;
      const submit = (event.currentTarget as HTMLButtonElement).form!.querySelector<HTMLElement>("[type=submit]")!;
      update({ isSent: false });
      submit.focus();
      submit.click();
    },
  };
}

/** The second click of a double click can hit a button that the first one has made appear. */
function isRepeatedClick({ detail }: MouseEvent): boolean {
  return detail > 1;
}

interface ButtonProps {
  readonly of: Submission;
  readonly label: string;
  readonly isDestructive?: boolean;
  readonly isReady?: boolean;
}

export function SubmitButton({ of, label, isDestructive = false, isReady = true }: ButtonProps) {
  return (
    <button
      type="submit"
      class={isDestructive ? "primary danger" : "primary"}
      disabled={!isReady}
      // A disabled button would lose the focus.
      aria-disabled={of.isSent ? true : undefined}
      onClick={(event) => isRepeatedClick(event) && event.preventDefault()}
    >
      {of.isRunning ? "Working…" : label}
    </button>
  );
}

/** Reports a submission that has failed, has an unknown outcome, or takes long. */
export function SubmissionNotice({ of: { status, isSent, repeat } }: { of: Submission }) {
  if (status.kind === "late") {
    return <p role="status">No response yet. The request was sent, and may take effect even if you leave this page.</p>;
  }
  if (status.kind !== "rejected" && status.kind !== "unknown") return null;
  return (
    <div>
      <p class="form-error" role="alert">
        {visible(status.message)}
      </p>
      {isSent && (
        <button type="button" class="repeat" onClick={repeat}>
          Send again
        </button>
      )}
    </div>
  );
}
