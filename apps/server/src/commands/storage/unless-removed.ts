import type { Output } from "@chronik/cli";
import { isMissing } from "./scan-until-stable.ts";

/** Runs a dump. If a running node renames or removes a file meanwhile, prints a note and returns null. */
export function unlessRemoved<Report>(
  dump: () => Report,
  { json }: { readonly json?: true },
  output: Output,
): Report | null {
  try {
    return dump();
  } catch (error) {
    if (!isMissing(error)) throw error;
    const { message } = error as Error;
    const reason = `the node renamed or removed a file during the dump (${message}); the rest is omitted`;
    if (json) output.json({ kind: "note", reason });
    else output.line(`note: ${reason}`);
    return null;
  }
}
