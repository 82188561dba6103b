import { ManualTime } from "@chronik/testkit";
import type { Clock, Timers } from "../../ports.ts";

/** `ManualTime` that also implements `Clock`. */
export class VirtualTime extends ManualTime implements Clock, Timers {
  monotonicMs(): number {
    return this.elapsedMs;
  }

  nowMs(): number {
    return 1_700_000_000_000 + this.elapsedMs;
  }
}
