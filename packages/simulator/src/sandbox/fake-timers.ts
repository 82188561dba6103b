/** Detects the fake timers of test runners, which would hide a process's timers and clocks from the simulator. */
import { createHook } from "node:async_hooks";
import { GLOBALS } from "./realms.ts";

type Global = typeof globalThis;

export function hasFakeClocks(global: Global): boolean {
  const clocks = [global.Date, global.Intl, global.performance, global.process.hrtime];
  return clocks.some(isMarked) || !Function.prototype.toString.call(global.Date).includes("[native code]");
}

/** Throws if fake timers are installed. */
export function assertRealTimers(): void {
  if (!GLOBALS.some((global) => hasFakeClocks(global) || hasFakeTimers(global))) return;
  throw new Error(
    "simulate() cannot run while fake timers or a fake Date are installed, because it simulates time itself. Call " +
      "vi.useRealTimers(), jest.useRealTimers() or mock.timers.reset() first.",
  );
}

function hasFakeTimers(global: Global): boolean {
  if ([global.process.nextTick, global.queueMicrotask].some(isMarked)) return true;
  // Other fakes have no mark, but only a real timer is an asynchronous resource.
  let realCount = 0;
  const hook = createHook({ init: () => realCount++ }).enable();
  try {
    global.clearTimeout(global.setTimeout(() => {}, 1));
    global.clearInterval(global.setInterval(() => {}, 1));
    global.clearImmediate(global.setImmediate(() => {}));
  } finally {
    hook.disable();
  }
  return realCount < 3;
}

/** `@sinonjs/fake-timers`, which Vitest and Jest use, marks what it replaces. */
function isMarked(builtin: unknown): boolean {
  return "clock" in Object(builtin);
}
