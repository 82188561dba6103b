import { availableParallelism } from "node:os";
import type { FaultKind } from "../scenario/fault-plan.ts";
import { FAULT_KINDS } from "../scenario/generate-faults.ts";
import { FlagError, parseOptions, SWITCH, TEXT } from "./arguments.ts";

/** The parsed command line. */
export type Command =
  | { readonly kind: "help" }
  | { readonly kind: "seeds"; readonly work: SeedWork }
  | {
      readonly kind: "one";
      readonly source: PlanSource;
      readonly trace: boolean;
      readonly shrink: boolean;
      /** Path of the HTML report, or null for none. */
      readonly report: string | null;
    }
  | { readonly kind: "bugs"; readonly only: string; readonly seeds: number | null; readonly jobs: number };

export interface SeedWork {
  readonly from: number;
  /** Infinite if the run is limited only by time. */
  readonly seeds: number;
  /** Wall-clock minutes after which no new seed starts. Infinite if the run is limited only by the seed count. */
  readonly minutes: number;
  readonly jobs: number;
  /** Runs each seed twice and requires identical results. */
  readonly twice: boolean;
  /** Stops at the first violation. */
  readonly untilViolation: boolean;
  /** Restricts faults to these kinds. */
  readonly onlyFaults?: readonly FaultKind[];
  /** Skips the seeds that have no share group. They do not count towards `seeds`. */
  readonly onlyShare?: true;
  /** Likewise for a schedule topic. */
  readonly onlySchedule?: true;
  /** Likewise for a job queue. */
  readonly onlyQueue?: true;
  /** Likewise for a backup. */
  readonly onlyBackup?: true;
  /** Likewise for expiry periods that end within the run. */
  readonly onlyExpiry?: true;
  /** Likewise for losses in unclean elections. */
  readonly onlyUnclean?: true;
}

export type PlanSource =
  { readonly seed: number; readonly onlyFaults?: readonly FaultKind[] } | { readonly file: string };

export const HELP = `Run simulated clusters with injected faults.

  npm run sim -- --seeds 200             Run seeds 1 to 200 on all cores
      --from <seed>                      Start at this seed
      --jobs <n>                         Use this many threads
      --minutes <m>                      Run seeds for this long, with or without --seeds
      --twice                            Run each seed twice to check determinism
      --until-violation                  Stop at the first violation
      --only-faults <kind,kind>          Inject only these kinds of fault, in every run
      --only-share                       Count and run only the seeds that have a share group
      --only-schedule                    Count and run only the seeds that have a schedule topic
      --only-queue                       Count and run only the seeds that have a job queue, the first being 900000
      --only-backup                      Count and run only the seeds that have a backup
      --only-expiry                      Count and run only the seeds that outlive every expiry period
      --only-unclean                     Count and run only the seeds that lose records in unclean elections
  npm run sim -- --seed 17               Replay one seed (repeat any --only-faults of the original run)
  npm run sim -- --plan plan.json        Run a saved plan
      --trace                            Print a timeline of each node's last events
      --report <file.html>               Write an HTML timeline of the run
      --shrink                           Minimize the plan while it fails in the same way, and print it
  npm run verify sim:bugs                Check that every injected bug is detected
      --only <text>                      Check only bugs whose name contains the text
      --seeds <n>                        Try this many seeds per bug (default 400, more for rare bugs)
      --jobs <n>                         Check this many bugs in parallel
`;

const OPTIONS = {
  help: SWITCH,
  seeds: TEXT,
  from: TEXT,
  jobs: TEXT,
  minutes: TEXT,
  twice: SWITCH,
  "until-violation": SWITCH,
  "only-faults": TEXT,
  "only-share": SWITCH,
  "only-schedule": SWITCH,
  "only-queue": SWITCH,
  "only-backup": SWITCH,
  "only-expiry": SWITCH,
  "only-unclean": SWITCH,
  seed: TEXT,
  plan: TEXT,
  trace: SWITCH,
  report: TEXT,
  shrink: SWITCH,
  bugs: SWITCH,
  only: TEXT,
} as const;

type Name = keyof typeof OPTIONS;

