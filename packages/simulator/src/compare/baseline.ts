/** Runs the service without faults, to obtain the results that the other runs are compared with. */
import { counted, escapeLine } from "@chronik/common";
import { RunFailure } from "../service/failure.ts";
import type { JournalEntry } from "../service/journal.ts";
import { activitiesOf } from "../service/report/activity.ts";
import type { Reporter } from "../service/report/reporter.ts";
import { durationText, exitText } from "../service/report/text.ts";
import { type Run, runSeed, type Simulation } from "../service/run.ts";
import type { RunResult } from "../service/types.ts";
import { differenceOf } from "./difference.ts";
import type { EnvValues } from "./env-values.ts";
import { withEventIds } from "./event-ids.ts";
import { failingInputsOf } from "./failing-inputs.ts";
import { varyingDataOf } from "./inconclusive.ts";
import { EXACT } from "./item-text.ts";
import type { Snapshot } from "./items.ts";
import { withLinks } from "./links.ts";
import { digestOf, modelOf } from "./model.ts";
import { noOutput, pollingOf, readWarningsOf, unreadInputOf } from "./no-output.ts";
import { lagOf, workMsOf } from "./pace.ts";
import { reusedKeyOf } from "./reused-keys.ts";
import type { Model } from "./rule.ts";
import { advanceSequences } from "./sequences.ts";
import { withoutIdleRequests } from "./snapshot.ts";

export interface Context {
  readonly settings: Simulation;
  readonly reporter: Reporter;
  readonly isReplay: boolean;
  readonly allowErrors: boolean;
  readonly envValues: EnvValues;
  readonly read: (result: RunResult) => Promise<Snapshot>;
  /** The UUIDs that `read` does not mask, because all runs have them. The baseline adds them. */
  readonly constants: string[];
  readonly onProgress: (line: string, kind: "run") => void;
}

export interface Baseline {
  readonly model: Model;
  readonly reference: Snapshot;
  /** Time for which a run without faults must be quiet before its result counts as final. */
  readonly stableMs: number;
  /** The option of that name, plus the time that the service needs for its backlog. */
  readonly settleMs: number;
  /** Whether the result depends on the values of a sequence, as when a request names a serial id. */
  readonly dependsOnSequences: boolean;
  /** What the user should know about these runs. */
  readonly notes: readonly string[];
  /** The notes that the summary repeats. */
  readonly warnings: readonly string[];
  /** Reads a result as it must be compared with the reference. */
  readonly read: Context["read"];
}

interface Rest {
  readonly run: Run;
  readonly snapshot: Snapshot;
}

/** A field with two possible values on one row agrees by chance in one of 16 cases. */
const SEEDS = [1, 2, 3, 4, 5];

/**
 * A run waits this long for a change, because a relay may poll only once a minute. A reference that lacked its records
 * would fail every run that a fault prolongs.
 */
const SLOW_STABLE_MS = 65_000;

/** The multiples of `settleMs` that a service gets, one after the other, if it is still working at the end. */
const SETTLE_FACTORS = [4, 16];

/**
 * Delay of the input in the last run. Faults delay the processing by as much, so this reveals the fields that depend on
 * the clock in any format, such as "22:13". The migrations have also ended by then.
 */
const LATE_INPUT_MS = 65_000;

const DEPENDS_ON_SEQUENCES =
  "Warning: the result depends on the values of a sequence, as when the input names a serial id. A seed in which " +
  "such ids shift and rows change is inconclusive. To judge every seed, name rows by ids that the input provides.";

/** Returns a text that changes whenever the result does, apart from times, UUIDs and repeated records. */
export function stateOf({ collections }: Snapshot): string {
  return [...collections]
    .filter(([, { items }]) => items.length > 0)
    .map(([title, { kind, items, lastWrites = [] }]) => {
      const all = [...items, ...lastWrites.filter(({ isOrdered }) => isOrdered).map(({ item }) => item)];
      return `${title}\n${digestOf(all, { ...EXACT, isCounted: kind !== "topic" })}`;
    })
    .sort()
    .join("\n");
}

