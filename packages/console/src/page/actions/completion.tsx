import { useEffect, useState } from "preact/hooks";
import { linkTo, type Query } from "../address.ts";
import { clearCache } from "../live.ts";
import { replaceAddress } from "../navigation.ts";
import { visible } from "../text.ts";

const COMPLETED = "chronik-action-completed";
/** How long a message stays, so that a long one can be read. */
const SHOWN_MS = { base: 4000, perCharacter: 60 };

/** The result of a successful action. */
export interface Completion {
  readonly message: string;
  /** The view to show next, if the action created or deleted the subject of one. */
  readonly path?: readonly string[];
  readonly query?: Query;
}

export function reportCompletion({ message, path, query = {} }: Completion): void {
  if (path !== undefined) {
    clearCache();
    // Unlike a hash change, this takes effect at once, so the view of a deleted subject does not reload.
    history.pushState(null, "", linkTo(path, query));
    replaceAddress(path, query);
  }
  dispatchEvent(new CustomEvent(COMPLETED, { detail: message }));
}

export interface Completions {
  /** Number of actions so far. As a view's key, it reloads the view after each one. */
  readonly count: number;
  /** Empty again after a few seconds. */
  readonly message: string;
}

export function useCompletions(): Completions {
  const [state, setState] = useState<Completions>({ count: 0, message: "" });
  useEffect(() => {
    const listen = (event: Event) => {
      setState(({ count }) => ({ count: count + 1, message: (event as CustomEvent<string>).detail }));
    };
    addEventListener(COMPLETED, listen);
    return () => removeEventListener(COMPLETED, listen);
  }, []);
  useEffect(() => {
    if (state.count === 0) return;
    // The reload removed the button that had the focus.
    document.getElementById("main")?.focus({ preventScroll: true });
    const shownMs = SHOWN_MS.base + SHOWN_MS.perCharacter * state.message.length;
    const timer = setTimeout(() => setState(({ count }) => ({ count, message: "" })), shownMs);
    return () => clearTimeout(timer);
  }, [state.count]);
  return state;
}

/** Always rendered, because screen readers announce only changes to a live region that already exists. */
export function CompletionNotice({ message }: Pick<Completions, "message">) {
  return <div aria-live="polite">{message !== "" && <p class="completion">{visible(message)}</p>}</div>;
}
