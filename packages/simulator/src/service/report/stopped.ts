/** Finds the processes and consumers that have stopped working, and the output that explains why. */
import * as kafka from "@chronik/kafka-protocol";
import type { Exit } from "../../sandbox/virtual-process.ts";
import type { JournalEntry } from "../journal.ts";
import { REQUEST_SENDER } from "../requests.ts";
import type { Run } from "../run.ts";
import type { Activity } from "./activity.ts";
import { actorOf } from "./activity-text.ts";
import { hasFailed, isCall, isWrite } from "./calls.ts";
import { clipped, exitText, linesOf, timeText } from "./text.ts";

export interface Stop {
  readonly process: string;
  readonly atMs: number;
  readonly remark: string;
}

/** A consumer that runs sends heartbeats far more often. */
const SILENCE_MS = 20_000;
/** Time within which a process logs the error of a call. */
const LOG_DELAY_MS = 100;
const OUTPUT_LINES = 3;
const ERROR_LINE = /error|crash|fatal|exception|failed/i;

export function stopsOf(run: Run, all: readonly Activity[], story: readonly Activity[]): Stop[] {
  return [...Map.groupBy(all, actorOf)].flatMap(([process, own]) => {
    const exit = exited(process, own, story, run);
    return (exit === undefined ? stoppedConsumers(process, own, run) : [exit]).map((stop) => ({ process, ...stop }));
  });
}

/** Returns the processes that have exited with code 0 and were not started again. */
export function finishedProcesses(all: readonly Activity[]): Set<string> {
  const finished = new Set<string>();
  for (const each of all) {
    if (each.kind === "start") finished.delete(each.process);
    if (each.kind === "exit" && isSuccess(each.exit)) finished.add(each.process);
  }
  return finished;
}

function isSuccess(exit: Exit): boolean {
  return exit.kind === "exited" && exit.code === 0;
}

function exited(
  name: string,
  own: readonly Activity[],
  story: readonly Activity[],
  run: Run,
): Omit<Stop, "process"> | undefined {
  const exits = own
    .filter((each) => each.kind === "exit")
    .filter(({ exit, followsSigterm }) => exit.kind !== "killed" && !followsSigterm);
  const last = exits.at(-1);
  if (last === undefined) return undefined;
  const { atMs, exit } = last;
  if (isSuccess(exit)) {
    if (name === REQUEST_SENDER) return undefined;
    const state = finishedProcesses(own).has(name) ? unfinishedWork(own, run) : undefined;
    if (state === undefined) return undefined;
    return { atMs, remark: `${name} exited with code 0 at ${timeText(atMs)}, so it was not restarted. ${state}` };
  }
  if (exits.length <= 2) return undefined;
  const reason = story.includes(last) ? "" : `: it ${exitText(exit)}`;
  return { atMs, remark: `${name} failed ${exits.length} times, last at ${timeText(atMs)}${reason}.` };
}

/** Returns what shows that a process exited too early, if anything does. A migration or a producer is meant to exit. */
function unfinishedWork(own: readonly Activity[], { contents }: Run): string | undefined {
  const groups = new Set(own.flatMap((each) => ("group" in each ? each.group : [])));
  const lagging = contents?.groups.find(
    ({ id, partitions }) => groups.has(id) && partitions.some(({ lag }) => lag > 0),
  );
  if (lagging !== undefined) return `Its group ${lagging.id} has not caught up.`;
  const last = own.findLast(
    (each) => isCall(each) || isWrite(each) || each.kind === "produce" || each.kind === "fetch",
  );
  if (last === undefined) return "It had not fetched, sent or written anything.";
  if (last.kind !== "query" || !hasFailed(last)) return undefined;
  return `Its last statement, at ${timeText(last.atMs)}, had failed.`;
}

function stoppedConsumers(name: string, own: readonly Activity[], run: Run): Omit<Stop, "process">[] {
  const current = own.slice(own.findLastIndex(({ kind }) => kind === "start" || kind === "exit") + 1);
  const changes = current.filter((each) => each.kind === "assignment" || each.kind === "leave");
  return [...new Map(changes.map((each) => [each.group, each])).values()].flatMap((last) => {
    const consumer = `The consumer of ${name} in group ${last.group}`;
    const sign = run.journal.findLast(
      (each) => "frame" in each && each.process === name && groupOf(each) === last.group,
    );
    const { atMs } = sign ?? last;
    if (atMs > run.simulatedMs - (last.kind === "leave" ? SILENCE_MS / 4 : SILENCE_MS)) return [];
    const remark =
      last.kind === "leave"
        ? `${consumer} stopped at ${timeText(last.atMs)} and had not rejoined when the run ended, but the process kept running.`
        : `${consumer} sent no heartbeat after ${timeText(atMs)}, but the process kept running.`;
    return [{ atMs, remark }];
  });
}

/** Returns the group in which a request keeps its sender alive, if any. */
function groupOf(entry: Extract<JournalEntry, { frame: unknown }>): string | undefined {
  const frame = entry.kind === "request" ? entry.frame : entry.request;
  try {
    const header = kafka.decodeRequest(frame);
    const api = [kafka.heartbeat, kafka.consumerGroupHeartbeat, kafka.joinGroup].find((each) => each === header.api);
    return api && (kafka.decodeRequestBody(api as kafka.AnyApi, frame, header) as { groupId: string }).groupId;
  } catch {
    // The timeline shows a frame that cannot be decoded.
    return undefined;
  }
}

/** Returns the last errors that a process printed until it stopped, or otherwise its last lines. */
export function lastOutput(all: readonly Activity[], name: string | undefined, stopMs = Infinity): string[] {
  const output = all.filter((each) => each.kind === "output").filter(({ process }) => process === name);
  // A client may log its error only after it has disconnected.
  const errors = output.filter(({ atMs, text }) => atMs < stopMs + SILENCE_MS && ERROR_LINE.test(text));
  const candidates = new Set([...errors.slice(1 - OUTPUT_LINES), ...output.toReversed()]);
  const chosen = new Set([...candidates].slice(0, OUTPUT_LINES));
  const lines = output
    .filter((each) => chosen.has(each))
    .map(({ atMs, text }) => `${timeText(atMs).padStart(9)}  ${logText(text)}`);
  return lines.length === 0 ? [] : [`Last output of ${name}:`, ...lines];
}

/** Returns the error that a process printed directly after the first of the story's calls that went wrong. */
export function loggedError(all: readonly Activity[], story: readonly Activity[]): string[] {
  const call = story.filter(isCall).find((each) => hasFailed(each) || each.response === "lost");
  if (call === undefined) return [];
  return all
    .slice(all.indexOf(call))
    .filter((each) => each.kind === "output")
    .filter(
      ({ process, atMs, text }) => process === call.process && atMs < call.atMs + LOG_DELAY_MS && ERROR_LINE.test(text),
    )
    .slice(0, 1)
    .map(({ process, atMs, text }) => `${process} printed at ${timeText(atMs)}: ${logText(text)}`);
}

/**
 * Returns the first line, or all lines if the first one only opens an object or an array. Of a JSON log entry, such as
 * those of KafkaJS and pino, it returns the message and error.
 */
function logText(text: string): string {
  const lines = linesOf(text).map((each) => each.trim());
  const line = /[[{]$/.test(lines[0] ?? "") ? lines.join(" ") : (lines[0] ?? "");
  const fields = [...line.matchAll(/[{,]"(?:message|msg|error)":"((?:[^"\\]|\\.)*)"/g)].map(([, value]) => value);
  return clipped(fields.join(": ") || line, 200);
}
