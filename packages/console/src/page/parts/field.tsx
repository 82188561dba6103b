import { useEffect, useState } from "preact/hooks";
import { FormError } from "./form-error.tsx";

interface Props {
  readonly label: string;
  readonly value: string;
  /** Called on Enter or blur. */
  readonly onChange: (value: string) => void;
  /** Returns why a text is invalid, in which case that is shown and `onChange` is not called. */
  readonly problemOf?: (value: string) => string | null;
  readonly type?: "text" | "search" | "number" | "datetime-local";
  readonly placeholder?: string;
  /** For number inputs. */
  readonly max?: number;
  readonly class?: string;
}

/** An input bound to one address value. Keeps the typed text across rerenders. */
export function Field({ label, value, onChange, problemOf, type = "text", placeholder, max, class: name }: Props) {
  const [text, setText] = useState(value);
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    setText(value);
    setProblem(null);
  }, [value]);
  const renderedAt = location.hash;
  const commit = ({ value: entered, validity }: HTMLInputElement) => {
    // Back removes the input, which fires its change event. Committing then would restore the address that was left.
    if (location.hash !== renderedAt) return;
    const isIncomplete = type === "datetime-local" && validity.badInput;
    const found = isIncomplete ? "Enter a complete date and time." : (problemOf?.(entered) ?? null);
    setProblem(found);
    if (found === null) onChange(entered);
  };
  // An incomplete date has the same value as an empty one, so no change event fires between the two.
  const recheck = (input: HTMLInputElement) => {
    if (type === "datetime-local" && (input.validity.badInput || problem !== null)) commit(input);
  };
  return (
    <>
      <label class="field">
        <span>{label}</span>
        <input
          // The input's props are a union that does not accept a variable type.
          {...({ type } as { type: "text" })}
          class={name}
          inputMode={type === "text" ? "numeric" : undefined}
          min={type === "number" ? 0 : undefined}
          max={max}
          step={type === "datetime-local" ? 1 : undefined}
          placeholder={placeholder}
          spellcheck={false}
          autocapitalize="none"
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
          aria-invalid={problem !== null}
          onChange={(event) => commit(event.currentTarget)}
          onBlur={(event) => recheck(event.currentTarget)}
          onKeyDown={(event) => event.key === "Enter" && recheck(event.currentTarget)}
        />
      </label>
      <FormError message={problem} />
    </>
  );
}
