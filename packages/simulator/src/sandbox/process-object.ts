/** Makes the `process` object act on the simulated process that calls it. */
import os from "node:os";
import { resolve } from "node:path";
import { Readable } from "node:stream";
import { forbidAll } from "./forbid.ts";
import { type Call, intercept, replace } from "./intercept.ts";
import { USE_PROCESSES } from "./process-advice.ts";
import { filesOf } from "./process-files.ts";
import { GLOBALS, mainGlobal, sharedState } from "./realms.ts";
import { currentProcess, execution, ownerOfContext, type VirtualProcess } from "./virtual-process.ts";
import { countOperation } from "./watchdog.ts";

const REAL_PID = sharedState("pid", () => mainGlobal.process.pid);

const ERROR_EVENTS: ReadonlySet<unknown> = new Set(["uncaughtException", "unhandledRejection"]);
const RELATED_EVENTS: ReadonlySet<unknown> = new Set(["uncaughtExceptionMonitor", "rejectionHandled"]);
const EMITTER_METHODS = [
  "on",
  "once",
  "off",
  "addListener",
  "prependListener",
  "prependOnceListener",
  "removeListener",
  "removeAllListeners",
  "listeners",
  "rawListeners",
  "listenerCount",
  "eventNames",
  "setMaxListeners",
] as const;

/** The working directories of the processes that have changed theirs. */
const directories = sharedState("directories", () => new WeakMap<VirtualProcess, string>());
const inputs = new WeakMap<VirtualProcess, Readable>();

export function installProcessObject(): void {
  intercept(os, "hostname", ({ process }) => process.environment.name);
  for (const { process: object } of GLOBALS) {
    installEvents(object);
    installExits(object);
    Object.defineProperty(object, "pid", {
      get() {
        const process = currentProcess();
        return process === undefined ? REAL_PID : pidOf(process);
      },
      configurable: true,
    });
    // With this, `@chronik/queue` keeps the state of its module apart for each process.
    Object.defineProperty(object, Symbol.for("chronik.simulatedProcess"), { get: currentProcess, configurable: true });
    intercept(
      object,
      "cwd",
      ({ process, original }) => directories.get(process) ?? process.environment.cwd ?? original(),
    );
    intercept(object, "chdir", changeDirectory);
    installInput(object);
    // The IPC channel belongs to the test runner.
    intercept(object, "send", () => true);
    forbidAll(object, "process", "A function shares the test's variables. Run it as an `entry`.", ["loadEnvFile"]);
    forbidAll(object, "process", USE_PROCESSES, ["execve", "disconnect"]);
  }
}

function changeDirectory({ process, args: [directory] }: Call): void {
  const path = resolve(directory);
  if (!Object(filesOf(process).run("stat", [path])).isDirectory()) {
    throw Object.assign(new Error(`ENOTDIR: not a directory, chdir '${directory}'`), { code: "ENOTDIR" });
  }
  directories.set(process, path);
}

/** Standard input is empty, as in a container without a terminal. */
function installInput(object: NodeJS.Process): void {
  const descriptor = Object.getOwnPropertyDescriptor(object, "stdin");
  if (descriptor === undefined) return;
  intercept(descriptor, "get", ({ process }) => {
    return inputs.getOrInsertComputed(process, () =>
      Object.assign(Readable.from([], { objectMode: false }), { fd: 0 }),
    );
  });
  Object.defineProperty(object, "stdin", descriptor);
}

function installEvents(object: NodeJS.Process): void {
  for (const method of EMITTER_METHODS) {
    intercept(object, method, ({ process: { events }, args }) => {
      const result = Reflect.apply(events[method], events, args);
      return result === events ? object : result;
    });
  }
  // Test runners listen for the error events and would fail the test, so these must not reach any real listener.
  replace(object, "emit", {
    apply(target, self, [event, ...args]) {
      const isError = ERROR_EVENTS.has(event);
      const isRelated = RELATED_EVENTS.has(event);
      // Node.js reports some errors, such as those of microtasks, after it has left their context.
      const process = ownerOfContext() ?? (isError || isRelated ? execution.running : undefined);
      if (process === undefined) return Reflect.apply(target, self, [event, ...args]);
      if (event === "unhandledRejection") process.rejected(args[0], args[1]);
      else if (isError) process.threw(args[0]);
      return isError || isRelated || process.events.emit(event, ...args);
    },
  });
  // If a tick throws, Node.js postpones the remaining ticks until after the next callback of the event loop.
  replace(object, "nextTick", {
    apply(target, self, args) {
      const process = ownerOfContext();
      if (process === undefined || typeof args[0] !== "function") return Reflect.apply(target, self, args);
      return countOperation() === undefined ? target(runTick, process, args) : undefined;
    },
  });
}

function runTick(process: VirtualProcess, [callback, ...args]: Call["args"]): void {
  try {
    callback(...args);
  } catch (error) {
    process.threw(error);
  }
}

function installExits(object: NodeJS.Process): void {
  intercept(object, "exit", ({ process, args: [code] }) => {
    process.end(code);
    throw new ProcessEnded();
  });
  intercept(object, "reallyExit", ({ process, args: [code] }) => terminate(process, Number(code ?? 0)));
  intercept(object, "abort", ({ process }) => terminate(process, 128 + os.constants.signals.SIGABRT));
  intercept(object, "kill", ({ process, args: [pid, signal = "SIGTERM"] }) => {
    // A module may have read the real id when it was loaded.
    if (pid !== pidOf(process) && pid !== REAL_PID) throw process.escape(`called process.kill(${pid})`, USE_PROCESSES);
    if (signal === 0) return true;
    const [name, number] = Object.entries(os.constants.signals).find((each) => each.includes(signal)) ?? [];
    if (name === undefined || number === undefined) throw new TypeError(`Unknown signal: ${signal}`);
    if (name === "SIGKILL" || process.events.listenerCount(name) === 0) terminate(process, 128 + number);
    process.complete(0, () => process.events.emit(name, name, number));
    return true;
  });
}

/** Ends a process without calling its `exit` listeners. */
function terminate(process: VirtualProcess, code: number): never {
  process.exit({ kind: "exited", code });
  throw new ProcessEnded();
}

/** Thrown by the functions that must not return. */
class ProcessEnded extends Error {
  override readonly message = "the simulated process has ended";
}

/** Derives an id from the name of the instance. As in a container, a restart does not change it. */
function pidOf({ environment: { name } }: VirtualProcess): number {
  return 1000 + [...name].reduce((hash, character) => (hash * 31 + character.charCodeAt(0)) % 30_011, 0);
}
