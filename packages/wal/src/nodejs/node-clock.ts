import { performance } from "node:perf_hooks";
import type { WallClock } from "../ports.ts";

/** The system's wall clock and monotonic clock. */
export const nodeClock: WallClock & MonotonicClock = {
  monotonicMs: () => performance.now(),
  nowMs: () => Date.now(),
};

export interface MonotonicClock {
  /** Milliseconds since an arbitrary origin, possibly fractional. Never decreases. */
  monotonicMs(): number;
}