/** @throws SimulationError if a process crashes, if most inputs fail, or if the runs have no comparable result. */
export async function baselineOf(given: Context): Promise<Baseline> {
  const { settings, onProgress } = given;
  const hasInput = [...settings.topics, ...settings.requests].some(({ input }) => input.length > 0);
  // Migrations and seed data are not output.
  const startup = hasInput ? await runWithoutInput(given) : undefined;
  const trimmed = (snapshot: Snapshot) => (startup ? withoutIdleRequests(snapshot, startup.snapshot) : snapshot);
  const context = { ...given, read: (result: RunResult) => given.read(result).then(trimmed) };
  const idle = startup && trimmed(startup.snapshot);
  const idleState = idle === undefined ? "" : stateOf(idle);
  const stableMs = Math.max(settings.stableMs, Math.min(SLOW_STABLE_MS, settings.settleMs));
  onProgress(`Running without faults (1 of ${SEEDS.length})`, "run");
  const first = await runToEnd(context, { ...settings, stableMs }, idleState);
  const workMs = workMsOf(first.run);
  const backlogMs = Math.max(0, Math.ceil(workMs) - settings.durationMs);
  // After a crash, the service may have to process its whole backlog again.
  const settleMs = settings.settleMs + (isFinished(first.run) ? 2 * backlogMs : 0);
  const patient = { ...settings, stableMs, settleMs };
  const failing = failingInputsOf(first.run, first.snapshot, startup?.run);
  const share = `${failing.count} of ${counted(first.snapshot.input.all.length, "input")}`;
  const isBroken = !context.allowErrors && 2 * failing.count > first.snapshot.input.all.length;
  const broken = [
    `the service fails for ${share} without any fault, so a pass would mean nothing.`,
    ...failing.causes,
    "If these errors are expected, pass --allow-errors, or the option allowErrors.",
  ];
  const snapshots: Snapshot[] = [];
  for (const seed of SEEDS) {
    const isFirst = snapshots.length === 0;
    if (!isFirst) onProgress(`Running without faults (${seed} of ${SEEDS.length})`, "run");
    const startupMs = hasInput && seed === SEEDS.at(-1) ? LATE_INPUT_MS : 0;
    const { run, snapshot } = isFirst ? first : await runToRest(context, seed, { ...patient, startupMs }, idleState);
    const hasOutput = stateOf(snapshot) !== idleState;
    const failure =
      crashOf(run, snapshot, settings) ??
      (isBroken ? new RunFailure("check", broken.join("\n")) : undefined) ??
      (hasOutput ? undefined : noOutput(run, snapshot, settings));
    if (failure !== undefined) throw await reportOf(context, { ...run, failure }, { ...patient, startupMs });
    snapshots.push(snapshot);
    if (snapshots.length !== 2 || given.constants.length > 0) continue;
    // A UUID that two seeds share is not random: it is in the seed data or a response, or is derived from the input.
    for (const uuid of snapshot.input.maskedUuids.intersection(first.snapshot.input.maskedUuids))
      given.constants.push(uuid);
    if (given.constants.length > 0) return baselineOf(given);
  }
  const shifted = await shiftedResultOf(context, patient, hasInput, idleState);
  const [reference] = snapshots as [Snapshot];
  const model = withLinks(withEventIds(modelOf(snapshots, shifted), first.run, reference), snapshots, shifted);
  const failure = varyingDataOf(model, snapshots) ?? reusedKeysOf(model, reference);
  if (failure !== undefined) throw await reportOf(context, { ...first.run, failure }, settings);
  if (differenceOf(reference, idle ?? { ...reference, collections: new Map() }, model).size === 0) {
    const failure = noOutput(first.run, reference, settings);
    throw await reportOf(context, { ...first.run, failure }, settings);
  }
  const lateWork =
    `Warning: the service writes until ${durationText(workMs)}, but faults are scheduled only in the first ` +
    `${durationText(settings.durationMs)}. To cover its later work, raise --duration, or the option durationMs.`;
  const notes = isFinished(first.run) && backlogMs > settings.durationMs ? [lateWork] : [];
  if (first.run.sharingWarning !== undefined) notes.push(first.run.sharingWarning);
  const failed = reference.requests.filter(({ isAcknowledged }) => !isAcknowledged);
  if (failed.length > 0) {
    const { method, path, status } = failed[0]!;
    notes.push(
      `Warning: ${failed.length} of ${reference.requests.length} requests got no status from 200 to 299 without any ` +
        `fault, so they may test nothing. The first, ${escapeLine(`${method} ${path}`)}, got ${status ?? "no response"}.`,
    );
  }
  const unread = unreadInputOf(first.run, settings);
  if (unread !== undefined) notes.push(`Warning: some input may test nothing. ${unread}`);
  const dependsOnSequences = shifted !== undefined && differenceOf(reference, shifted, model).size > 0;
  if (dependsOnSequences) notes.push(DEPENDS_ON_SEQUENCES);
  const subject = failing.count > 0 ? `the service fails for ${share}` : "the service has errors";
  const polling = pollingOf(first.run, reference);
  const warnings = [
    ...(polling === undefined ? [] : [`Warning: some input may test nothing. ${polling}`]),
    ...(failing.causes.length > 0 ? [`Warning: ${subject} without any fault. ${failing.causes.join(" | ")}`] : []),
    ...idleRequestWarningsOf(startup?.snapshot),
    ...readWarningsOf(reference),
  ];
  return { model, reference, stableMs, settleMs, dependsOnSequences, notes, warnings, read: context.read };
}

