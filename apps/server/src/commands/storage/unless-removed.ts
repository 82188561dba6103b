import { type JsonFlag, type Output, printOutcome } from "@chronik/cli";
import { isMissing } from "./scan-until-stable.ts";

/** Runs a dump. If a running node renames or removes a file meanwhile, prints a note and returns null. */
export function unlessRemoved<Report>(dump: () => Report, flags: JsonFlag, output: Output): Report | null {
  try {
    return dump();
  } catch (error) {
    if (!isMissing(error)) throw error;
    const { message } = error as Error;
    const reason = `the node renamed or removed a file during the dump (${message}); the rest is omitted`;
    printOutcome(output, flags, `note: ${reason}`, { kind: "note", reason });
    return null;
  }
}
