import { availableParallelism } from "node:os";
import { FlagError, parseInteger, parseOptions, SWITCH, TEXT } from "../command/arguments.ts";

export interface CrashFlags {
  readonly mode: "help" | "states" | "seed" | "bugs";
  readonly from: number;
  readonly seed: number;
  /** Number of crash states to test. In `bugs` mode, `seeds` limits the seeds per bug instead. */
  readonly states: number;
  readonly seeds: number;
  readonly jobs: number;
  readonly only: string;
}

export interface BitflipFlags {
  readonly mode: "help" | "slice";
  /** The 1-based index among `slices`. */
  readonly slice: number;
  readonly slices: number;
  readonly jobs: number;
}

export const CRASH_HELP = `Crash the WAL and the Raft log at every simulated I/O boundary and verify recovery.

  npm run verify wal:crash -- [options]

  --states N     Continue until this many distinct disk states have been recovered (default 100000)
  --from S       Start at this seed (default 1)
  --seed S       Run only this seed
  --jobs J       Use this many threads (default: one per core)
  --bugs         Inject each known bug in turn and check that it is detected
  --only TEXT    Check only bugs whose name contains the text (with --bugs)
  --seeds N      Try at most this many seeds per bug (with --bugs; default 60)
  --help         Show this help

A seed is one history: a scripted prefix followed by random operations. The history is crashed in several ways
before each write, creation, rename, removal, truncation and sync.
Exit codes: 0 success, 1 failure, 2 invalid arguments, 130 interrupted.`;

export const BITFLIP_HELP = `Flip each bit of a 64 KiB data directory and check for unreported corruption.

  npm run verify wal:bitflip -- [options]

  --slice I/N    Flip only every N-th bit, starting at the I-th (default 1/1: all bits)
  --jobs J       Use this many threads (default: one per core)
  --help         Show this help

Exit codes: 0 success, 1 silent corruption, 2 invalid arguments, 130 interrupted.`;

const STATES_DEFAULT = 100_000;
const BUG_SEEDS_DEFAULT = 60;
const SLICES_MAX = 1_000_000_000;

/** @throws {FlagError} */
export function parseCrashFlags(args: readonly string[]): CrashFlags {
  const values = parseOptions(args, {
    states: TEXT,
    from: TEXT,
    seed: TEXT,
    jobs: TEXT,
    bugs: SWITCH,
    only: TEXT,
    seeds: TEXT,
    help: { type: "boolean", short: "h" },
  });
  const injectsBugs = values.bugs === true;
  const reject = (names: readonly (keyof typeof values)[], why: string) => {
    const stray = names.find((name) => values[name] !== undefined);
    if (stray !== undefined) throw new FlagError(`--${stray} ${why}`);
  };
  if (injectsBugs) reject(["states", "seed"], "cannot be used with --bugs");
  else reject(["only", "seeds"], "requires --bugs");
  if (values.seed !== undefined) reject(["states", "from"], "cannot be used with --seed");
  return {
    mode: values.help ? "help" : injectsBugs ? "bugs" : values.seed === undefined ? "states" : "seed",
    from: parseInteger("from", values.from ?? "1", 0),
    seed: parseInteger("seed", values.seed ?? "0", 0),
    states: parseInteger("states", values.states ?? STATES_DEFAULT, 1),
    seeds: parseInteger("seeds", values.seeds ?? BUG_SEEDS_DEFAULT, 1),
    jobs: parseInteger("jobs", values.jobs ?? availableParallelism(), 1),
    only: values.only ?? "",
  };
}

/** @throws {FlagError} */
export function parseBitflipFlags(args: readonly string[]): BitflipFlags {
  const values = parseOptions(args, {
    slice: TEXT,
    jobs: TEXT,
    help: { type: "boolean", short: "h" },
  });
  const [, part = "", parts = ""] = /^(\d+)\/(\d+)$/.exec(values.slice ?? "1/1") ?? [];
  const slice = Number(part);
  const slices = Number(parts);
  if (!(slice >= 1 && slice <= slices && slices <= SLICES_MAX)) {
    throw new FlagError(`--slice must be I/N with I from 1 to N, such as 1/16, not "${values.slice}"`);
  }
  return {
    mode: values.help ? "help" : "slice",
    slice,
    slices,
    jobs: parseInteger("jobs", values.jobs ?? availableParallelism(), 1),
  };
}
