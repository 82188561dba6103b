import { execFileSync } from "node:child_process";
import { bundle } from "@chronik/testkit/verification";
import type { Arguments } from "./arguments.ts";
import { seedOptionsOf, WORKER } from "./fuzz.ts";
import type { HashesJob } from "./worker.ts";

/** Prints the hash of each seed's run. Returns the exit code. */
export async function hashes(wanted: Arguments): Promise<number> {
  const { file, remove } = await bundle(WORKER);
  const job: HashesJob = { from: wanted.from, count: wanted.seeds!, options: seedOptionsOf(wanted) };
  try {
    execFileSync(process.execPath, [file, JSON.stringify(job)], { stdio: "inherit" });
    return 0;
  } finally {
    remove();
  }
}
