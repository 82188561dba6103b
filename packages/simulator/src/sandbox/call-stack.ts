/** Inspects the call stack, to find out who made an intercepted call. */

/** The frame through which a process entered the sandbox: a proxy trap or the async hook. */
const ENTRY_FRAME = /^\s+at (\w+\.)?(apply|construct|init) /;
const NODE_FRAME = /^\s+at (.* \(|async )?(node:|<anonymous>)/;
const LOADER_FRAME = /node_modules[\\/](vite|vite-node|vitest|jest-runtime|tsx)[\\/]/;
const FRAME = /^\s+at /;
const DEPTH = 50;
/** Enough to get past the sandbox's own frames. */
const CALLER_DEPTH = 10;
/** Node.js, and the sources of this directory. */
const NOT_A_CALLER = /^node:|[\\/]sandbox[\\/][\w-]+\.ts$/;
const PACKAGE_NAME = /^.*\/node_modules\/((@[^/]+\/)?[^/]+)/;

/**
 * Returns one line for each frame, with its function and its file, without consulting source maps. Returns null while
 * another stack trace is being formatted, because V8 does not call `prepareStackTrace` recursively.
 */
export function callers(): string | null {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, sites) => sites.map((site) => `${site.getFunctionName()} ${site.getFileName()}`);
  try {
    const frames: unknown = withDeepStack(() => new Error()).stack;
    return Array.isArray(frames) ? frames.join("\n") : null;
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
  }
}

/** Returns the name of the installed package that made an intercepted call, or "" for the user's own code. */
export function callingPackage(): string {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.prepareStackTrace = (_, sites) => sites.map((site) => site.getFileName() ?? "node:");
  Error.stackTraceLimit = CALLER_DEPTH;
  const files: unknown = new Error().stack;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  if (!Array.isArray(files)) return "";
  const caller: string | undefined = files.find((file) => file !== files[0] && !NOT_A_CALLER.test(file));
  return PACKAGE_NAME.exec(caller?.replaceAll("\\", "/") ?? "")?.[1] ?? "";
}

/** Creates an error whose stack trace starts at the caller of the intercepted function. */
export function errorAtCaller<Failure extends Error>(create: () => Failure): Failure {
  const error = withDeepStack(create);
  const lines = String(error.stack).split("\n");
  const entry = lines.findIndex((line) => ENTRY_FRAME.test(line));
  const caller = lines.findIndex((line, index) => index > entry && !NODE_FRAME.test(line) && !LOADER_FRAME.test(line));
  if (entry === -1 || caller === -1) return error;
  error.stack = lines.filter((line, index) => index >= caller || !FRAME.test(line)).join("\n");
  return error;
}

export function withDeepStack<Result>(create: () => Result): Result {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = DEPTH;
  try {
    return create();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}
