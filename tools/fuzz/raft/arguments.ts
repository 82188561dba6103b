import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";

/** The parsed command line. */
export interface Arguments {
  readonly mode: "fuzz" | "bugs" | "hashes" | "help";
  readonly from: number;
  /** Undefined: as many as `minutes` allow. */
  readonly seeds: number | undefined;
  /** A single seed to replay. */
  readonly seed: number | undefined;
  readonly minutes: number | undefined;
  readonly chaosMs: number;
  readonly walks: number;
  readonly recoveries: number;
  readonly jobs: number;
  readonly twice: boolean;
  readonly only: string;
  readonly historyAlone: boolean;
}

/** An invalid command line. */
export class UsageError extends Error {}

const FUZZ_SEEDS = 100;
/** The rarest bug needs about 1,100 seeds. The others stop at their first failure. */
const BUGS_SEEDS = 3_000;
const HASHES_SEEDS = 20;

export const FUZZ_HELP = `Run simulated Raft groups over a range of seeds, and check every invariant after every step.

  npm run verify raft:fuzz -- [options]

  --seeds N          Run N seeds (default ${FUZZ_SEEDS})
  --from S           Start at seed S (default 1)
  --minutes M        Run for M minutes instead of --seeds
  --jobs J           Use J worker threads (default: one per core)
  --seed S           Run only this seed and print its hash
  --ms T             Inject faults for T simulated milliseconds per scenario (default 3000)
  --walks W          Run W untimed random walks before each scenario (default 25)
  --recoveries R     Run R quorum recoveries before each scenario (default 5)
  --twice            Run every seed twice and require identical runs
  --hashes           Print the hash of every seed's run (default ${HASHES_SEEDS} seeds)
  --history-alone    Check reads against the client history only, not their read index
  --help             Show this help

A failing seed is replayed, and its last events are printed with the command to reproduce it. With 1000 seeds
or more, a coverage mark that no run reached is a failure too.
Exit code: 0 on success, 1 on a failure, 2 for invalid arguments, 130 if interrupted.`;

export const BUGS_HELP = `Inject bugs into Raft one at a time, and check that the simulation catches each of them.

  npm run verify raft:bugs -- [options]

  --only TEXT        Inject only the bugs whose name contains TEXT
  --seeds N          Try up to N seeds per bug (default ${BUGS_SEEDS})
  --from S           Start at seed S (default 1)
  --jobs J           Test J bugs in parallel (default: one per core)
  --ms T, --walks W, --recoveries R, --history-alone   See raft:fuzz
  --help             Show this help

A seed that times out is reported as TIMEOUT, and catches only a bug that is declared to hang.
Exit code: 0 if every bug was caught, 1 if one was missed, 2 for invalid arguments.`;

/** @throws {UsageError} */
export function parseArguments(argv: readonly string[]): Arguments {
  const values = parse(argv);
  const injectsBugs = values.bugs === true;
  const hashes = values.hashes === true;
  if (values.seed !== undefined && (values.seeds !== undefined || values.minutes !== undefined)) {
    throw new UsageError("--seed cannot be combined with --seeds or --minutes");
  }
  if (values.seeds !== undefined && values.minutes !== undefined) {
    throw new UsageError("--seeds and --minutes exclude each other");
  }
  if (hashes && values.minutes !== undefined) throw new UsageError("--hashes needs --seeds, not --minutes");
  if (hashes && values.twice) throw new UsageError("--hashes and --twice exclude each other");
  for (const name of injectsBugs ? FUZZ_ONLY : BUGS_ONLY) {
    if (values[name] !== undefined)
      throw new UsageError(`--${name} belongs to ${injectsBugs ? "raft:fuzz" : "raft:bugs"}`);
  }
  const fallback = injectsBugs ? BUGS_SEEDS : hashes ? HASHES_SEEDS : FUZZ_SEEDS;
  const seed = values.seed === undefined ? undefined : integer("seed", values.seed, 0, SEED_MAX);
  const seeds = values.minutes === undefined ? integer("seeds", values.seeds ?? `${fallback}`, 1, SEED_MAX) : undefined;
  return {
    mode: values.help ? "help" : injectsBugs ? "bugs" : hashes ? "hashes" : "fuzz",
    from: seed ?? integer("from", values.from ?? "1", 0, SEED_MAX),
    seeds: seed === undefined ? seeds : 1,
    seed,
    minutes: values.minutes === undefined ? undefined : positive("minutes", values.minutes),
    chaosMs: integer("ms", values.ms ?? "3000", 1, 3_600_000),
    walks: integer("walks", values.walks ?? "25", 0, 999),
    recoveries: integer("recoveries", values.recoveries ?? "5", 0, 999),
    jobs: integer("jobs", values.jobs ?? `${availableParallelism()}`, 1, 256),
    twice: values.twice === true,
    only: values.only ?? "",
    historyAlone: values["history-alone"] === true,
  };
}

const SEED_MAX = 1_000_000_000;
const FUZZ_ONLY = ["seed", "minutes", "twice", "hashes"] as const;
const BUGS_ONLY = ["only"] as const;

function parse(argv: readonly string[]) {
  try {
    return parseArgs({
      args: [...argv],
      options: {
        seeds: { type: "string" },
        seed: { type: "string" },
        from: { type: "string" },
        minutes: { type: "string" },
        ms: { type: "string" },
        walks: { type: "string" },
        recoveries: { type: "string" },
        jobs: { type: "string" },
        only: { type: "string" },
        twice: { type: "boolean" },
        hashes: { type: "boolean" },
        bugs: { type: "boolean" },
        "history-alone": { type: "boolean" },
        help: { type: "boolean", short: "h" },
      },
    }).values;
  } catch (error) {
    // Keep only the first sentence; the rest is about escaping.
    const message = error instanceof Error ? error.message : String(error);
    throw new UsageError(message.split(/\. |\n/)[0]!);
  }
}

function integer(name: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (text.trim() !== "" && Number.isInteger(value) && value >= min && value <= max) return value;
  throw new UsageError(`--${name} takes an integer from ${min} to ${max}, not "${text}"`);
}

function positive(name: string, text: string): number {
  const value = Number(text);
  if (text.trim() !== "" && Number.isFinite(value) && value > 0) return value;
  throw new UsageError(`--${name} takes a positive number, not "${text}"`);
}