function runWithoutInput(context: Context): Promise<Rest> {
  const { settings } = context;
  context.onProgress("Running without input", "run");
  const topics = settings.topics.map((topic) => ({ ...topic, input: [] }));
  const requests = settings.requests.map((list) => ({ ...list, input: [] }));
  return runToRest(context, 1, { ...settings, topics, requests });
}

function idleRequestWarningsOf(idle: Snapshot | undefined): string[] {
  return [...(idle?.collections.values() ?? [])]
    .filter(({ kind, items }) => kind === "http" && items.length > 0)
    .map(({ name }) => `Warning: the requests that ${name} also gets without any input are not compared.`);
}

/** Runs the first seed, and gives it more time for as long as that lets the service get further. */
async function runToEnd(context: Context, settings: Simulation, idleState: string): Promise<Rest> {
  let rest = await runToRest(context, 1, settings, idleState);
  if (stateOf(rest.snapshot) === idleState) return rest;
  for (const factor of SETTLE_FACTORS) {
    if (isFinished(rest.run)) return rest;
    const longer = await runToRest(context, 1, { ...settings, settleMs: factor * settings.settleMs }, idleState);
    // A service may never commit, or may write on a timer forever.
    if (!isFinished(longer.run) && lagOf(longer.run) >= lagOf(rest.run)) return rest;
    rest = longer;
  }
  if (lagOf(rest.run) === 0) return rest;
  const message =
    `the service is still working on its input after ${durationText(rest.run.simulatedMs)} without any fault, so ` +
    "nothing was compared.\nUse less input, or raise --settle, or the option settleMs.";
  throw await reportOf(context, { ...rest.run, failure: new RunFailure("limit", message) }, settings);
}

function isFinished(run: Run): boolean {
  return run.failure === null && lagOf(run) === 0;
}

/**
 * Returns the result of a run with advanced sequences. That run may fail, because an input can refer to a generated id.
 * The sequences advance after the startup, so that they exist and the rows of the migrations keep their ids.
 */
