/** Keeps the real disk unchanged on the paths by which a process bypasses its own files. */
import { callers } from "./call-stack.ts";
import { describeCall, forbidAll } from "./forbid.ts";
import { GLOBALS, mainGlobal } from "./realms.ts";
import { loadingProcess } from "./virtual-process.ts";

/** The functions of `node:fs` and of its binding that change nothing. Any other one is assumed to write. */
const READS =
  /^(access|close|exists|[fl]?stat|statfs|read(v|Buffers|dir|link)?|realpath|internalModule\w+|legacyMainResolve|get\w+)$/;
/** These write or not, depending on the flags in their second argument. */
const OPENS = /^(open|openFileHandle|readFile|readFileUtf8)$/;

/** The frames of module loaders, and of the compilers that save their caches after a module has been loaded. */
const LOADER_FRAME =
  /^.*(node:internal\/modules\/|[\\/](jest-runtime|@jest[\\/]transform|tsx|@babel[\\/]register)[\\/]).*$/m;
const EVALUATES_MODULE = /^(Module\._compile|runSync) node:|[\\/]jest-runtime[\\/]/;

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
  for (const { process } of GLOBALS) forbidAll(process.report, "process.report", advice, ["writeReport"]);
}

/**
 * Checks a call of the binding from outside the processes. The top-level code of a module that a function requires runs
 * there, with the real files. Descriptors need no check, because opening a file has one.
 */
export function rejectWriteWhileLoading(operation: string, args: readonly unknown[]): void {
  const loader = loadingProcess();
  if (loader === undefined || typeof args[0] === "number" || isReadOnly(operation, args)) return;
  const frame = LOADER_FRAME.exec(callers() ?? "")?.[0];
  if (frame !== undefined && !EVALUATES_MODULE.test(frame)) return;
  throw loader.escape(
    `loaded a module whose top-level code ${describeCall(`fs.${operation}`, args)}, which would change a real file`,
    "Run the service as the `entry` of a process, or import the module at the top of the test file.",
  );
}
