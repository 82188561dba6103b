/** Keeps the real disk unchanged on the paths by which a process bypasses its own files. */
import { isMainThread } from "node:worker_threads";
import { forbidAll } from "./forbid.ts";
import { GLOBALS, mainGlobal } from "./realms.ts";

/** The functions of `node:fs` and of its binding that change nothing. Any other one is assumed to write. */
const READS =
  /^(access|close|exists|[fl]?stat|statfs|read(v|Buffers|dir|link)?|realpath|internalModule\w+|legacyMainResolve|get\w+)$/;
/** These write or not, depending on the flags in their second argument. */
const OPENS = /^(open|openFileHandle|readFile|readFileUtf8)$/;

/** @param operation The name of a function of `node:fs` or of its binding, without the suffix `Sync`. */
export function isReadOnly(operation: string, [, options]: readonly unknown[]): boolean {
  if (!OPENS.test(operation)) return READS.test(operation);
  const flag = (operation === "readFile" ? Object(options).flag : options) ?? "r";
  // A function in place of the flags is the callback.
  return flag === "r" || flag === 0 || typeof flag === "function";
}

/** Rejects the built-in functions that write files without `node:fs`. */
export function forbidDiagnosticFiles(): void {
  const advice = "It would write a real file. Turn off that diagnostic in the simulation.";
  const v8 = mainGlobal.process.getBuiltinModule("node:v8");
  forbidAll(v8, "v8", advice, ["writeHeapSnapshot", "setHeapSnapshotNearHeapLimit", "takeCoverage"]);
  // The module is missing in a worker thread.
  const tracing = isMainThread ? mainGlobal.process.getBuiltinModule("node:trace_events") : {};
  forbidAll(tracing, "trace_events", advice, ["createTracing"]);
  for (const { process } of GLOBALS) forbidAll(process.report, "process.report", advice, ["writeReport"]);
}
