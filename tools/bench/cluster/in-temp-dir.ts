import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Runs a benchmark in a temporary directory, which is kept on request or after an error. Stop signals abort it. */
export async function inTempDir(
  { parent = tmpdir(), keep }: { readonly parent?: string; readonly keep: boolean },
  work: (directory: string, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const abort = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
    process.on(signal, () => abort.abort(new Error(`interrupted by ${signal}`)));
  }
  const directory = mkdtempSync(join(parent, "chronik-bench-"));
  let isDone = false;
  try {
    await work(directory, abort.signal);
    isDone = true;
  } finally {
    if (keep || !isDone) console.error(`data and logs are in ${directory}`);
    else rmSync(directory, { recursive: true });
  }
}