/** The flags that each mode allows. */
const SEEDS_FLAGS: readonly Name[] = [
  "seeds",
  "from",
  "jobs",
  "minutes",
  "twice",
  "until-violation",
  "only-faults",
  "only-share",
  "only-schedule",
  "only-queue",
  "only-backup",
  "only-expiry",
  "only-unclean",
];
const SINGLE_RUN_FLAGS: readonly Name[] = ["seed", "plan", "trace", "report", "shrink", "only-faults"];
const BUGS_FLAGS: readonly Name[] = ["bugs", "only", "seeds", "jobs"];

const SEEDS_DEFAULT = 200;

/** @throws {FlagError} */
export function parseFlags(args: readonly string[]): Command {
  const values = parseOptions(args, OPTIONS, "; --help lists the flags.");
  const given = Object.keys(values) as Name[];
  const only = (names: readonly Name[], mode: string) => {
    const stray = given.find((name) => !names.includes(name));
    if (stray !== undefined) throw new FlagError(`--${stray} cannot be used with ${mode}.`);
  };
  if (values.help) return { kind: "help" };
  const jobs = parseInteger("jobs", values.jobs, 1) ?? availableParallelism();
  if (values.bugs) {
    only(BUGS_FLAGS, "--bugs");
    const seeds = parseInteger("seeds", values.seeds, 1) ?? null;
    return { kind: "bugs", only: values.only ?? "", seeds, jobs };
  }
  const onlyFaults = faultKinds(values["only-faults"]);
  const faults = onlyFaults === undefined ? {} : { onlyFaults };
  if (values.seed !== undefined || values.plan !== undefined) {
    only(SINGLE_RUN_FLAGS, values.seed !== undefined ? "--seed" : "--plan");
    if (values.seed !== undefined && values.plan !== undefined)
      throw new FlagError("--plan cannot be used with --seed.");
    const { trace = false, shrink = false, report = null, plan } = values;
    if (report === "") throw new FlagError("--report needs the name of a file, such as report.html.");
    if (plan !== undefined && onlyFaults !== undefined)
      throw new FlagError("--only-faults cannot be used with --plan.");
    const source = plan === undefined ? { seed: parseInteger("seed", values.seed, 0)!, ...faults } : { file: plan };
    return { kind: "one", source, trace, shrink, report };
  }
  only(SEEDS_FLAGS, "many seeds; it needs --seed or --plan");
  for (const name of ["only-expiry", "only-unclean"] as const) {
    if (values[name] && onlyFaults !== undefined) throw new FlagError(`--only-faults cannot be used with --${name}.`);
  }
  for (const name of ["only-share", "only-schedule", "only-backup", "only-expiry", "only-unclean"] as const) {
    if (values[name] && values["only-queue"]) throw new FlagError(`--only-queue cannot be used with --${name}.`);
  }
  const minutes = positiveNumber("minutes", values.minutes);
  const seeds =
    parseInteger("seeds", values.seeds, 1) ?? (minutes === undefined ? SEEDS_DEFAULT : Number.POSITIVE_INFINITY);
  return {
    kind: "seeds",
    work: {
      from: parseInteger("from", values.from, 0) ?? 1,
      seeds,
      minutes: minutes ?? Number.POSITIVE_INFINITY,
      jobs,
      twice: values.twice ?? false,
      untilViolation: values["until-violation"] ?? false,
      ...faults,
      ...(values["only-share"] && { onlyShare: true }),
      ...(values["only-schedule"] && { onlySchedule: true }),
      ...(values["only-queue"] && { onlyQueue: true }),
      ...(values["only-backup"] && { onlyBackup: true }),
      ...(values["only-expiry"] && { onlyExpiry: true }),
      ...(values["only-unclean"] && { onlyUnclean: true }),
    },
  };
}

function faultKinds(text: string | undefined): readonly FaultKind[] | undefined {
  if (text === undefined) return undefined;
  const names = text.split(",").map((name) => name.trim());
  const unknown = names.find((name) => !(FAULT_KINDS as readonly string[]).includes(name));
  if (unknown === undefined) return names as FaultKind[];
  throw new FlagError(
    `--only-faults has an unknown kind "${unknown}"; the kinds are ${[...FAULT_KINDS].sort().join(", ")}.`,
  );
}

function parseInteger(name: string, text: string | undefined, least: number): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= least) return value;
  throw new FlagError(`--${name} must be an integer of at least ${least}, not "${text}".`);
}

function positiveNumber(name: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (text.trim() !== "" && Number.isFinite(value) && value > 0) return value;
  throw new FlagError(`--${name} must be a number above 0, not "${text}".`);
}
