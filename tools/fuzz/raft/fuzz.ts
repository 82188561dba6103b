import { fileURLToPath } from "node:url";
import { bundle, checkBugs, detectBug, WorkerPool } from "@chronik/testkit/verification";
import type { SeedOptions, SeedResult } from "../../../packages/raft-core/test/simulation/run-seed.ts";
import { judgeTimeout } from "../../../packages/verification/src/injected-bugs/timeouts.ts";
import type { Arguments } from "./arguments.ts";
import { INJECTED_BUGS, NOT_INJECTABLE } from "./injected-bugs.ts";
import { Tally } from "./tally.ts";
import { timeline } from "./timeline.ts";
import type { SeedJob, SeedReply } from "./worker.ts";

/** The script that the pool's worker threads run. */
export const WORKER = fileURLToPath(new URL("worker.ts", import.meta.url));
const PROGRESS_MS = 5_000;
/** A seed normally takes about 30 ms. One that takes this long is stuck in a loop. */
const SEED_MS_MAX = 120_000;

/** Runs a range of seeds, or replays one. Returns the exit code. */
export async function fuzz(args: Arguments): Promise<number> {
  const { file, remove } = await bundle(WORKER);
  try {
    return await new Fuzzing(args, file).run();
  } finally {
    remove();
  }
}

/** Injects each bug and prints whether it was caught. Returns the exit code. */
export async function injectBugs(args: Arguments): Promise<number> {
  const options = seedOptionsOf(args);
  const code = await checkBugs(INJECTED_BUGS, args, async (bug) => {
    const outcome = await detectBug<SeedJob, SeedReply>(bug, {
      worker: WORKER,
      tasks: Array.from({ length: args.seeds! }, (_, at) => ({ seed: args.from + at, options })),
      taskMsMax: SEED_MS_MAX,
      failureOf: ({ result: { seed, failure } }) => failure && `seed ${seed}, ${failure.part}: ${failure.message}`,
    });
    return judgeTimeout(bug, outcome);
  });
  if (args.only === "")
    for (const { name, why } of NOT_INJECTABLE) console.log(`not injectable  ${name}\n          ${why}`);
  return code;
}

class Fuzzing {
  readonly #args: Arguments;
  readonly #file: string;
  readonly #tally = new Tally();
  readonly #differing: SeedReply[] = [];
  readonly #startMs = performance.now();
  #next: number;
  /** Exclusive upper bound of the seeds to start. It is lowered when a seed fails. */
  #end: number;
  #interrupted = false;
  #lastHash = "";

  constructor(args: Arguments, file: string) {
    this.#args = args;
    this.#file = file;
    this.#next = args.from;
    this.#end = args.seeds === undefined ? Number.POSITIVE_INFINITY : args.from + args.seeds;
  }

