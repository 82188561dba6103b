/**
 * Captures the real timers when Chronik is loaded. The build substitutes these for the globals, so that a test that
 * fakes timers, for example with `vi.useFakeTimers()`, does not stall its embedded broker.
 */
export const { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate, performance } =
  globalThis;