async function shiftedResultOf(
  context: Context,
  settings: Simulation,
  hasInput: boolean,
  idleState: string,
): Promise<Snapshot | undefined> {
  if (settings.postgres === undefined) return undefined;
  context.onProgress("Running with other values of the database's sequences", "run");
  const beforeInput: Simulation["beforeInput"] = ({ postgres }, wait) => {
    const sinceMs = postgres!.process.nowMs;
    return postgres!.change(advanceSequences, (durationMs) => {
      if (postgres!.process.nowMs > sinceMs + settings.settleMs) postgres!.requireProgress(Infinity);
      return wait(durationMs);
    });
  };
  // A service without input creates its own data from the start.
  const startupMs = hasInput ? LATE_INPUT_MS : 0;
  return (await tryToRest(context, 1, { ...settings, startupMs, beforeInput }, idleState)).snapshot;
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
): Promise<Rest> {
  const { run, snapshot, isRead } = await tryToRest(context, seed, settings, idleState);
  if (run.failure !== null && (run.failure.kind !== "check" || !isRead)) throw await reportOf(context, run, settings);
  return { run, snapshot: snapshot! };
}

async function tryToRest(
  context: Context,
  seed: number,
  settings: Simulation,
  idleState: string | undefined,
): Promise<{ run: Run; snapshot: Snapshot | undefined; isRead: boolean }> {
  let snapshot: Snapshot | undefined;
  let state: string | undefined;
  let isRead = false;
  const check = async (result: RunResult) => {
    const previous = state;
    isRead = false;
    snapshot = await context.read(result);
    isRead = true;
    state = stateOf(snapshot);
    return state === previous && state !== idleState;
  };
  const run = await runSeed(seed, [], { ...settings, check });
  return { run, snapshot, isRead };
}

/** A replay repeats the run, to print the console output that the report has promised. */
async function reportOf({ reporter, isReplay, envValues }: Context, run: Run, settings: Simulation): Promise<Error> {
  const print = (entry: JournalEntry) => reporter.live(envValues.redactEntry(entry));
  if (isReplay) await runSeed(run.seed, [], { ...settings, check: () => false }, print);
  return reporter.referenceFailure(envValues.redactRun(run));
}

/**
 * Instances that start at the same time can collide, as on the lock of their migrations, and succeed after a restart.
 * Such a crash is accepted if the instance has not touched any input.
 */
function crashOf(
  { journal, firstRequestAtMs }: Run,
  { requests }: Snapshot,
  { instances }: Simulation,
): RunFailure | undefined {
  const hasSibling = (one: Simulation["instances"][number]) =>
    instances.some((other) => other !== one && other.process === one.process);
  const areRequestsServed = requests.every(({ status }) => status !== null);
  const starting = new Set(areRequestsServed ? instances.filter(hasSibling).map(({ name }) => name) : []);
  for (const entry of activitiesOf(journal)) {
    if (entry.kind === "fetch" || entry.kind === "produce") starting.delete(entry.process);
    if (entry.kind !== "exit") continue;
    if (starting.has(entry.process) && entry.atMs < (firstRequestAtMs.get(entry.process) ?? Infinity)) continue;
    const { exit } = entry;
    if (exit.kind === "killed" || (exit.kind === "exited" && exit.code === 0)) continue;
    const message = `process ${entry.process} crashes without any fault, so nothing was compared. It ${exitText(exit)}`;
    return new RunFailure("process", message, exit.kind === "threw" ? exit.error : undefined);
  }
  return undefined;
}

function reusedKeysOf(model: Model, { collections }: Snapshot): RunFailure | undefined {
  const [text] = [...collections].flatMap(([title, { items }]) => reusedKeyOf(items, model.get(title) ?? EXACT) ?? []);
  if (text === undefined) return undefined;
  const advice = "Derive each key from an id of its operation, such as that of the order.";
  return new RunFailure("check", `the service reuses an idempotency key without any fault.\n${text}\n${advice}`);
}
