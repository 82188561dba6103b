/**
 * Redirects file I/O to the files of the calling process, and rejects what they do not simulate. Standard output, and the
 * files that Node.js and test runners read for themselves, are exempt.
 */
import { callers } from "./call-stack.ts";
import { invalidType, isIterable, throwIfAborted, WRITES_DATA, withReadBuffer } from "./file-arguments.ts";
import { bindingOf, describeCall, forbid, functionsOf } from "./forbid.ts";
import { type Call, intercept } from "./intercept.ts";
import { isImporting, rejectImport } from "./module-loading.ts";
import { writeOutput } from "./output.ts";
import { FILE_OPERATIONS, filesOf } from "./process-files.ts";
import { forbidDiagnosticFiles, isReadOnly } from "./real-disk.ts";
import { mainGlobal } from "./realms.ts";
import { interceptSavedWriteFile } from "./saved-write-file.ts";
import { deliver } from "./thread-pool.ts";
import { outside } from "./virtual-process.ts";

const NOT_SIMULATED = "That file operation is not simulated. Turn off the feature that needs it.";
/** For a call that has bypassed the public functions. */
export const USE_NO_FILES = `${NOT_SIMULATED} If a module saved the function, import @chronik/simulator before it.`;

const STREAMS = ["createReadStream", "createWriteStream"];
/** These only call other functions of the module. */
const COMPOSITES = [...STREAMS, "glob", "globSync"];
/** Their callbacks also receive the buffer. */
const TRANSFERS = ["read", "readv", "write", "writev"];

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

export function installFiles(): void {
  // Not imported, because Jest would substitute the test's mock of the module.
  const fs = mainGlobal.process.getBuiltinModule("node:fs");
  for (const [name, api] of Object.entries({ fs, "fs.promises": fs.promises })) {
    for (const key of functionsOf(api).filter((each) => !COMPOSITES.includes(each))) {
      const operation = key.replace(/Sync$/, "");
      const style = api !== fs ? "promise" : key === operation ? "callback" : "sync";
      const handle = (call: Call): unknown => {
        if (isOutput(call)) return call.original();
        const isRead = isReadOnly(operation, call.args);
        if (FILE_OPERATIONS.has(operation) && !(isRead && isForLoader(style === "sync")))
          return simulate(operation, style, call);
        return reject(`${name}.${key}`, call, isRead, NOT_SIMULATED);
      };
      if (operation === "realpath" && api === fs) intercept(Reflect.get(fs, key), "native", handle);
      intercept(api, key, handle);
    }
  }
  for (const key of STREAMS) {
    // Node.js accepts only its own class of file handle.
    intercept(fs, key, ({ args: [, options], original }) => options?.fd?.[key]?.(options) ?? original());
  }
  // All of the above end here, including the references that modules saved before they were replaced.
  const binding = bindingOf("fs");
  for (const key of functionsOf(binding)) {
    const name = `fs.${key.replace(/(Utf8|Buffers?|String|FileHandle)$/, "")}`;
    const operation = key.replace(/Sync$/, "");
    intercept(binding, key, (call) =>
      isOutput(call) ? completeOutput(key, call) : reject(name, call, isReadOnly(operation, call.args)),
    );
  }
  for (const watcher of [bindingOf("fs_event_wrap").FSEvent!, binding.StatWatcher!]) {
    forbid(watcher.prototype, "start", (args) => describeCall("fs.watch", args), USE_NO_FILES);
  }
  // These jobs transfer whole files. The first releases of Node.js 26 do not have them.
  for (const [job, name] of Object.entries({ ReadFileJob: "readFile", WriteFileJob: "writeFile", CpDirJob: "cp" })) {
    forbid(binding[job]?.prototype ?? {}, "run", () => `called fs.${name}()`, USE_NO_FILES);
  }
  interceptSavedWriteFile((process, args) => simulate("writeFile", "promise", { process, args }));
  forbidDiagnosticFiles();
}

/** Whether an asynchronous request wrote to standard output or standard error. */
export function isCapturedWrite(request: object): boolean {
  return CAPTURED in request;
}

/** Whether Node.js or the test runner is reading a module or a source file. */
function isForLoader(isSync: boolean): boolean {
  const frames = callers();
  return frames === null ? isSync : TOOL_FRAME.test(frames) || isImporting(frames);
}

/** An asynchronous operation takes effect at once, and reports its result in a later event. */
function simulate(
  operation: string,
  style: "sync" | "callback" | "promise",
  call: Pick<Call, "process" | "args">,
): unknown {
  const { process } = call;
  const files = filesOf(process);
  let args: readonly unknown[] = call.args;
  if (style === "sync") return files.run(operation, args);
  if (style === "promise" && operation === "open") return files.openHandle(args);
  if (style === "promise" && WRITES_DATA.includes(operation) && isIterable(args[1])) {
    return files.writeAll(operation, args).finally(() => new Promise<void>((done) => deliver(process, done)));
  }
  // Callers that forward their own optional arguments pass `undefined` after the callback.
  const index = style === "callback" ? args.findLastIndex((each) => typeof each === "function") : -1;
  if (index >= 0) args = args.slice(0, index);
  else if (style === "callback" && operation !== "close") throw invalidType("cb", "of type function");
  const callback = call.args[index] ?? (() => {});
  if (operation === "read") args = withReadBuffer(args);
  if (operation === "cp") {
    const copied = files.copyTree(args);
    return style === "promise" ? copied : void copied.then(() => callback(null), callback);
  }
  const finish = (done: (error: unknown, result?: unknown) => void): void => {
    try {
      if (operation.endsWith("File")) throwIfAborted(args.at(-1));
      const result = files.run(operation, args);
      deliver(process, () => done(null, result));
    } catch (error) {
      deliver(process, () => done(error));
    }
  };
  if (style === "promise")
    return new Promise((resolve, fail) => finish((error, result) => (error ? fail(error) : resolve(result))));
  if (operation === "exists") return finish((_, exists) => callback(exists));
  return finish((error, result) => callback(error, result, ...(TRANSFERS.includes(operation) ? [args[1]] : [])));
}

function isOutput({ args: [descriptor] }: Call): boolean {
  return descriptor === 1 || descriptor === 2;
}

/** Only a tool that reads may reach the real files. */
function reject(name: string, { process, args, original }: Call, isRead: boolean, advice = USE_NO_FILES): unknown {
  const frames = callers();
  // Without frames, a stack trace is being formatted, which reads source maps.
  if (isRead && (frames === null || TOOL_FRAME.test(frames))) return outside(original);
  if (isImporting()) throw rejectImport(process);
  throw process.escape(describeCall(name, args), advice);
}

/** Captures a write to standard output or standard error. Other operations on them, such as fsync, do nothing. */
function completeOutput(key: string, call: Call): unknown {
  const request = call.args.find((each) => typeof each?.oncomplete === "function");
  if (key === "fstat") return request === undefined ? call.original() : reject("fs.fstat", call, true);
  const data = WRITES[key]?.(call.args);
  if (data !== undefined) writeOutput(call.process, data.toString());
  if (request === undefined) return data?.length;
  request[CAPTURED] = true;
  // In the same step, even if the process dies: a logger at the top level of a module would otherwise wait forever.
  return process.nextTick(() => request.oncomplete(null, data?.length));
}
