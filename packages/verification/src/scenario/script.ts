import type { EventQueue } from "@chronik/simulator/internal";

/** A sequence of actions over time. Each yielded number is a delay in milliseconds. */
export type Script<Result = void> = Generator<number, Result, void>;

/** Polling interval for conditions. */
const POLL_INTERVAL_MS = 10;

/** Runs a script and calls `done` when it ends. */
export function play(queue: EventQueue, script: Script, done: () => void): void {
  const step = () => {
    const next = script.next();
    if (next.done) done();
    else queue.after(next.value, step);
  };
  step();
}

/** Waits up to `withinMs` for the condition and returns whether it holds. */
export function* until(holds: () => boolean, withinMs: number): Script<boolean> {
  for (let waitedMs = 0; waitedMs < withinMs; waitedMs += POLL_INTERVAL_MS) {
    if (holds()) return true;
    yield POLL_INTERVAL_MS;
  }
  return holds();
}
