import { fileURLToPath } from "node:url";
import { checkBugs, type InjectedBug } from "@chronik/testkit/verification";
import { runTasks } from "../command/run-tasks.ts";
import type { Bounds } from "./bounds.ts";
import type { Exploration } from "./explore.ts";
import type { ModelFlags } from "./flags.ts";
import { MODEL_BUGS } from "./model-bugs.ts";
import { SCOPES, scopeNamed } from "./scopes.ts";
import type { ModelTask } from "./worker.ts";

const WORKER = fileURLToPath(new URL("worker.ts", import.meta.url));
/** Limited by the fingerprints that fit in the memory of one process. */
const STATES_MAX = 10_000_000;
/** An exploration stops itself at its time limit. One that overruns by this much is stuck in a loop. */
const GRACE_MS = 60_000;

interface ScopeTask extends ModelTask {
  readonly scope: string;
}

/** Explores the scopes, prints the results and returns the exit code. */
export async function runScopes({ only, budgets, minutes, jobs }: ModelFlags): Promise<number> {
  const scopes = SCOPES.filter(({ name }) => name.includes(only));
  if (scopes.length === 0) {
    console.error(`no scope has "${only}" in its name`);
    return 2;
  }
  const waiting: ScopeTask[] = scopes.map((scope) => ({
    ...taskOf({ ...scope.bounds, ...budgets }, minutes),
    scope: scope.name,
  }));
  let code = 0;
  await runTasks<ScopeTask, Exploration>(WORKER, {
    openFields: true,
    jobs: Math.min(jobs, scopes.length),
    taskMsMax: minutes * 60_000 + GRACE_MS,
    next: () => waiting.shift(),
    onResult({ scope }, exploration) {
      console.log(report(scope, exploration));
      if (exploration.violation !== null) code = 1;
      else if (!exploration.complete && code === 0) code = 3;
    },
    onLost({ scope }, why) {
      console.log(`${scope}: ${why}`);
      code = 1;
    },
  });
  return code;
}

/** Injects each bug and prints the result. Returns exit code 0 if all were detected. */
export function runModelBugs({ minutes, ...order }: ModelFlags): Promise<number> {
  return checkBugs(MODEL_BUGS, order, async ({ scope, ...bug }) => {
    const found = await exploreWith(bug, scopeNamed(scope).bounds, minutes);
    const end =
      found.violation?.rule ?? (found.complete ? "not found in any state" : "not found within the time limit");
    return { isCaught: found.violation !== null, end: `${scope}, ${sizeOf(found)}: ${end}` };
  });
}

/** Runs an exploration in a worker thread, optionally with an injected bug. */
export async function exploreWith(bug: InjectedBug | undefined, bounds: Bounds, minutes: number): Promise<Exploration> {
  const waiting = [taskOf(bounds, minutes)];
  const results: Exploration[] = [];
  await runTasks<ModelTask, Exploration>(WORKER, {
    openFields: true,
    bug,
    jobs: 1,
    taskMsMax: minutes * 60_000 + GRACE_MS,
    next: () => waiting.shift(),
    onResult: (_, exploration) => results.push(exploration),
    onLost(_, why) {
      throw new Error(why);
    },
  });
  return results[0]!;
}

function taskOf(bounds: Bounds, minutes: number): ModelTask {
  return { bounds, limits: { statesMax: STATES_MAX, elapsedMsMax: minutes * 60_000 } };
}

function report(scope: string, exploration: Exploration): string {
  const { violation, complete } = exploration;
  const end = violation !== null ? "VIOLATED" : complete ? "all invariants held" : "no violation so far";
  const lines = [`${scope}: ${sizeOf(exploration)}: ${end}`];
  if (violation !== null) lines.push(`  ${violation.rule}`, ...violation.trace.map((line) => `    ${line}`));
  return lines.join("\n");
}

function sizeOf({ states, transitions, depth, elapsedMs }: Exploration): string {
  const seconds = (elapsedMs / 1000).toFixed(1);
  return `${states} states, ${transitions} transitions, ${depth} choices deep, in ${seconds} s`;
}
