import { useEffect } from "preact/hooks";
import { goTo } from "../navigation.ts";

/** Makes `/` focus the current view's search field, or else the topic search. */
export function useSearchKey(): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (event.key !== "/" || event.ctrlKey || event.metaKey || event.altKey || isWriting(event.target)) return;
      event.preventDefault();
      if (focusSearch()) return;
      goTo(["topics"]);
      // Wait for the view to render the field.
      const observer = new MutationObserver(() => focusSearch() && observer.disconnect());
      observer.observe(document.body, { childList: true, subtree: true });
    };
    addEventListener("keydown", listen);
    return () => removeEventListener("keydown", listen);
  }, []);
}

function focusSearch(): boolean {
  const field = document.querySelector<HTMLInputElement>("main input[type=search]");
  field?.focus();
  field?.select();
  return field !== null;
}

function isWriting(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  return target.closest("input, textarea, select, dialog") !== null;
}