  async run(): Promise<number> {
    const { jobs, twice, minutes, seeds } = this.#args;
    const options = seedOptionsOf(this.#args);
    const pool = new WorkerPool<SeedJob, SeedReply>({
      file: this.#file,
      jobs: Math.min(jobs, seeds ?? jobs),
      taskMsMax: SEED_MS_MAX,
      next: () => (this.#next < this.#end ? { seed: this.#next++, options, twice } : undefined),
      onResult: (_, reply) => this.#count(reply),
      onLost: ({ seed }, why) => this.#count({ result: lost(seed, why) }),
    });
    const interrupt = () => {
      this.#interrupted = true;
      pool.stop();
    };
    process.once("SIGINT", interrupt);
    const progress = setInterval(() => this.#progress(), PROGRESS_MS);
    const end = minutes === undefined ? undefined : setTimeout(() => this.#endAt(this.#next), minutes * 60_000);
    try {
      await pool.run();
    } finally {
      clearInterval(progress);
      clearTimeout(end);
      process.off("SIGINT", interrupt);
    }
    return this.#conclude();
  }

  #count(reply: SeedReply): void {
    const { result, otherHash } = reply;
    this.#tally.add(result);
    this.#lastHash = result.hash;
    if (otherHash !== undefined) this.#differing.push(reply);
    // Earlier seeds still finish, so that the lowest failing seed is always the one reported.
    if (result.failure !== undefined || otherHash !== undefined) this.#endAt(result.seed);
  }

  #endAt(seed: number): void {
    this.#end = Math.min(this.#end, seed);
  }

  async #conclude(): Promise<number> {
    const tally = this.#tally;
    const failed = tally.failures.sort((a, b) => a.seed - b.seed)[0];
    const differs = this.#differing.sort((a, b) => a.result.seed - b.result.seed)[0];
    if (failed !== undefined) await this.#report(failed);
    else if (differs !== undefined) {
      const { result, otherHash } = differs;
      console.log(`seed ${result.seed} is not deterministic: ${result.hash}, then ${otherHash}`);
    }
    this.#summarize();
    if (failed !== undefined || differs !== undefined) return 1;
    if (this.#interrupted) return 130;
    if (tally.hasCoverageGap) console.log(`not reached: ${tally.unreached.join(", ")}`);
    return tally.hasCoverageGap ? 1 : 0;
  }

  #summarize(): void {
    const { seeds, failures, simulatedMs, undecided } = this.#tally;
    const { seed, from, twice } = this.#args;
    const seconds = (performance.now() - this.#startMs) / 1000;
    if (this.#interrupted) console.log("interrupted; so far:");
    if (seed !== undefined && failures.length === 0 && !this.#interrupted) {
      console.log(`seed ${seed}: every invariant held${twice ? ", twice" : ""}; hash ${this.#lastHash}`);
    } else {
      const held = failures.length === 0 ? "every invariant held" : "violated";
      console.log(
        `${seeds} seeds from ${from} in ${seconds.toFixed(1)} s: ${held}${twice ? ", every seed run twice" : ""}`,
      );
    }
    if (failures.length > 0) return;
    const perSecond = (value: number) => (value / seconds).toFixed(1);
    console.log(`${perSecond(seeds)} seeds/s, ${perSecond(simulatedMs / 1000)} simulated seconds per second`);
    if (undecided > 0) console.log(`histories too hard to decide: ${undecided}`);
    if (seed !== undefined) console.log(`reached: ${this.#tally.reached.join(", ")}`);
    else console.log(this.#tally.describeMarks());
  }

  /** Replays the seed with event recording and prints the timeline. */
  async #report(failed: SeedResult): Promise<void> {
    const again = failed.failure!.part === "process" ? failed : await this.#record(failed.seed);
    const failure = again.failure ?? failed.failure!;
    console.log(`seed ${failed.seed}, ${failure.part}: ${failure.stack}`);
    if (again.failure === undefined || again.hash !== failed.hash) {
      console.log(`NOT THE SAME when run again: hash ${failed.hash}, then ${again.hash}`);
    }
    if (failure.events.length > 0) {
      console.log(`the last events of each node (time, node, what):\n${timeline(failure.events)}`);
    }
    console.log(`hash ${failed.hash}\nrun it again: ${replayCommand(failed.seed, this.#args)}`);
  }

  async #record(seed: number): Promise<SeedResult> {
    const orders: SeedJob[] = [{ seed, options: seedOptionsOf(this.#args), recording: true }];
    let again: SeedResult | undefined;
    const pool = new WorkerPool<SeedJob, SeedReply>({
      file: this.#file,
      jobs: 1,
      taskMsMax: SEED_MS_MAX,
      next: () => orders.shift(),
      onResult: (_, { result }) => {
        again = result;
      },
      onLost: (_, why) => {
        again = lost(seed, why);
      },
    });
    await pool.run();
    return again!;
  }

  #progress(): void {
    const seconds = (performance.now() - this.#startMs) / 1000;
    const { seeds } = this.#tally;
    const of = this.#args.seeds === undefined ? "" : ` of ${this.#args.seeds}`;
    process.stderr.write(`${seeds}${of} seeds, ${(seeds / seconds).toFixed(1)} seeds/s, ${seconds.toFixed(0)} s\n`);
  }
}

/** The result for a seed whose worker thread died. */
function lost(seed: number, why: string): SeedResult {
  const failure = { part: "process", message: why, stack: why, events: [] };
  return { seed, hash: "", marks: [], simulatedMs: 0, history: "unknown", failure };
}

export function seedOptionsOf({ walks, recoveries, chaosMs, historyAlone }: Arguments): SeedOptions {
  // Only scenarios have clients whose histories are checked.
  if (historyAlone) return { walks: 0, recoveries: 0, chaosMs, readsCheckedByIndex: false };
  return { walks, recoveries, chaosMs };
}

function replayCommand(seed: number, { walks, recoveries, chaosMs, historyAlone }: Arguments): string {
  const extras = [
    ...(chaosMs === 3_000 ? [] : [`--ms ${chaosMs}`]),
    ...(walks === 25 ? [] : [`--walks ${walks}`]),
    ...(recoveries === 5 ? [] : [`--recoveries ${recoveries}`]),
    ...(historyAlone ? ["--history-alone"] : []),
  ];
  return ["npm run verify raft:fuzz --", `--seed ${seed}`, ...extras].join(" ");
}
