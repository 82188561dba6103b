/** Captures the output of simulated processes, because hundreds of runs would flood the test's output. */
import { Console } from "node:console";
import { intercept } from "./intercept.ts";
import { GLOBALS } from "./realms.ts";
import { outside, type VirtualProcess } from "./virtual-process.ts";

const METHODS = Object.keys(Console.prototype) as (keyof Console)[];

/** Each process has its own counters, timers and group indentation. */
const consoles = new WeakMap<VirtualProcess, Console>();

export function installOutput(): void {
  for (const { console, process } of GLOBALS) {
    for (const method of METHODS) {
      intercept(console, method, (call) => Reflect.apply(consoleOf(call.process)[method], undefined, call.args));
    }
    // A test runner's console has streams of its own, to which winston and saved console methods write.
    const { _stdout, _stderr } = console as { _stdout?: object; _stderr?: object };
    for (const stream of [process.stderr, _stderr ?? {}]) captureWrites(stream, true);
    for (const stream of [process.stdout, _stdout ?? {}]) captureWrites(stream, false);
    // The methods of Jest's consoles end in these two.
    for (const key of ["_log", "_logError"])
      intercept(console, key, (call) => writeOutput(call.process, call.args[1], key === "_logError"));
    intercept(process, "emitWarning", ({ process: caller, args: [warning, type] }) => {
      const name = typeof type === "string" ? type : (type?.type ?? "Warning");
      writeOutput(caller, typeof warning === "string" ? `${name}: ${warning}` : String(warning));
    });
  }
}

/** Reports one write, without its final line break. */
export function writeOutput(process: VirtualProcess, text: string, isStderr = false): void {
  if (!process.isDead && text !== "") outside(() => process.environment.onOutput(text.replace(/\r?\n$/, ""), isStderr));
}

function captureWrites(stream: object, isStderr: boolean): void {
  intercept(stream, "write", ({ process: caller, args: [chunk, ...rest] }) => {
    writeOutput(caller, typeof chunk === "string" ? chunk : Buffer.from(chunk).toString(), isStderr);
    const callback = rest.at(-1);
    if (typeof callback === "function") process.nextTick(callback);
    return true;
  });
  // A listener would otherwise stay on the real stream, and retain the whole process. `once` calls `on`.
  for (const method of ["on", "addListener", "prependListener"]) {
    intercept(stream, method, ({ process: caller, self, args: [event, listener], original }) => {
      const result = original();
      caller.afterEnd(() => self.removeListener(event, listener));
      return result;
    });
  }
}

function consoleOf(process: VirtualProcess): Console {
  return consoles.getOrInsertComputed(process, () => {
    const streamOf = (isStderr: boolean) =>
      ({ write: (text: string) => writeOutput(process, text, isStderr) }) as unknown as NodeJS.WritableStream;
    return new Console({ stdout: streamOf(false), stderr: streamOf(true), ignoreErrors: false, colorMode: false });
  });
}
