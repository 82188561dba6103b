/** Finds the processes and consumers that have stopped working, and the output that explains why. */
import { groupBy } from "@chronik/common";
import type { Run } from "../run.ts";
import type { Activity } from "./activity.ts";
import { actorOf } from "./activity-text.ts";
import { clipped, exitText, linesOf, timeText } from "./text.ts";

export interface Stop {
  readonly process: string;
  readonly atMs: number;
  readonly remark: string;
}

/** A consumer that runs sends heartbeats and fetch requests far more often. */
const SILENCE_MS = 20_000;
const OUTPUT_LINES = 3;
const ERROR_LINE = /error|crash|fatal|exception|failed/i;

export function stopsOf(run: Run, all: readonly Activity[], story: readonly Activity[]): Stop[] {
  return [...groupBy(all, actorOf)].flatMap(([process, own]) => {
    const stop = exited(process, own, story) ?? stoppedConsumer(process, own, run);
    return stop === undefined ? [] : [{ process, ...stop }];
  });
}

function exited(name: string, own: readonly Activity[], story: readonly Activity[]): Omit<Stop, "process"> | undefined {
  const exits = own.filter((each) => each.kind === "exit").filter(({ exit }) => exit.kind !== "killed");
  const last = exits.at(-1);
  if (last === undefined) return undefined;
  const { atMs, exit } = last;
  if (exit.kind === "exited" && exit.code === 0) {
    // A producer that has sent its records is expected to exit.
    const isProducer = own.some(({ kind }) => kind === "produce") && !own.some(({ kind }) => kind === "position");
    if (isProducer || own.slice(own.indexOf(last)).some(({ kind }) => kind === "start")) return undefined;
    return { atMs, remark: `${name} exited with code 0 at ${timeText(atMs)}, so it was not restarted.` };
  }
  const reason = story.includes(last) ? "" : `: it ${exitText(exit)}`;
  return exits.length > 2 ? { atMs, remark: `${name} keeps failing (${exits.length} times)${reason}.` } : undefined;
}

function stoppedConsumer(name: string, own: readonly Activity[], run: Run): Omit<Stop, "process"> | undefined {
  const last = own.findLast(({ kind }) => ["start", "exit", "assignment", "leave"].includes(kind));
  if (last?.kind !== "leave" && last?.kind !== "assignment") return undefined;
  const consumer = `The consumer of ${name} in group ${last.group}`;
  const endMs = run.simulatedMs;
  if (last.kind === "leave") {
    if (last.atMs > endMs - SILENCE_MS / 4) return undefined;
    const remark =
      `${consumer} stopped at ${timeText(last.atMs)} and never rejoined, but the process kept running. KafkaJS does ` +
      "this after an error that it does not retry; log the error of its CRASH event and exit.";
    return { atMs: last.atMs, remark };
  }
  const { atMs } = run.journal.findLast((each) => "frame" in each && each.process === name) ?? last;
  if (atMs > endMs - SILENCE_MS) return undefined;
  const remark = `${consumer} sent no request after ${timeText(atMs)}. It has stopped, or a handler never returns.`;
  return { atMs, remark };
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

/** Returns the first line. Of a JSON log entry, such as those of KafkaJS and pino, it returns the message and error. */
function logText(text: string): string {
  const line = linesOf(text)[0] ?? "";
  const fields = [...line.matchAll(/[{,]"(?:message|msg|error)":"((?:[^"\\]|\\.)*)"/g)].map(([, value]) => value);
  return clipped(fields.join(": ") || line, 200);
}
