import type { Defer, TimerHandle, Timers } from "../ports.ts";

/** Longest delay that Node's timers support. A longer one would fire immediately. */
const DELAY_MS_MAX = 2_147_483_647;

/**
 * Timers on Node's event loop. Deferred callbacks run in the check phase, after this turn's ready sockets have been
 * read and before any timer, so that one write serves all of them.
 */
export const nodeTimers: Timers & { readonly defer: Defer } = {
  set(delayMs: number, callback: () => void): TimerHandle {
    const timer = setTimeout(callback, Math.min(delayMs, DELAY_MS_MAX));
    return { cancel: () => clearTimeout(timer) };
  },
  defer(callback: () => void): void {
    setImmediate(callback);
  },
};
