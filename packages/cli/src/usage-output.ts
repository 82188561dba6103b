import type { OutputConfiguration } from "commander";
import { printsJson } from "./note.ts";

/** Prints commander's usage errors as text, or as one JSON object with `--json`. */
export const usageOutput: OutputConfiguration = {
  writeErr(text) {
    if (!printsJson()) process.stderr.write(text);
  },
  outputError(text, write) {
    if (!printsJson()) return write(text);
    const message = text
      .replace(/^error: /, "")
      .trim()
      .replaceAll("\n", " ");
    process.stderr.write(`${JSON.stringify({ error: "USAGE", message })}\n`);
  },
};
