/** Builds the shell command that runs the calling test or script again. */
import { executionAsyncResource } from "node:async_hooks";
import { relative, sep } from "node:path";
import { escapeLine, shellWord } from "@chronik/common";

export interface Invocation {
  /** The program and its arguments. Empty if they are unknown, as in the REPL. */
  readonly words: readonly string[];
  /** Environment variables that the program needs. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Set if a package manager has changed the directory, so that the user's shell is in another one. */
  readonly directory?: string | undefined;
}

/** A test or a suite of vitest. Only suites that the user declared have a `suite` link to them. */
interface VitestTask {
  readonly type: string;
  readonly name: string;
  readonly concurrent?: boolean;
  readonly suite?: VitestTask;
}

/** A test or a suite of `node:test`. */
interface NodeTest {
  readonly name: string;
  readonly parent?: NodeTest | null;
}

/** The options of Node.js that affect how modules load. The test runner adds many others to its child processes. */
const LOADER_OPTION =
  /^(-r|-C|--(require|import|conditions|env-file|(experimental-)?loader|experimental-\w+-(types|module-mocks)))(=|$)/;

/** Must be called before the first `await`, while the runner's current test is the caller. */
export function currentInvocation(): Invocation {
  const { INIT_CWD = process.cwd() } = process.env;
  const directory = relative(INIT_CWD, process.cwd()) === "" ? undefined : process.cwd();
  return { ...(vitestInvocation() ?? jestInvocation() ?? nodeInvocation()), directory };
}

/** Returns a command for a POSIX shell, or for PowerShell on Windows. It leaves the shell's state unchanged. */
export function commandOf(
  invocation: Invocation,
  variables: Readonly<Record<string, string>>,
  platform: string = process.platform,
): string {
  const { words, directory } = invocation;
  const entries = Object.entries({ ...variables, ...invocation.variables });
  const program = (quote: (word: string) => string) => words.map(quote).join(" ") || "<your command>";
  if (platform !== "win32") {
    const assignments = entries.map(([name, value]) => `${name}=${/^[\d,]+$/.test(value) ? value : shellWord(value)}`);
    const command = [...assignments, program(shellWord)].join(" ");
    return escapeLine(directory === undefined ? command : `(cd ${shellWord(directory)} && ${command})`);
  }
  const statements = [
    ...entries.map(([name, value]) => `$env:${name}=${powerShellString(value)}`),
    program((word) => (/^(-[\w-]+|[a-z][\w./-]*)$/i.test(word) ? word : powerShellString(word))),
    ...("SIMULATION_SEED" in variables ? ["Remove-Item Env:SIMULATION_*"] : []),
  ].join("; ");
  if (directory === undefined) return escapeLine(statements);
  return escapeLine(`Push-Location -LiteralPath ${powerShellString(directory)}; ${statements}; Pop-Location`);
}

/** PowerShell also ends a string at a typographic quote. */
function powerShellString(text: string): string {
  return `'${text.replace(/['\u2018-\u201b]/g, "$&$&")}'`;
}

function vitestInvocation(): Invocation | undefined {
  const worker: { filepath?: string; current?: VitestTask } | undefined = Reflect.get(globalThis, "__vitest_worker__");
  if (worker?.filepath === undefined) return undefined;
  const { filepath, current } = worker;
  const names: string[] = [];
  // Among concurrent tests, the current one is merely the one that started last.
  if (current?.type === "test" && !current.concurrent) {
    for (let task: VitestTask | undefined = current; task !== undefined; task = task.suite) names.unshift(task.name);
  }
  return { words: ["npx", "vitest", "run", ...configOption(), pathOf(filepath), ...nameFilter("-t", names)] };
}

function jestInvocation(): Invocation | undefined {
  const state: { testPath?: string; currentTestName?: string; currentConcurrentTestName?(): string | undefined } =
    Reflect.get(globalThis, Symbol.for("$$jest-matchers-object"))?.state ?? {};
  if (state.testPath === undefined) return undefined;
  const name = state.currentConcurrentTestName?.() ?? state.currentTestName;
  const esm = "--experimental-vm-modules";
  return {
    words: [
      "npx",
      "jest",
      ...configOption(),
      "--runTestsByPath",
      pathOf(state.testPath),
      ...nameFilter("-t", name ? [name] : []),
    ],
    variables: `${process.execArgv} ${process.env.NODE_OPTIONS}`.includes(esm) ? { NODE_OPTIONS: esm } : {},
  };
}

/** A runner's worker does not know the configuration file, unless a package script or its own arguments name it. */
function configOption(): string[] {
  const commands = `${process.env.npm_lifecycle_script} ${process.argv.join(" ")}`;
  const file = /\b(?:vitest|jest)\b[^&|;]* (?:--config[= ]|-c )([\w./-]+)/.exec(commands)?.[1];
  return file === undefined ? [] : ["--config", file];
}

/** Omits `--test`, so that a test file runs in the process that a debugger attaches to. */
function nodeInvocation(): Invocation {
  const [, script, ...args] = process.argv;
  if (script === undefined) return { words: [] };
  const options = process.execArgv.flatMap((option, index, all) => {
    if (!LOADER_OPTION.test(option)) return [];
    const value = all[index + 1];
    return value === undefined || value.startsWith("-") ? [[option]] : [[option, value]];
  });
  const others = options.filter((option) => !/[\\/]tsx[\\/]dist[\\/]/.test(option.join()));
  const program = others.length < options.length ? ["npx", "tsx"] : ["node"];
  const filter = nameFilter("--test-name-pattern", nodeTestNames());
  return {
    words: [...program, ...others.flat(), ...(filter.length > 0 ? [filter.join("=")] : []), pathOf(script), ...args],
  };
}

/** A test is the current async resource until its first `await`. A subtest runs only if its outermost test does. */
function nodeTestNames(): string[] {
  let names: string[] = [];
  for (let test = executionAsyncResource() as NodeTest; test?.parent; test = test.parent) {
    if (test.constructor.name === "Test") names = [test.name];
  }
  return names;
}

/** Runners take a regular expression. A dot stands in for each character that is special in it or in a shell. */
function nameFilter(option: string, names: readonly string[]): string[] {
  const patterns = names.map((name) => name.replace(/^-|[^\p{L}\p{N} _:,-]/gu, (found) => ".".repeat(found.length)));
  return names.length === 0 ? [] : [option, `${patterns.join(".+")}$`];
}

function pathOf(file: string): string {
  return relative(process.cwd(), file).replaceAll(sep, "/").replace(/^-/, "./-");
}
