import { performance } from "node:perf_hooks";

export interface SystemClock {
  /** Milliseconds since the Unix epoch. */
  nowMs(): number;
  /** Milliseconds since an arbitrary origin, possibly fractional. Never decreases. */
  monotonicMs(): number;
}

/** The system's clocks. The WAL has its own adapter, because it does not depend on this package. */
export const nodeClock: SystemClock = {
  monotonicMs: () => performance.now(),
  nowMs: () => Date.now(),
};
