import { type ComponentChildren, createContext } from "preact";
import { useContext, useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Permission } from "../../api.ts";
import { FormError } from "../parts/form-error.tsx";
import { Untrusted } from "../parts/text.tsx";
import { visible } from "../text.ts";
import { type Completion, reportCompletion } from "./completion.tsx";
import { useMay } from "./permitted.tsx";
import { SubmissionNotice, SubmitButton, useSubmission } from "./submission.tsx";

const OnClose = createContext<() => void>(() => {});

interface ActionProps {
  readonly label: string;
  readonly needs: Permission;
  /** Completes the accessible name of a button that is repeated in each row. */
  readonly subject?: string;
  readonly class?: string;
  /** Hides the button. An open dialog stays, so that its error can be read. */
  readonly isHidden?: boolean;
  /** An {@link ActionDialog}, which is mounted only while it is open. */
  readonly children: ComponentChildren;
}

/** A button that opens the dialog of an action. Renders nothing if the viewer may not take it. */
export function Action({ label, needs, subject, class: name, isHidden = false, children }: ActionProps) {
  const [isOpen, setIsOpen] = useState(false);
  const isOffered = useMay(needs) && !isHidden;
  if (!isOffered && !isOpen) return null;
  return (
    <>
      <button
        type="button"
        class={name}
        aria-haspopup="dialog"
        aria-label={subject === undefined ? undefined : `${label} ${visible(subject)}`}
        onClick={() => setIsOpen(true)}
      >
        {label}
      </button>
      {isOpen && <OnClose.Provider value={() => setIsOpen(false)}>{children}</OnClose.Provider>}
    </>
  );
}

interface DialogProps {
  readonly title: string;
  /** The name of the topic, group or user, which follows the title. */
  readonly subject?: string;
  /** What confirming does. Screen readers announce it when the dialog opens. */
  readonly consequence: ComponentChildren;
  readonly confirmLabel: string;
  readonly dismissLabel?: string;
  readonly isDestructive?: boolean;
  /** Whether the viewer must type the subject, for actions that destroy records. */
  readonly requiresSubject?: boolean;
  readonly isReady?: boolean;
  /** Performs the action. The message of an error is shown in the dialog, which keeps its input. */
  readonly run: (form: FormData) => Promise<Completion>;
  /** The form's fields. */
  readonly children?: ComponentChildren;
}

/** A modal dialog that states the consequence of an action and asks for confirmation. */
export function ActionDialog(props: DialogProps) {
  const { title, subject, consequence, confirmLabel, dismissLabel = "Cancel", run, children } = props;
  const { isDestructive = false, requiresSubject = false, isReady = true } = props;
  const id = useId();
  const dialog = useRef<HTMLDialogElement>(null);
  const onClose = useContext(OnClose);
  const [typed, setTyped] = useState("");
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const submission = useSubmission(async (form) => {
    const completion = await run(form);
    dialog.current?.close();
    reportCompletion(completion);
  }, "The action may have taken effect, or may still do so.");
  const { isRunning } = submission;

  return (
    <dialog
      ref={dialog}
      class="action"
      aria-labelledby={`${id}-title`}
      aria-describedby={`${id}-consequence`}
      onClose={onClose}
      // Closing would not stop the request, and would hide its failure.
      onCancel={(event) => isRunning && event.preventDefault()}
    >
      <form class="writing" {...submission.form} autocomplete="off" spellcheck={false} autocapitalize="none">
        <h2 id={`${id}-title`}>
          {title} {subject !== undefined && <Untrusted text={subject} />}
        </h2>
        {children}
        <p id={`${id}-consequence`} class={isDestructive ? "consequence destructive" : "consequence"}>
          {consequence}
        </p>
        {requiresSubject && (
          <label>
            Type the name to confirm
            <input value={typed} onInput={(event) => setTyped(event.currentTarget.value)} />
          </label>
        )}
        {requiresSubject && !subject?.startsWith(typed) && <FormError message={`The name must be ${subject}.`} />}
        <SubmissionNotice of={submission} />
        <div class="actions">
          <button type="button" disabled={isRunning} onClick={() => dialog.current?.close()}>
            {dismissLabel}
          </button>
          <SubmitButton
            of={submission}
            label={confirmLabel}
            isDestructive={isDestructive}
            isReady={isReady && (!requiresSubject || typed === subject)}
          />
        </div>
      </form>
    </dialog>
  );
}
