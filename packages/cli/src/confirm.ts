import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { isatty } from "node:tty";
import { escapeLine, systemErrorCode, UsageError } from "@chronik/common";
import { awaitUser } from "./deadline.ts";

/** The flags of a command that deletes or moves something. `addConfirmOptions` declares them. */
export interface ConfirmFlags {
  readonly dryRun?: true;
  readonly yes?: true;
}

export interface Terminal {
  readonly input: Readable & { readonly isTTY?: boolean };
  readonly output: Writable;
  /** Whether another program started the command, or its output goes to a pipe or a file. */
  readonly isScripted?: boolean;
}

export interface ConfirmOptions {
  /** Whether to proceed without `--yes` unless a user typed the command. For commands that existing scripts run. */
  readonly proceedsInScripts?: boolean;
  readonly terminal?: Terminal;
}

/**
 * Asks the user to confirm a change, unless `--yes` is given. The caller handles `--dry-run` first.
 *
 * @param question The change as a question, such as "Delete topic orders and its 12 records?".
 * @throws UsageError if there is no terminal, or an error with the code `CANCELED` if the user declines.
 */
export async function confirm(question: string, { yes }: ConfirmFlags, options: ConfirmOptions = {}): Promise<void> {
  if (yes) return;
  const { proceedsInScripts = false, terminal = terminalOfProcess() } = options;
  if (proceedsInScripts && terminal.isScripted) return;
  if (terminal.input.isTTY !== true) {
    if (proceedsInScripts) return;
    throw new UsageError(`${escapeLine(question)} Add --yes to confirm, or --dry-run to preview the change.`);
  }
  if (await awaitUser(() => askYesOrNo(question, terminal))) return;
  throw Object.assign(new Error("canceled; nothing was changed"), { code: "CANCELED" });
}

function terminalOfProcess(): Terminal {
  return { input: process.stdin, output: process.stderr, isScripted: !(isatty(1) && isatty(2) && leadsProcessGroup()) };
}

/** An interactive shell starts each command in a process group of its own. A script does not, nor does Windows. */
function leadsProcessGroup(): boolean {
  try {
    return process.platform !== "win32" && process.kill(-process.pid, 0);
  } catch (error) {
    if (systemErrorCode(error) === "ESRCH") return false;
    throw error;
  }
}

/** Returns whether the user confirms. The end of the input counts as no. */
export async function askYesOrNo(
  question: string,
  { input, output }: Terminal = terminalOfProcess(),
): Promise<boolean> {
  output.write(`${escapeLine(question)} [y/N] `);
  using lines = createInterface({ input, terminal: false });
  for await (const line of lines) return /^y(es)?$/i.test(line.trim());
  return false;
}
