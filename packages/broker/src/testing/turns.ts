import { ManualTime } from "@chronik/testkit";
import type { Timers } from "../ports.ts";

/** Manual time whose milliseconds a test can read, and set without running any timer. */
export class ManualTurns extends ManualTime implements Timers {
  get nowMs(): number {
    return this.elapsedMs;
  }

  set nowMs(elapsedMs: number) {
    this.elapsedMs = elapsedMs;
  }
}
