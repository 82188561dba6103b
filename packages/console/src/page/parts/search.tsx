import { useEffect, useState } from "preact/hooks";

const PAUSE_MS = 200;

interface Props {
  /** Used as both placeholder and accessible name. */
  readonly label: string;
  readonly value: string;
  /** Called shortly after the last keystroke. */
  readonly onSearch: (text: string) => void;
}

export function Search({ label, value, onSearch }: Props) {
  const [text, setText] = useState(value);
  // Back navigation or a link can change the search.
  useEffect(() => setText(value), [value]);
  useEffect(() => {
    if (text === value) return;
    const timer = setTimeout(() => onSearch(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return (
    <label class="search">
      <span class="unseen">{label}</span>
      <input
        type="search"
        placeholder={label}
        value={text}
        spellcheck={false}
        autocapitalize="none"
        onInput={(event) => setText(event.currentTarget.value)}
      />
      <span class="key">/</span>
    </label>
  );
}
