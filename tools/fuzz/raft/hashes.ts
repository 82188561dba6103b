import { execFileSync } from "node:child_process";
import { bundle } from "@chronik/testkit/verification";
import { installNode } from "../../../scripts/runtimes.mjs";
import type { Arguments } from "./arguments.ts";
import { seedOptionsOf, WORKER } from "./fuzz.ts";
import type { HashesJob } from "./worker.ts";

/** Prints the hash of each seed's run, or compares the hashes across Node versions. Returns the exit code. */
export async function hashes(wanted: Arguments): Promise<number> {
  const { file, remove } = await bundle(WORKER);
  const job: HashesJob = { from: wanted.from, count: wanted.seeds!, options: seedOptionsOf(wanted) };
  try {
    if (wanted.acrossNodes === undefined) {
      for (const line of output(process.execPath, [file, JSON.stringify(job)])) console.log(line);
      return 0;
    }
    return compare(wanted.acrossNodes, file, job);
  } finally {
    remove();
  }
}

function compare(versions: readonly number[], file: string, job: HashesJob): number {
  const runs: { version: string; lines: readonly string[] }[] = [];
  for (const major of versions) {
    const node = installNode(String(major));
    const [version] = output(node, ["--version"]);
    runs.push({ version: version!, lines: output(node, [file, JSON.stringify(job)]) });
    console.log(`${version}: ${job.count} seeds from ${job.from}`);
  }
  const [first, ...others] = runs;
  let differences = 0;
  for (const { version, lines } of others) {
    for (const [at, line] of first!.lines.entries()) {
      if (line === lines[at]) continue;
      differences++;
      console.log(`${first!.version}: ${line}, ${version}: ${lines[at] ?? "nothing"}`);
    }
  }
  console.log(differences === 0 ? "every seed has the same hash on all versions" : `${differences} runs differ`);
  return differences === 0 ? 0 : 1;
}

/** The lines that a program prints. */
function output(command: string, args: readonly string[]): readonly string[] {
  const options = { encoding: "utf8", maxBuffer: Number.POSITIVE_INFINITY } as const;
  return execFileSync(command, args, options).trimEnd().split("\n");
}
