// Installs each project in `examples/` with npm and runs its `npm test`, then tests each client under its test runner.
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { type Block, codeBlocks } from "./markdown.ts";
import { installExample } from "./pack.ts";
import { type ExampleContext, runCommand, type Steps } from "./steps.ts";
import { checkTypes } from "./types.ts";

/** The clients and versions tested under each runner. */
const CLIENTS: Record<string, string> = {
  kafkajs: "2.2.4",
  "@platformatic/kafka": "2.20.0",
  "@confluentinc/kafka-javascript": "1.11.1",
};
const CONFLUENT = "@confluentinc/kafka-javascript";

/** The runners' default timeouts are too short for a busy machine. */
const TIMEOUT_FLAG = "--testTimeout=120000";

interface Runner {
  readonly timeoutFlags: string;
  readonly importTest: string;
  /** Runs the tests of the clients. */
  readonly command: string;
  readonly environment?: NodeJS.ProcessEnv;
}

const RUNNERS: Record<string, Runner> = {
  vitest: {
    timeoutFlags: `${TIMEOUT_FLAG} --hookTimeout=120000`,
    importTest: 'import { test } from "vitest";',
    command: `npx vitest run ${TIMEOUT_FLAG} clients/`,
  },
  jest: {
    timeoutFlags: TIMEOUT_FLAG,
    importTest: "",
    // Two of the clients are ESM-only, for which jest needs the flag.
    command: `npx jest --detectOpenHandles ${TIMEOUT_FLAG} --testMatch "**/clients/*.test.mjs"`,
    environment: { NODE_OPTIONS: "--experimental-vm-modules" },
  },
  "node-test": {
    timeoutFlags: "",
    importTest: 'import { test } from "node:test";',
    command: "node --test clients/*.test.mjs",
  },
};

/** Returns the step function of each example, by name. */
export function exampleSteps({
  confluent,
}: {
  confluent: boolean;
}): Record<string, (context: ExampleContext) => Promise<void>> {
  const clients = Object.keys(CLIENTS).filter((name) => confluent || name !== CONFLUENT);
  return Object.fromEntries(
    Object.keys(RUNNERS).map((name) => [name, (context) => runExample(name, clients, context)]),
  );
}

async function runExample(
  name: string,
  clients: string[],
  { steps, directory, tarball }: ExampleContext,
): Promise<void> {
  const runner = RUNNERS[name]!;
  const project = join(directory, name);
  const isInstalled = await steps.try(`${name}: npm install`, () =>
    installExample(name, project, {
      dependencies: Object.fromEntries(clients.map((client) => [client, CLIENTS[client]!])),
      devDependencies: { "@chronik/server": `file:${tarball}` },
    }),
  );
  if (!isInstalled) return;
  await steps.try(`${name}: npm test`, () => runCommand(`npm test -- ${runner.timeoutFlags}`, project));
  if (name === "vitest") {
    await checkTypes(steps, project);
    await runPage(steps, project, runner);
  }
  writeClientTests(project, runner, clients);
  await steps.try(`${name}: ${clients.join(", ")}`, () => runCommand(runner.command, project, runner.environment));
  if (!clients.includes(CONFLUENT)) {
    steps.notTried(`${name}: ${CONFLUENT}`, "its native addon is not in the npm registry; use --confluent to test it");
  }
}

/** Runs the examples of the page as one test file. Those that name their file form a second project. */
async function runPage(steps: Steps, project: string, { timeoutFlags }: Runner): Promise<void> {
  const blocks = codeBlocks(join(root, "docs/testing/nodejs.md")).filter(({ language }) => language === "js");
  const fileOf = ({ above }: Block) => /^`([\w.-]+)`:$/.exec(above)?.[1];
  const unnamed = blocks.filter((block) => fileOf(block) === undefined);
  writeFileSync(join(project, "test/page.test.js"), unnamed.map(({ code }) => code).join("\n"));
  await steps.try("vitest: docs/testing/nodejs.md", () =>
    runCommand(`npx vitest run ${timeoutFlags} test/page.test.js`, project),
  );
  const shared = join(project, "shared");
  mkdirSync(shared);
  for (const block of blocks.filter(fileOf)) writeFileSync(join(shared, fileOf(block)!), block.code);
  await steps.try("vitest: the globalSetup of docs/testing/nodejs.md", () =>
    runCommand(`npx vitest run --root shared ${timeoutFlags}`, project),
  );
}

/** One file per client, so that they run in parallel. */
function writeClientTests(project: string, { importTest }: Runner, clients: string[]): void {
  const directory = join(project, "clients");
  mkdirSync(directory);
  for (const client of clients) {
    const name = client.replaceAll(/\W+/g, "-").replace(/^-/, "");
    cpSync(join(root, "tools/docs/examples/clients", `${name}.mjs`), join(directory, `${name}.mjs`));
    const test = `${importTest}
import { tryClient } from "./try-client.mjs";
import * as client from "./${name}.mjs";
test("${client}", () => tryClient(client));
`;
    writeFileSync(join(directory, `${name}.test.mjs`), test);
  }
  cpSync(join(root, "tools/docs/examples/clients/try-client.mjs"), join(directory, "try-client.mjs"));
}
