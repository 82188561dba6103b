/* Entry point of `npm run verify mirror`. */
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { parseInteger, parseOptions, runTool, SWITCH, TEXT } from "../../command/arguments.ts";
import { runTasks } from "../../command/run-tasks.ts";
import { SEED_MS_MAX } from "../../command/seeds.ts";
import type { MirrorOutcome } from "./run.ts";

const HELP = `Simulates a cluster that mirrors another one, with faults in both, and promotes it.

Usage:
  npm run verify mirror -- [options]

Options:
  --seeds N      Run this many seeds (default: 100)
  --from S       Begin with this seed (default: 1)
  --seed S       Run only this seed, and print the last events of each node
  --jobs J       Use this many threads (default: one per core)`;

const WORKER = fileURLToPath(new URL("worker.ts", import.meta.url));

await runTool(async (args) => {
  const flags = parseOptions(args, { seeds: TEXT, from: TEXT, seed: TEXT, jobs: TEXT, help: SWITCH });
  if (flags.help) {
    console.log(HELP);
    return 0;
  }
  const trace = flags.seed !== undefined;
  const first = trace ? parseInteger("seed", flags.seed!, 0) : parseInteger("from", flags.from ?? 1, 0);
  const count = trace ? 1 : parseInteger("seeds", flags.seeds ?? 100, 1);
  const passed: MirrorOutcome[] = [];
  let [next, failedCount] = [first, 0];
  const fail = (seed: number, why: string) => {
    failedCount++;
    console.log(`seed ${seed} failed: ${why}\n  replay: npm run verify mirror -- --seed ${seed}`);
  };
  const isInterrupted = await runTasks<{ seed: number; trace: boolean }, MirrorOutcome>(WORKER, {
    isInterruptible: true,
    openFields: true,
    jobs: Math.min(count, parseInteger("jobs", flags.jobs ?? availableParallelism(), 1)),
    taskMsMax: SEED_MS_MAX,
    next: () => (next < first + count ? { seed: next++, trace } : undefined),
    onResult({ seed }, outcome) {
      for (const line of outcome.trace) console.log(line);
      if (outcome.violation === null) passed.push(outcome);
      else fail(seed, `${outcome.violation.rule}: ${outcome.violation.detail}`);
    },
    onLost: ({ seed }, why) => fail(seed, why),
    progress: () => `${passed.length + failedCount} of ${count} seeds, ${failedCount} failed`,
  });
  const sum = (of: (outcome: MirrorOutcome) => number) =>
    Math.round(passed.reduce((total, each) => total + of(each), 0));
  const counts = (names: readonly string[]) =>
    Array.from(Map.groupBy(names.toSorted(), String), ([name, all]) => `${all.length} ${name}`).join(", ") || "none";
  console.log(`${passed.length} seeds passed, ${failedCount} failed`);
  console.log(
    `${sum(({ recordCount }) => recordCount)} records were read in ${sum((each) => each.simulatedMs / 1000)} simulated seconds`,
  );
  console.log(`promotions: ${counts(passed.map(({ ending }) => ending))}`);
  console.log(`stopped topics: ${counts(passed.flatMap(({ stoppedTopics }) => stoppedTopics))}`);
  if (failedCount > 0) return 1;
  return isInterrupted ? 130 : 0;
}, "; see --help");
