import { setTimeout as sleep } from "node:timers/promises";
import { nodeClock } from "@chronik/common";
import { Interruption } from "../interruption.ts";
import type { Output } from "../output.ts";
import type { ExitStatus } from "../run-command.ts";
import type { ClusterStatus } from "./cluster-status.ts";
import { Screen } from "./screen.ts";
import { formatLine, statusLines } from "./status-lines.ts";

/** The process facilities that {@link watch} uses. */
export interface Watcher {
  readonly interruption: Interruption;
  /** Null if the output is a pipe, a file, or a terminal without cursor control. */
  readonly terminal: ConstructorParameters<typeof Screen>[0] | null;
  readonly intervalMs: number;
}

const INTERVAL_MS = 2000;

function watcherOfProcess(): Watcher {
  const { stdout } = process;
  const terminal = stdout.isTTY && process.env.TERM !== "dumb" ? stdout : null;
  return { interruption: new Interruption(), terminal, intervalMs: INTERVAL_MS };
}

/** Shows the status repeatedly until a signal arrives. */
export async function watch(
  read: () => Promise<ClusterStatus>,
  { json }: { readonly json?: true },
  output: Output,
  { interruption, terminal, intervalMs }: Watcher = watcherOfProcess(),
): Promise<ExitStatus> {
  const changes = new ChangePrinter(output, json === true);
  const screen = terminal === null || json ? null : new Screen(terminal);
  const show = (status: ClusterStatus) => {
    if (screen === null) changes.print(status);
    else screen.show([...formatted(status), "", `${timeNow()}, every ${intervalMs / 1000} s; press Ctrl-C to exit`]);
    output.flush?.();
  };
  let last: ClusterStatus | undefined;
  const ended = new AbortController();
  const poll = async () => {
    while (!ended.signal.aborted) {
      const status = await read();
      if (ended.signal.aborted) return;
      last = status;
      show(status);
      await sleep(intervalMs, undefined, { signal: ended.signal }).catch(() => {});
    }
  };
  try {
    // An unresponsive node must not delay the exit.
    await Promise.race([poll(), interruption.received]);
  } finally {
    ended.abort();
    screen?.close();
  }
  // Leave the last status visible after the alternate screen is closed.
  if (screen !== null && last !== undefined) for (const line of formatted(last)) output.line(line);
  return interruption.signal ?? 0;
}

function formatted(status: ClusterStatus): string[] {
  return statusLines(status).flatMap(formatLine);
}

/** Prints each changed line with a timestamp. */
class ChangePrinter {
  readonly #output: Output;
  readonly #json: boolean;
  readonly #changeKeys = new Map<string, string>();

  constructor(output: Output, json: boolean) {
    this.#output = output;
    this.#json = json;
  }

  print(status: ClusterStatus): void {
    const changed = statusLines(status).filter(({ title, changeKey }) => this.#changeKeys.get(title) !== changeKey);
    for (const { title, changeKey } of changed) this.#changeKeys.set(title, changeKey);
    if (!this.#json) for (const line of changed.flatMap(formatLine)) this.#output.line(`${timeNow()} ${line}`);
    else if (changed.length > 0) this.#output.json({ time: timeNow(), ...status });
  }
}

function timeNow(): string {
  return new Date(nodeClock.nowMs()).toISOString().replace(/\.\d+/, "");
}
