/** Runs the service without faults, to obtain the results that the other runs are compared with. */
import { RunFailure } from "../service/failure.ts";
import type { Reporter } from "../service/report/reporter.ts";
import { exitText } from "../service/report/text.ts";
import { type Run, runSeed, type Simulation } from "../service/run.ts";
import type { RunResult } from "../service/types.ts";
import { differenceOf } from "./difference.ts";
import { digestOf, EXACT, type Model, modelOf } from "./model.ts";
import type { Snapshot } from "./snapshot.ts";

export interface Context {
  readonly settings: Simulation;
  readonly reporter: Reporter;
  readonly isReplay: boolean;
  readonly read: (result: RunResult) => Promise<Snapshot>;
  readonly onProgress: (line: string, kind: "run") => void;
}

export interface Baseline {
  readonly model: Model;
  readonly reference: Snapshot;
  /** Time for which a run without faults must be quiet before its result counts as final. */
  readonly stableMs: number;
}

/** A field with two possible values on one row agrees by chance in one of 16 cases. */
const SEEDS = [1, 2, 3, 4, 5];

/**
 * The first run waits this long for a change, because a relay may poll only once a minute. A reference that lacked its
 * records would fail every run that a fault prolongs. The other runs wait as long only if the first had a late change.
 */
const SLOW_STABLE_MS = 65_000;

const NO_OUTPUT =
  "the input has no effect: without any fault, it changes no row and produces no record, so there is nothing to " +
  "compare.\nCheck the names of the input topics and the format of the input. A consumer must read from the earliest " +
  "offset.";

/** Returns a text that changes whenever the result does, apart from times, UUIDs and repeated records. */
export function stateOf({ collections }: Snapshot): string {
  return [...collections]
    .filter(([, { items }]) => items.length > 0)
    .map(([title, { kind, items }]) => `${title}\n${digestOf(items, { ...EXACT, isCounted: kind !== "topic" })}`)
    .sort()
    .join("\n");
}

/** @throws SimulationError if a process crashes, or if the runs have no result that can be compared. */
export async function baselineOf(context: Context): Promise<Baseline> {
  const { settings, onProgress } = context;
  const hasInput = [...settings.topics, ...settings.requests].some(({ input }) => input.length > 0);
  // Migrations and seed data are not output.
  let idle: Snapshot | undefined;
  if (hasInput) {
    onProgress("Running without input", "run");
    const topics = settings.topics.map((topic) => ({ ...topic, input: [] }));
    const requests = settings.requests.map((list) => ({ ...list, input: [] }));
    idle = (await runToRest(context, 1, { ...settings, topics, requests })).snapshot;
  }
  const idleState = idle === undefined ? "" : stateOf(idle);
  const snapshots: Snapshot[] = [];
  let last!: Run;
  let stableMs = Math.max(settings.stableMs, Math.min(SLOW_STABLE_MS, settings.settleMs));
  for (const seed of SEEDS) {
    onProgress(`Running without faults (${seed} of ${SEEDS.length})`, "run");
    const { run, snapshot, isSlow } = await runToRest(context, seed, { ...settings, stableMs }, idleState);
    if (snapshots.length === 0 && !isSlow) stableMs = settings.stableMs;
    const failure = crashOf(run) ?? (stateOf(snapshot) === idleState ? noOutput(snapshot) : undefined);
    if (failure !== undefined) throw await reportOf(context, { ...run, failure }, settings);
    snapshots.push(snapshot);
    last = run;
  }
  const model = modelOf(snapshots);
  const [reference] = snapshots as [Snapshot];
  if (differenceOf(reference, idle ?? { ...reference, collections: new Map() }, model).size === 0) {
    throw await reportOf(context, { ...last, failure: incomparable(model, snapshots) }, settings);
  }
  return { model, reference, stableMs };
}

/**
 * Runs a seed without faults until its result no longer changes, or for `settleMs` if it never stops changing.
 *
 * @param idleState A result that does not end the run, because the service may be slow to start.
 */
export async function runToRest(
  context: Context,
  seed: number,
  settings: Simulation,
  idleState?: string,
): Promise<{ run: Run; snapshot: Snapshot; isSlow: boolean }> {
  let snapshot: Snapshot | undefined;
  let state: string | undefined;
  let isRead = false;
  let checkCount = 0;
  let isSlow = false;
  const check = async (result: RunResult) => {
    const previous = state;
    isRead = false;
    snapshot = await context.read(result);
    isRead = true;
    state = stateOf(snapshot);
    if (++checkCount > 2 && state !== previous) isSlow = true;
    return state === previous && state !== idleState;
  };
  const run = await runSeed(seed, [], { ...settings, check });
  if (run.failure !== null && (run.failure.kind !== "check" || !isRead)) throw await reportOf(context, run, settings);
  return { run, snapshot: snapshot!, isSlow };
}

/** A replay repeats the run, to print the console output that the report has promised. */
async function reportOf({ reporter, isReplay }: Context, run: Run, settings: Simulation): Promise<Error> {
  if (isReplay) await runSeed(run.seed, [], { ...settings, check: () => false }, reporter.live);
  return reporter.failure(run, []);
}

function crashOf({ journal }: Run): RunFailure | undefined {
  for (const entry of journal) {
    if (entry.kind !== "exit") continue;
    const { exit } = entry;
    if (exit.kind === "killed" || (exit.kind === "exited" && exit.code === 0)) continue;
    const message = `process ${entry.process} crashes without any fault, so nothing was compared. It ${exitText(exit)}`;
    return new RunFailure("process", message, exit.kind === "threw" ? exit.error : undefined);
  }
  return undefined;
}

function noOutput({ requests }: Snapshot): RunFailure {
  const rejected = requests.find(({ isAcknowledged }) => !isAcknowledged);
  const status = rejected && `\n${rejected.method} ${rejected.path} got ${rejected.status ?? "no response"}.`;
  return new RunFailure("check", NO_OUTPUT + (status ?? ""));
}

function incomparable(model: Model, snapshots: readonly Snapshot[]): RunFailure {
  const sizes = [...model.keys()]
    .filter((title) => model.get(title) === null)
    .map((title) => `${title}: ${snapshots.map((run) => run.collections.get(title)?.items.length ?? 0).join(", ")}`);
  if (sizes.length === 0) return new RunFailure("check", NO_OUTPUT);
  const lines = [
    "the runs without faults disagree with each other, so there is nothing to compare. Their numbers of results are:",
    ...sizes,
    "Check that consumers read from the earliest offset, or write a check for simulate().",
  ];
  return new RunFailure("check", lines.join("\n"));
}
