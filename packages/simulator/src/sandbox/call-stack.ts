/** Inspects the call stack, to find out who made an intercepted call. */

/** The frame through which a process entered the sandbox: a proxy trap or the async hook. */
const ENTRY_FRAME = /^\s+at (\w+\.)?(apply|construct|init) /;
const NODE_FRAME = /^\s+at (.* \(|async )?(node:|<anonymous>)/;
const LOADER_FRAME = /node_modules[\\/](vite|vite-node|vitest|jest-runtime|tsx)[\\/]/;
const FRAME = /^\s+at /;
const DEPTH = 50;
/** Enough to get past the sandbox's own frames. */
const CALLER_DEPTH = 11;
/** Node.js, and the sources of this directory. */
const NOT_A_CALLER = /^node:|[\\/]sandbox[\\/][\w-]+\.ts$/;
const TOOL_PACKAGE = /^(@chronik\/simulator|@?(vite|vitest|jest)\b.*|tsx)$/;
const PACKAGE_NAME = /^.*\/node_modules\/((@[^/]+\/)?[^/]+)/;

/**
 * Describes the innermost frames without consulting source maps. Returns null while another stack trace is being
 * formatted, because V8 does not call `prepareStackTrace` recursively.
 */
function describeFrames(depth: number, describe: (site: NodeJS.CallSite) => string): string[] | null {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.prepareStackTrace = (_, sites) => sites.map(describe);
  Error.stackTraceLimit = depth;
  try {
    const frames: unknown = new Error().stack;
    return Array.isArray(frames) ? frames : null;
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

/** Returns one line for each frame, with its function and its file, or null as {@link describeFrames} does. */
export function callers(): string | null {
  return describeFrames(DEPTH, (site) => `${site.getFunctionName()} ${site.getFileName()}`)?.join("\n") ?? null;
}

/** Returns the name of the installed package that made an intercepted call, or "" for the user's own code. */
export function callingPackage(): string {
  const files = describeFrames(CALLER_DEPTH, (site) => site.getFileName() ?? "node:") ?? [];
  const caller = files.find((file) => file !== files[0] && !NOT_A_CALLER.test(file));
  return PACKAGE_NAME.exec(caller?.replaceAll("\\", "/") ?? "")?.[1] ?? "";
}

/**
 * Returns a sentence that names the packages between an intercepted call and the user's code, or "" if there are none.
 * The stack trace alone does not do: a report shows only the user's line, and a timer of a library has no such line.
 */
export function describeCallingPackages(): string {
  const files = describeFrames(DEPTH, (site) => site.getFileName() ?? "node:") ?? [];
  const names = files
    .filter((file) => file !== files[0] && !NOT_A_CALLER.test(file))
    .map((file) => PACKAGE_NAME.exec(file.replaceAll("\\", "/"))?.[1]);
  const end = names.indexOf(undefined);
  const packages = (end === -1 ? names : names.slice(0, end)).filter((name) => !TOOL_PACKAGE.test(name!));
  const [inner, outer] = [packages[0], packages.at(-1)];
  if (inner === undefined) return "";
  return `The call came from the package ${inner}${outer === inner ? "" : `, through ${outer}`}.`;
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
