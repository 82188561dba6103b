import { fileURLToPath } from "node:url";
import { checkBugs, detectBug } from "@chronik/testkit/verification";
import { runTasks } from "../command/run-tasks.ts";
import { CRASH_BUGS } from "./crash-bugs.ts";
import type { CrashSeedResult } from "./crash-seed.ts";
import { CrashSummary } from "./crash-summary.ts";
import type { CrashFlags } from "./flags.ts";

const WORKER = fileURLToPath(new URL("crash-worker.ts", import.meta.url));
/** A seed takes up to half a minute of CPU time. */
const SEED_MS_MAX = 120_000;

/** Explores seeds until enough states have been tested, or a single given seed. Returns the exit code. */
export async function runCrash(flags: CrashFlags): Promise<number> {
  const one = flags.mode === "seed";
  const summary = new CrashSummary();
  const startedMs = performance.now();
  const seconds = () => (performance.now() - startedMs) / 1000;
  let next = one ? flags.seed : flags.from;
  const interrupted = await runTasks<{ seed: number }, CrashSeedResult>(WORKER, {
    isInterruptible: true,
    jobs: one ? 1 : flags.jobs,
    taskMsMax: SEED_MS_MAX,
    next() {
      const over = one ? next > flags.seed : summary.states >= flags.states || summary.failed;
      return over ? undefined : { seed: next++ };
    },
    onResult: (_, result) => summary.add(result),
    onLost: ({ seed }, why) => summary.lost(seed, why),
    progress() {
      const rate = (summary.states / seconds()).toFixed(0);
      return `${summary.states} crash states from ${summary.seeds} seeds, ${rate}/s, ${seconds().toFixed(0)} s`;
    },
  });
  console.log(summary.lines(seconds()).join("\n"));
  if (summary.failed) return 1;
  if (interrupted) return 130;
  const unreached = one ? [] : summary.unreached;
  if (unreached.length > 0) console.log(`failed: not reached: ${unreached.join(", ")}`);
  return unreached.length > 0 ? 1 : 0;
}

/** Injects each bug and prints the result. Returns exit code 0 if all were detected. */
export function runCrashBugs({ from, seeds, ...order }: CrashFlags): Promise<number> {
  return checkBugs(CRASH_BUGS, order, (bug) =>
    detectBug<{ seed: number }, CrashSeedResult>(bug, {
      worker: WORKER,
      tasks: Array.from({ length: seeds }, (_, at) => ({ seed: Math.max(from, bug.firstSeed ?? 0) + at })),
      taskMsMax: SEED_MS_MAX,
      // A long seed can exceed the limit on a busy machine.
      timeoutDetects: false,
      failureOf: ({ seed, failure }) => failure && `seed ${seed}: ${failure.message}`,
    }),
  );
}
