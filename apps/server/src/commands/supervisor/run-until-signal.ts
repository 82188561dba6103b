import { nodeClock } from "@chronik/common";
import { onStopSignals } from "../stop-signals.ts";
import type { Supervisor } from "./supervisor.ts";

/** Longer than a node's own shutdown timeout, so that a node that is about to exit is not killed. */
export const STOP_MS_MAX = 15_000;

/**
 * Runs nodes until a stop signal arrives or all have exited. Resolves to true if they were stopped and shut down
 * cleanly.
 */
export function runUntilSignal(supervisor: Supervisor, print: (line: string) => void): Promise<boolean> {
  onStopSignals({
    source: process,
    nowMs: nodeClock.monotonicMs,
    onStop(signal) {
      print(`stopping: ${signal}`);
      void supervisor.stop();
    },
    onForce(signal) {
      print(`second ${signal}: killing the nodes; they will recover at the next start`);
      supervisor.kill();
    },
  });
  return supervisor.run();
}
