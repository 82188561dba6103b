// Runs project/suite.cjs under each test runner with each client, and compiles a TypeScript caller.
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runCommand, type Steps } from "../../docs/examples/steps.ts";
import { CLIENTS, fileName, inParallel } from "./project.ts";

interface Runner {
  /** The module that exports `test`. */
  readonly from: string;
  readonly command: string;
  /** What it needs in addition to load ES modules. */
  readonly esm?: { readonly flags: readonly string[]; readonly environment: NodeJS.ProcessEnv };
}

interface TestFile {
  readonly runner: string;
  readonly client: string;
  /** Which of the two it imports first: "simulator" or "library". */
  readonly first: string;
  readonly isEsm: boolean;
}

const TIMEOUT_MS = 300_000;
/** Vitest and Jest set this and node:test does not. KafkaJS then retries sooner, which changes every trace. */
const ENVIRONMENT = { NODE_ENV: "test" };
/** Each runner's module and command. No command forces an exit, so an open handle makes its step time out. */
const RUNNERS: Readonly<Record<string, Runner>> = {
  vitest: { from: "vitest", command: `npx vitest run --no-file-parallelism --testTimeout=${TIMEOUT_MS}` },
  // Both test files run in Jest's main process, each in its own realm.
  jest: {
    from: "@jest/globals",
    command: `npx jest --runInBand --testSequencer=./sequencer.cjs --testTimeout=${TIMEOUT_MS}`,
    // As the reference says.
    esm: { flags: ["--setupFiles=@chronik/simulator"], environment: { NODE_OPTIONS: "--experimental-vm-modules" } },
  },
  "node:test": { from: "node:test", command: "node --test --test-concurrency=1" },
};
/** Common combinations of `module` and `moduleResolution`, each with a compiler. TypeScript 7 has no `node10`. */
const TYPESCRIPT_SETTINGS = [
  ["commonjs", "node10", "typescript-5"],
  ["node16", "node16", "typescript"],
  ["preserve", "bundler", "typescript"],
];

export async function checkRunners(steps: Steps, project: string): Promise<void> {
  const traceFiles = new Map(CLIENTS.map((client) => [client, [] as string[]]));
  const jobs = Object.entries(RUNNERS).flatMap(([runner, { command, esm }]) =>
    CLIENTS.map((client) => () => {
      // Jest loads CommonJS by default, but @platformatic/kafka is an ES module only.
      const isEsm = runner !== "jest" || client !== "kafkajs";
      const files = ["simulator", "library"].map((first) => writeTestFile(project, { runner, client, first, isEsm }));
      traceFiles.get(client)!.push(...files.map(tracesOf));
      const { flags = [], environment = {} } = (isEsm && esm) || {};
      return steps.try(`${runner} with ${client}`, () =>
        runCommand([command, ...files, ...flags].join(" "), project, { ...ENVIRONMENT, ...environment }),
      );
    }),
  );
  // The second file reuses the first one's database engine, from another realm.
  cpSync(join(project, "dependencies.test.cjs"), join(project, "second-dependencies.test.cjs"));
  const dependencies = `npx jest --runInBand --testTimeout=${TIMEOUT_MS} dependencies.test.cjs`;
  jobs.push(() => steps.try("jest with PostgreSQL and nock", () => runCommand(dependencies, project)));
  jobs.push(() => steps.try("MSW", () => runCommand("node msw.mjs", project)));
  await inParallel([...jobs, () => steps.try("TypeScript: node10, node16 and bundler", () => compile(project))]);
  for (const [client, files] of traceFiles) {
    await steps.try(`${client}: the same traces under every runner and import order`, () => {
      const traces = files.map((file) => readFileSync(join(project, file), "utf8"));
      if (new Set(traces).size > 1) throw new Error(files.map((file, at) => `${traces[at]}  ${file}`).join("\n"));
    });
  }
}

const tracesOf = (testFile: string): string => testFile.replace(/\.test\..*/, ".traces");

/** Writes a test file that imports either the simulator or the client library first, and returns its name. */
function writeTestFile(project: string, { runner, client, first, isEsm }: TestFile): string {
  const file = `${fileName(runner, client, first, "first")}.test.${isEsm ? "mjs" : "cjs"}`;
  const load = (name: string, from: string) =>
    isEsm ? `import ${name} from "${from}";` : `const ${name} = require("${from}");`;
  const all = isEsm ? "* as " : "";
  const imports = [load(`${all}simulator`, "@chronik/simulator"), load(`${all}library`, client)];
  const lines = [
    load("{ test }", RUNNERS[runner]!.from),
    ...(first === "simulator" ? imports : imports.toReversed()),
    load("defineTests", "./suite.cjs"),
    `defineTests({ test, simulator, library, ...${JSON.stringify({ client, first, tracesFile: tracesOf(file) })} });`,
  ];
  writeFileSync(join(project, file), lines.join("\n"));
  return file;
}

/** Loads no other types, so the package's declarations must stand alone. `AbortSignal` comes from the DOM library. */
async function compile(project: string): Promise<void> {
  cpSync(join(project, "types.mts"), join(project, "types.cts"));
  for (const [module, moduleResolution, compiler] of TYPESCRIPT_SETTINGS) {
    const compilerOptions = { module, moduleResolution, target: "es2022", types: [], strict: true, noEmit: true };
    const config = { compilerOptions: { ...compilerOptions, skipDefaultLibCheck: true }, include: ["types.*"] };
    writeFileSync(join(project, "tsconfig.types.json"), JSON.stringify(config));
    await runCommand(`node node_modules/${compiler}/bin/tsc -p tsconfig.types.json`, project);
  }
}
