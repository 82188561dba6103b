import { ManualTime } from "@chronik/testkit";
import type { Timers } from "../../ports.ts";
import type { TurnEnd } from "../ports.ts";

export class EventLoop extends ManualTime implements Timers, TurnEnd {
  get nowMs(): number {
    return this.elapsedMs;
  }

  /** Runs `work` as a turn of its own. */
  turn(work: () => void): void {
    work();
    this.endTurn();
  }

  /** Runs all timers that are due up to the given time. */
  runUntil(atMs: number): void {
    this.advance(Math.max(0, atMs - this.elapsedMs));
  }

  /** Runs until idle. Throws if that takes more than `stepsMax` timers. */
  runUntilIdle(stepsMax: number): void {
    this.endTurn();
    for (let steps = 0; this.step(); steps++) {
      if (steps > stepsMax) throw new Error(`not idle after ${stepsMax} timers, at ${this.elapsedMs} ms`);
    }
  }
}
