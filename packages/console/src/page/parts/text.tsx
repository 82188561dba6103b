import { useState } from "preact/hooks";
import { visible } from "../text.ts";

/** Renders an untrusted name, key or value, with its text direction isolated. */
export function Untrusted({ text }: { text: string }) {
  return <bdi class="foreign">{visible(text)}</bdi>;
}

/** A shell command with a copy button. */
export function Command({ line }: { line: string }) {
  const [feedback, setFeedback] = useState("");
  const copy = async () => {
    // The clipboard API is unavailable on pages served over plain HTTP from another machine.
    const isCopied = await copyText(line);
    setFeedback(isCopied ? "Copied" : "Select it to copy");
    setTimeout(() => setFeedback(""), 2000);
  };
  return (
    <span class="command">
      <code>{line}</code>
      <button type="button" class="quiet" onClick={copy}>
        {feedback || "Copy"}
      </button>
    </span>
  );
}

async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
