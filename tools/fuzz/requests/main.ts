/* A protocol fuzzer. See `--help`. */

import { exitWithUsageError, parseFlags } from "../../command.ts";
import { runSeed } from "./run.ts";

const HELP = `Start a node on a free port of 127.0.0.1 and send it unusual and malformed requests for every API version.
The node must keep serving another client, stay within its memory limits, and never block its event loop for long.

  npm run verify fuzz -- [options]

  --seed N      Seed for the generated requests (default 1)
  --minutes M   Run successive seeds for this long, each with a new node (default: one seed).
                A seed that has started sends every API version at least once, even if the time is up
  --slow-is-ok  Report long event loop turns without failing, for shared machines
  --help        Show this help

Exit codes: 0 passed; 1 failed (the seed is printed); 2 invalid arguments.`;

const { values: flags } = parseFlags(HELP, {
  options: { seed: { type: "string", default: "1" }, minutes: { type: "string" }, "slow-is-ok": { type: "boolean" } },
});
process.exitCode = await main(Number(flags.seed), flags.minutes === undefined ? null : Number(flags.minutes));

async function main(first: number, minutes: number | null): Promise<number> {
  if (!Number.isInteger(first) || first < 0) {
    exitWithUsageError(`--seed must be a non-negative integer, not "${flags.seed}"`);
  }
  if (minutes !== null && !(minutes > 0)) {
    exitWithUsageError(`--minutes must be a positive number, not "${flags.minutes}"`);
  }
  const endMs = minutes === null ? Number.POSITIVE_INFINITY : performance.now() + minutes * 60_000;
  const isOver = () => performance.now() > endMs;
  for (let seed = first; seed === first || (minutes !== null && !isOver()); seed++) {
    try {
      const summary = await runSeed(seed, isOver);
      const { requests, responses, closed, longestTurnMs, takenBytes, grownBytes, problems, slow } = summary;
      const waiting = requests - responses - closed;
      const ends = `${responses} responses, ${closed} connections closed, ${waiting} left waiting`;
      const memory = `${megabytes(takenBytes)} MB for one request, ${megabytes(grownBytes)} MB more in use`;
      const cost = `longest turn ${longestTurnMs.toFixed(1)} ms, ${memory}`;
      console.log(`seed ${seed}: ${requests} requests, ${ends}; ${cost}`);
      if (flags["slow-is-ok"]) for (const one of slow) console.warn(`SLOW: ${one}`);
      const failures = flags["slow-is-ok"] ? problems : [...problems, ...slow];
      if (failures.length > 0) throw new Error(failures.join("\n\n"));
    } catch (error) {
      console.error(`FAILED: ${(error as Error).message}\nreproduce: npm run verify fuzz -- --seed ${seed}`);
      return 1;
    }
  }
  return 0;
}

function megabytes(bytes: number): string {
  return (bytes / 1024 / 1024).toFixed(1);
}
