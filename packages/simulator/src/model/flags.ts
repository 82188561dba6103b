import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import type { Budget } from "./bounds.ts";
import { SCOPES } from "./scopes.ts";

/** An invalid command line. The message is one sentence. */
export class FlagError extends Error {}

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

  npm run model -- [options]

  --only TEXT    Explore only scopes whose name contains the text:
${SCOPES.map(({ name, what }) => `                   ${name.padEnd(15)}${what}`).join("\n")}
  --records N, --kills N, --restarts N, --power-cuts N, --blackouts N, --wipes N, --suspicions N, --lags N
                 Override the scope's limit for this kind of event
  --planted      Inject each known bug in turn and check that it is detected
                 (--only then filters by bug name)
  --minutes M    Limit the time per scope (default ${MINUTES_DEFAULT})
  --jobs J       Run this many scopes or bugs in parallel (default: one per core)
  --help         Show this help

Exit codes: 0 success, 1 violation or undetected bug, 2 invalid arguments, 3 incomplete exploration.`;

/** @throws {FlagError} */
export function parseModelFlags(args: readonly string[]): ModelFlags {
  const values = parse(args);
  const budgets: Partial<Record<Budget, number>> = {};
  for (const [flag, budget] of Object.entries(BUDGETS)) {
    const text = values[flag as keyof typeof BUDGETS];
    if (text !== undefined) budgets[budget] = whole(flag, text, { least: 0, most: BUDGET_MAX });
  }
  const planted = values.planted === true;
  if (planted && Object.keys(budgets).length > 0) throw new FlagError("--planted cannot be used with budget flags");
  const minutes = Number(values.minutes ?? MINUTES_DEFAULT);
  if (!(minutes > 0)) throw new FlagError(`--minutes takes a number above 0, not "${values.minutes}"`);
  return {
    mode: values.help ? "help" : planted ? "bugs" : "scopes",
    only: values.only ?? "",
    budgets,
    minutes,
    jobs: whole("jobs", values.jobs ?? String(availableParallelism()), { least: 1, most: 1000 }),
  };
}

function parse(args: readonly string[]) {
  const text = { type: "string" } as const;
  const flag = { type: "boolean" } as const;
  const budgets = {
    records: text,
    kills: text,
    restarts: text,
    "power-cuts": text,
    blackouts: text,
    wipes: text,
    suspicions: text,
    lags: text,
  };
  const options = { ...budgets, only: text, minutes: text, jobs: text, planted: flag, help: flag };
  try {
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    // Only the first sentence describes the problem. The rest is about escaping.
    throw new FlagError((error as Error).message.split(/\. |\n/)[0]!);
  }
}

function whole(name: string, text: string, { least, most }: { least: number; most: number }): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= least && value <= most) return value;
  throw new FlagError(`--${name} takes a whole number from ${least} to ${most}, not "${text}"`);
}
