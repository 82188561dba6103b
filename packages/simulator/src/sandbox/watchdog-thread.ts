/**
 * The thread that interrupts an endless callback. See `watchdog.ts`.
 *
 * It pauses the main thread through the inspector, steps out of Node.js internals, whose state must stay consistent,
 * and asks the main thread whether to terminate the running JavaScript. If that is impossible, it ends the process.
 *
 * It can read only the CPU time of the whole process, which includes that of other threads, such as V8's compilers. So
 * it counts at most the elapsed time, and the main thread corrects that estimate instead of terminating too early.
 */
import { isMainThread, Worker } from "node:worker_threads";

/** The indexes of the shared integers. */
export const Slot = {
  /** A number that identifies the running callback, or 0. */
  callback: 0,
  /** The value of `callback` at which a counter exceeded its limit. */
  exceeded: 1,
  /** CPU time limit of a callback, or 0 for none. */
  cpuMsMax: 2,
} as const;

/** The key of the function on `process` that prepares the termination, and returns true if it may happen. */
export const INTERRUPT_KEY = "@chronik/simulator/interrupt";

const POLL_MS = 250;
/** CPU time beyond the limit after which the thread gives up interrupting. */
const GRACE_MS = 10_000;

/** Text rather than a function, so that bundlers and coverage tools leave it unchanged. */
const SOURCE = `
const { writeSync } = require("node:fs");
const { workerData } = require("node:worker_threads");
const { slots, label, canInterrupt } = workerData;
let callback = 0;
let usedMs = 0;
let last = { cpuMs: 0, wallMs: 0 };
let openSession = null;

function poll() {
  const { user, system } = process.cpuUsage();
  const now = { cpuMs: (user + system) / 1000, wallMs: performance.now() };
  usedMs += Math.min(now.cpuMs - last.cpuMs, now.wallMs - last.wallMs);
  last = now;
  const current = Atomics.load(slots, ${Slot.callback});
  if (current !== callback) [callback, usedMs] = [current, 0];
  if (callback === 0) return;
  const cpuMsMax = Atomics.load(slots, ${Slot.cpuMsMax}) || Infinity;
  if (usedMs > cpuMsMax + (canInterrupt ? ${GRACE_MS} : 0)) giveUp();
  else if (usedMs > cpuMsMax || Atomics.load(slots, ${Slot.exceeded}) === callback) interrupt();
}

function giveUp() {
  const text = Buffer.from(label).toString().split("\\0")[0];
  writeSync(2, "\\n@chronik/simulator: " + text + "\\nThe callback cannot be interrupted, so Node.js is killed.\\n");
  process.kill(process.pid, "SIGKILL");
}

function interrupt() {
  if (!canInterrupt) return;
  // A step can miss optimized code, in which case no pause follows.
  if (openSession !== null) return openSession.post("Debugger.pause");
  const session = (openSession = new (require("node:inspector").Session)());
  const expression = 'process[Symbol.for("${INTERRUPT_KEY}")](' + callback + ")";
  const urls = new Map();
  session.connectToMainThread();
  session.on("Debugger.scriptParsed", ({ params }) => urls.set(params.scriptId, params.url));
  session.on("Debugger.paused", ({ params }) => {
    const stack = params.callFrames
      .filter(({ functionName }) => functionName !== "callbackTrampoline")
      .map(({ location }) => urls.get(location.scriptId) ?? "");
    const isOwn = (url) => !url.startsWith("node:");
    if (!stack.slice(0, 1).some(isOwn) || stack.some((url) => /^node:internal.(async|promise)_hooks/.test(url))) {
      // Stepping out of the function that drains the microtask queue would never end.
      return session.post(stack.slice(1).some(isOwn) ? "Debugger.stepOut" : "Debugger.stepInto");
    }
    session.post("Runtime.evaluate", { expression }, (_error, response) => {
      if (openSession !== session) return;
      if (response?.result.type === "number") usedMs = response.result.value;
      session.post("Debugger.resume", { terminateOnResume: response?.result.value === true }, () => {
        session.disconnect();
        if (openSession === session) openSession = null;
      });
    });
  });
  session.post("Debugger.enable", () => session.post("Debugger.pause"));
}

setInterval(poll, ${POLL_MS});
`;

/**
 * Starts the thread.
 *
 * @param label The text to print before it ends the process, in UTF-8 and terminated by a zero byte.
 */
export function startWatchdogThread(slots: Int32Array, label: Uint8Array): void {
  // The inspector connects a worker only to the main thread.
  const canInterrupt = isMainThread && process.features.inspector;
  new Worker(SOURCE, { eval: true, execArgv: [], env: {}, workerData: { slots, label, canInterrupt } }).unref();
}
