import { type ComponentChildren, createContext } from "preact";
import { useContext, useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { SIGNED_OUT } from "../live.ts";
import { Untrusted } from "../parts/text.tsx";
import { RequestError } from "../request.ts";
import { visible } from "../text.ts";
import { type Completion, reportCompletion } from "./completion.tsx";
import { useCanAdminister } from "./permitted.ts";

const OnClose = createContext<() => void>(() => {});

interface ActionProps {
  readonly label: string;
  /** Completes the accessible name of a button that is repeated in each row. */
  readonly subject?: string;
  readonly class?: string;
  /** Hides the button. An open dialog stays, so that its error can be read. */
  readonly isHidden?: boolean;
  /** An {@link ActionDialog}, which is mounted only while it is open. */
  readonly children: ComponentChildren;
}

/** A button that opens the dialog of an action. Renders nothing if the console does not allow actions. */
export function Action({ label, subject, class: name, isHidden = false, children }: ActionProps) {
  const [isOpen, setIsOpen] = useState(false);
  if (!useCanAdminister() || (isHidden && !isOpen)) return null;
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
  const [isRunning, setIsRunning] = useState(false);
  const [failure, setFailure] = useState("");
  useLayoutEffect(() => dialog.current?.showModal(), []);

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    // The button stays enabled meanwhile, because a disabled one would lose the focus.
    if (isRunning) return;
    setIsRunning(true);
    setFailure("");
    try {
      const completion = await run(new FormData(event.currentTarget as HTMLFormElement));
      dialog.current?.close();
      reportCompletion(completion);
    } catch (error) {
      const status = error instanceof RequestError ? error.status : null;
      if (status === 401) dispatchEvent(new Event(SIGNED_OUT));
      const doubt = status === 0 || status === 504 ? " The action may still have taken effect." : "";
      setFailure((error as Error).message + doubt);
      setIsRunning(false);
    }
  };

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
      <form class="writing" onSubmit={submit} autocomplete="off" spellcheck={false} autocapitalize="none">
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
        {failure !== "" && (
          <p class="form-error" role="alert">
            {visible(failure)}
          </p>
        )}
        <div class="actions">
          <button type="button" disabled={isRunning} onClick={() => dialog.current?.close()}>
            {dismissLabel}
          </button>
          <button
            type="submit"
            class={isDestructive ? "primary danger" : "primary"}
            disabled={!isReady || (requiresSubject && typed !== subject)}
            aria-disabled={isRunning ? true : undefined}
          >
            {isRunning ? "Working…" : confirmLabel}
          </button>
        </div>
      </form>
    </dialog>
  );
}
