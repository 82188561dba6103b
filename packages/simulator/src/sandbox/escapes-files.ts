/** Rejects file I/O, except for standard output and the files that Node.js and test runners read for themselves. */
import { callers } from "./call-stack.ts";
import { bindingOf, describeCall, forbid, functionsOf } from "./forbid.ts";
import { type Call, intercept } from "./intercept.ts";
import { isImporting, rejectImport } from "./module-loading.ts";
import { writeOutput } from "./output.ts";
import { mainGlobal } from "./realms.ts";
import { outside } from "./virtual-process.ts";

export const USE_NO_FILES =
  "Files are not simulated. Read them before calling simulate(), run migrations in `postgres.setup`, and keep durable " +
  "state in the database or the process's `store`.";

/** `assert(value)` quotes its source code in the message, and Jest resolves modules in JavaScript. */
const TOOL_FRAME = /^(getErrMessage|getErrorSource\w*) node:|[\\/]jest-(resolve|message-util)[\\/]/m;

const CAPTURED = Symbol.for("@chronik/simulator/captured");

/** The functions of the binding that write to a file descriptor, and how to get the data from their arguments. */
const WRITES: Readonly<Record<string, (args: Call["args"]) => Buffer>> = {
  writeBuffer: ([, data, offset, length]) => Buffer.from(data.buffer, data.byteOffset + (offset ?? 0), length),
  writeBuffers: ([, buffers]) => Buffer.concat(buffers),
  writeString: ([, text, , encoding]) => Buffer.from(text, Buffer.isEncoding(encoding) ? encoding : "utf8"),
  writeFileUtf8: ([, text]) => Buffer.from(text),
};

export function installFileEscapes(): void {
  // Not imported, because Jest would substitute the test's mock of the module.
  const fs = mainGlobal.process.getBuiltinModule("node:fs");
  for (const [name, api] of Object.entries({ fs, "fs.promises": fs.promises })) {
    for (const key of functionsOf(api)) {
      intercept(api, key, (call) => (isOutput(call) ? call.original() : reject(`${name}.${key}`, call)));
    }
  }
  // All of the above end here, including the references that modules saved before they were replaced.
  const binding = bindingOf("fs");
  for (const key of functionsOf(binding)) {
    const name = `fs.${key.replace(/(Utf8|Buffers?|String|FileHandle)$/, "")}`;
    intercept(binding, key, (call) => (isOutput(call) ? completeOutput(key, call) : reject(name, call)));
  }
  for (const watcher of [bindingOf("fs_event_wrap").FSEvent!, binding.StatWatcher!]) {
    forbid(watcher.prototype, "start", (args) => describeCall("fs.watch", args), USE_NO_FILES);
  }
  // Newer versions of Node.js transfer whole files in one job.
  for (const [job, name] of Object.entries({ ReadFileJob: "readFile", WriteFileJob: "writeFile", CpDirJob: "cp" })) {
    forbid(binding[job]?.prototype ?? {}, "run", () => `called fs.${name}()`, USE_NO_FILES);
  }
}

/** Whether an asynchronous request wrote to standard output or standard error. */
export function isCapturedWrite(request: object): boolean {
  return CAPTURED in request;
}

function isOutput({ args: [descriptor] }: Call): boolean {
  return descriptor === 1 || descriptor === 2;
}

function reject(name: string, { process, args, original }: Call): unknown {
  const frames = callers();
  // Without frames, a stack trace is being formatted, which reads source maps.
  if (frames === null || TOOL_FRAME.test(frames)) return outside(original);
  if (isImporting()) throw rejectImport(process);
  throw process.escape(describeCall(name, args), USE_NO_FILES);
}

/** Captures a write to standard output or standard error. Other operations on them, such as fsync, do nothing. */
function completeOutput(key: string, call: Call): unknown {
  const request = call.args.find((each) => typeof each?.oncomplete === "function");
  if (key === "fstat") return request === undefined ? call.original() : reject("fs.fstat", call);
  const data = WRITES[key]?.(call.args);
  if (data !== undefined) writeOutput(call.process, data.toString());
  if (request === undefined) return data?.length;
  request[CAPTURED] = true;
  // In the same step, even if the process dies: a logger at the top level of a module would otherwise wait forever.
  return process.nextTick(() => request.oncomplete(null, data?.length));
}
