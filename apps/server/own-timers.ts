/**
 * Captures the real timers when Chronik is loaded. The build substitutes these for the globals, so that a test that
 * fakes timers, for example with `vi.useFakeTimers()`, does not stall its embedded broker.
 */
import { performance as realPerformance } from "node:perf_hooks";
import * as timers from "node:timers";

/** The fake timers of Jest and Vitest have this property. */
const source = "clock" in globalThis.setTimeout ? { ...timers, performance: realPerformance } : globalThis;

export const { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate, performance } =
  source;
