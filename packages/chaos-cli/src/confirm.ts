import { createInterface } from "node:readline/promises";

/** Asks the operator to agree to the plan. @throws Error if standard input is not a terminal. */
export async function confirmPlan(signal: AbortSignal): Promise<boolean> {
  if (!process.stdin.isTTY) throw new Error("the cluster was not changed; to run this without a terminal, add --yes");
  // The terminal stays in its normal mode, so that Ctrl-C sends a signal.
  using lines = createInterface({ input: process.stdin, terminal: false, signal });
  process.stderr.write("Continue? [y/N] ");
  for await (const line of lines) return /^y(es)?$/i.test(line.trim());
  process.stderr.write("\n");
  return false;
}
