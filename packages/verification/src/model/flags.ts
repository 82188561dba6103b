import { availableParallelism } from "node:os";
import { FlagError, parseInteger, parseOptions, SWITCH, TEXT } from "../command/arguments.ts";
import type { Budget } from "./bounds.ts";
import { SCOPES } from "./scopes.ts";

export interface ModelFlags {
  readonly mode: "help" | "scopes" | "bugs";
  /** Substring filter for scope names, or for bug names in `bugs` mode. */
  readonly only: string;
  /** Overrides of the scopes' budgets. */
  readonly budgets: Partial<Record<Budget, number>>;
  readonly minutes: number;
  readonly jobs: number;
}

const BUDGETS = {
  records: "records",
  kills: "kills",
  restarts: "restarts",
  "power-cuts": "powerCuts",
  blackouts: "blackouts",
  wipes: "wipes",
  suspicions: "suspicions",
  lags: "lags",
} as const satisfies Record<string, Budget>;

const MINUTES_DEFAULT = 10;
const BUDGET_MAX = 9;

export const MODEL_HELP = `Model-check replication: explore every bounded run of three nodes with one partition.

  npm run verify model -- [options]

  --only TEXT    Explore only scopes whose name contains the text:
${SCOPES.map(({ name, what }) => `                   ${name.padEnd(15)}${what}`).join("\n")}
  --records N, --kills N, --restarts N, --power-cuts N, --blackouts N, --wipes N, --suspicions N, --lags N
                 Override the scope's limit for this kind of event
  --bugs         Inject each known bug in turn and check that it is detected
                 (--only then filters by bug name)
  --minutes M    Limit the time per scope (default ${MINUTES_DEFAULT})
  --jobs J       Run this many scopes or bugs in parallel (default: one per core)
  --help         Show this help

Exit codes: 0 success, 1 violation or undetected bug, 2 invalid arguments, 3 incomplete exploration.`;

/** @throws {FlagError} */
export function parseModelFlags(args: readonly string[]): ModelFlags {
  const limits = Object.fromEntries(Object.keys(BUDGETS).map((flag) => [flag, TEXT]));
  const values = parseOptions(args, {
    ...(limits as Record<keyof typeof BUDGETS, typeof TEXT>),
    only: TEXT,
    minutes: TEXT,
    jobs: TEXT,
    bugs: SWITCH,
    help: SWITCH,
  });
  const budgets: Partial<Record<Budget, number>> = {};
  for (const [flag, budget] of Object.entries(BUDGETS)) {
    const text = values[flag as keyof typeof BUDGETS];
    if (text !== undefined) budgets[budget] = parseInteger(flag, text, 0, BUDGET_MAX);
  }
  const injectsBugs = values.bugs === true;
  if (injectsBugs && Object.keys(budgets).length > 0) throw new FlagError("--bugs cannot be used with budget flags");
  const minutes = Number(values.minutes ?? MINUTES_DEFAULT);
  if (!(minutes > 0)) throw new FlagError(`--minutes takes a number above 0, not "${values.minutes}"`);
  return {
    mode: values.help ? "help" : injectsBugs ? "bugs" : "scopes",
    only: values.only ?? "",
    budgets,
    minutes,
    jobs: parseInteger("jobs", values.jobs ?? availableParallelism(), 1, 1000),
  };
}
