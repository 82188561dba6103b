/**
 * Watches the asynchronous resources that simulated processes create. Timers and computations are adopted. Anything
 * else that would complete in real time fails the run. This catches what no replaced function does, such as native
 * addons, but cannot prevent the operation: an exception in an async hook would end the real process.
 */
import { AsyncResource, createHook } from "node:async_hooks";
import { nextTick } from "node:process";
import type { MessagePort } from "node:worker_threads";
import { USE_NO_THREADS } from "./escapes.ts";
import { isCapturedWrite, USE_NO_FILES } from "./files.ts";
import { adoptComputation } from "./thread-pool.ts";
import { adoptImmediate, adoptTimeout } from "./timers.ts";
import { currentProcess, type VirtualProcess } from "./virtual-process.ts";
import { countOperation } from "./watchdog.ts";

const HARMLESS: ReadonlySet<string> = new Set([
  // These call back synchronously.
  "BLOBREADER",
  "HTTPCLIENTREQUEST",
  "HTTPINCOMINGMESSAGE",
  // This never calls back. Its numbers describe the real event loop.
  "ELDHISTOGRAM",
  // These are idle until a call that is rejected with a better message.
  "DNSCHANNEL",
  "FSEVENTWRAP",
  "PROCESSWRAP",
  "STATWATCHER",
  "UDPWRAP",
]);

/** The types of resource, what the process did to create one, and what to do instead. The first match applies. */
const REJECTED: readonly (readonly [types: RegExp, what: string, alternative: string])[] = [
  [/^(FSREQ|FILEHANDLE|DIRHANDLE)/, "accessed a file", USE_NO_FILES],
  [/^WORKER$/, "started a worker thread", USE_NO_THREADS],
  [/^SIGNALWRAP$/, "listened for a real signal", "Call process.on() in the process, without a saved reference."],
  [
    /^(TCP|TLS|PIPE|TTY|JSSTREAM|HTTP2|QUIC|WRITEWRAP|SHUTDOWNWRAP)/,
    "used a real socket or stream",
    "Create clients in the process.",
  ],
  [
    /^RANDOMBYTESREQUEST$/,
    "drew random bytes through a function that was saved before the simulator was loaded",
    "Import @chronik/simulator before all other modules.",
  ],
  [/^[A-Z0-9]+REQUEST$/, "started a cryptographic operation that is not simulated", "Do it before calling simulate()."],
  [/^[A-Z0-9_]+$/, "started an operation that is not simulated", "Do it before calling simulate()."],
];

const hook = createHook({
  init(_id, type, _triggerId, resource) {
    if (type !== "TickObject") countOperation();
    // Microtasks are instances of `AsyncResource`, which only carries a context.
    if (type === "PROMISE" || type === "TickObject" || resource instanceof AsyncResource) return;
    const process = currentProcess();
    if (process === undefined || HARMLESS.has(type)) return;
    if (type === "Timeout") adoptTimeout(process, resource);
    else if (type === "Immediate") adoptImmediate(process, resource);
    else if (type === "MESSAGEPORT") allowPort(process, resource as MessagePort);
    else if (type === "FSREQCALLBACK") nextTick(checkFileRequest, process, resource);
    else if (!adoptComputation(process, type, resource)) reject(process, type, resource);
  },
});

/** Posting a message is rejected, but a port with a listener would keep the real process alive. */
function allowPort(process: VirtualProcess, port: MessagePort): void {
  process.handles.add({ isActive: false, release: () => port.unref() });
}

/** Runs after the call for which the request was created, which has usually been rejected with a better message. */
function checkFileRequest(process: VirtualProcess, request: object): void {
  if (!isCapturedWrite(request)) reject(process, "FSREQCALLBACK", request);
}

function reject(process: VirtualProcess, type: string, resource: object): void {
  // A saved reference to the `Worker` class calls this method next.
  if (type === "WORKER") Object.assign(resource, { startThread() {} });
  const [, what, alternative] = REJECTED.find(([types]) => types.test(type)) ?? [];
  if (what !== undefined && alternative !== undefined) process.escape(`${what} (${type})`, alternative);
  else {
    // The types of Node.js are in upper case. An addon chooses its own, which tell the user nothing.
    process.escape(
      "called an asynchronous function of a native addon",
      "Use its synchronous variant, such as compressSync() in place of compress(), or a library written in JavaScript.",
    );
  }
}

let watchers = 0;

/** Watches while `body` runs. The hook slows promises down, so it is disabled otherwise. */
export async function watchingResources<Result>(body: () => Promise<Result>): Promise<Result> {
  if (watchers++ === 0) hook.enable();
  try {
    return await body();
  } finally {
    if (--watchers === 0) hook.disable();
  }
}
