// Follows the security guides and their reference from top to bottom on three real nodes. Only host names, ports, paths
// and keys differ from the pages. A code block that this script cannot follow is an error, unless NOT_RUN lists it.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster, DATA_DIR_OF_PAGE } from "./cluster.ts";
import { installCommand } from "./command.ts";
import { exported } from "./follow.ts";
import { type Block, parseCodeBlocks } from "./markdown.ts";
import { ServerProperties } from "./server-properties.ts";
import type { ExampleContext } from "./steps.ts";
import { Terminal } from "./terminal.ts";

/** Each page continues with the cluster of the one before it. */
const PAGES = [
  "docs/operations/security.md",
  "docs/operations/authentication.md",
  "docs/operations/credentials.md",
  "docs/reference/security.md",
];
/** The blocks that cannot run here: how each one starts, and why. */
const NOT_RUN = {
  "sudo install -D": "needs root and an account named chronik",
  "sasl.enabled.mechanisms=SCRAM-SHA-256,OAUTHBEARER": "needs an identity provider",
  'const sasl = { mechanism: "oauthbearer"': "is a fragment, and needs an identity provider",
  "sasl.mechanism=OAUTHBEARER": "needs a token from an identity provider",
  "listener.name.sasl_ssl.oauthbearer.sasl.jaas.config=": "needs an identity provider with a private CA",
  "INFO  permission denied ": "shows the log of another cluster",
};

interface Section {
  readonly name: string;
  readonly section: Block[];
}

interface Context {
  readonly cluster: Cluster;
  readonly properties: ServerProperties;
}

/** What to do with a block of node settings, by the instruction in its first line. */
const INSTRUCTIONS: Record<string, (properties: ServerProperties, lines: string[]) => unknown> = {
  "# server.properties: create on every node, then start the nodes": (properties, lines) => {
    properties.set(lines);
    // The page's own commands check this file, and then start the nodes.
    properties.write(1, "server.properties");
  },
  "# server.properties: set on every node, then do a rolling restart": (properties, lines) => {
    properties.set(lines);
    return properties.rollingRestart();
  },
  "# server.properties: remove on every node": (properties, lines) => properties.remove(lines),
};

export async function followSecurity({ steps, directory, tarball, root }: ExampleContext): Promise<void> {
  const project = join(directory, "security");
  mkdirSync(project);
  let sections: Section[] = [];
  const isRead = await steps.try("security: find the code blocks", () => {
    const pages = PAGES.map((page) => ({ page, blocks: allBlocks(join(root, page)) }));
    const notRun = findNotRun(pages.flatMap(({ blocks }) => blocks));
    for (const [{ code }, reason] of notRun) steps.notTried(`security: ${code.split("\n")[0]}`, reason);
    sections = pages.flatMap(({ page, blocks }) =>
      sectionsOf(
        page,
        blocks.filter((block) => !notRun.has(block)),
      ),
    );
  });
  if (!isRead) return;
  const cluster = await Cluster.allocate(project, await installCommand({ directory, tarball }));
  const properties = new ServerProperties(cluster);
  try {
    for (const { name, section } of sections) {
      const hasPassed = await steps.try(`security: ${name}`, () =>
        followSection(section, { cluster, properties }).catch((error) => {
          throw new Error(`${error.message}\n${cluster.logs()}`);
        }),
      );
      // Each section builds on the ones before it.
      if (!hasPassed) return;
    }
  } finally {
    await cluster.stop();
  }
}

/** Returns a page's code blocks, including those that are indented in a list, which `codeBlocks` alone does not see. */
function allBlocks(file: string): Block[] {
  const page = readFileSync(file, "utf8");
  const unindent = (block: string, indent: string) => block.replaceAll(`\n${indent}`, "\n").trimStart();
  const blocks = parseCodeBlocks(page.replace(/^( *)```.*?^\1```$/gms, unindent));
  assert.equal(page.match(/```|~~~/g)?.length, 2 * blocks.length, `${file} has a code fence that cannot be read`);
  return blocks;
}

/** Returns the blocks that NOT_RUN lists, with their reasons. */
function findNotRun(blocks: Block[]): Map<Block, string> {
  const entries = Object.entries(NOT_RUN).map(([start, reason]) => {
    const found = blocks.filter(({ code }) => code.startsWith(start));
    assert.equal(found.length, 1, `NOT_RUN must name one block, but ${found.length} start with: ${start}`);
    return [found[0]!, reason] as const;
  });
  return new Map(entries);
}

/** Returns the blocks by heading. */
function sectionsOf(page: string, blocks: Block[]): Section[] {
  return [...new Set(blocks.map(({ heading }) => heading))].map((heading) => ({
    name: `${page}, ${heading}`,
    section: blocks.filter((block) => block.heading === heading),
  }));
}

async function followSection(blocks: Block[], context: Context): Promise<void> {
  for (const [index, { language, code, above }] of blocks.entries()) {
    const next = blocks[index + 1];
    const output = next?.language === "text" ? next.code.trim() : undefined;
    const file = /\bSave this as `([\w.-]+)`/.exec(above)?.[1];
    if (file !== undefined) writeFileSync(join(context.cluster.project, file), context.cluster.toOwn(code));
    else if (code.startsWith("chronik start ")) await startNodes(code, output!, context);
    else if (code.startsWith("chronik config check ")) await checkConfiguration(code, output!, context);
    else if (language === "sh") await runBlock(code, output, context);
    else if (language === "properties") await applyProperties(code, context);
    else if (language !== "text" || blocks[index - 1]?.language !== "sh") throw new Error(`cannot follow:\n${code}`);
  }
}

function checkConfiguration(code: string, expectedOutput: string, context: Context): Promise<void> {
  const expected = context.cluster.toOwn(
    expectedOutput.replace(DATA_DIR_OF_PAGE, join(context.cluster.project, "data1")),
  );
  // Warnings about this machine may come first. The cluster rejects any other warning when it starts a node.
  return runBlock(code, `…${expected}`, context);
}

/** Runs the page's command on each node, and compares the log of host1 with the page. */
async function startNodes(code: string, expectedLine: string, { cluster, properties }: Context): Promise<void> {
  const expected = cluster
    .toOwn(expectedLine)
    .replace(/(?<=peers=|admin=)\d+/g, (port) => cluster.port(1, Number(port)));
  // `logs` returns only the latest output, so read it as soon as host1 is ready.
  const first = properties.startNode(1, code).then(() => cluster.logs());
  const starts = [first, properties.startNode(2, code), properties.startNode(3, code)] as const;
  // Wait for all even if one fails, or a node could start after the cluster has been stopped.
  await Promise.allSettled(starts);
  const [logs] = await Promise.all(starts);
  assert.ok(logs.includes(expected), `host1 did not log:\n${expected}`);
}

async function runBlock(code: string, expectedOutput: string | undefined, { cluster }: Context): Promise<void> {
  const { project, environment } = cluster;
  const terminal = new Terminal(`exec 2>&1\nset -e\n${cluster.toOwn(code)}`, project, environment);
  try {
    await terminal.ended();
    if (expectedOutput !== undefined) await terminal.prints(expectedOutput);
  } finally {
    await terminal.interrupt();
  }
  Object.assign(environment, exported(code, project));
}

async function applyProperties(code: string, { cluster, properties }: Context): Promise<void> {
  const [instruction = "", ...rest] = code
    .replace("<random-key>", randomBytes(32).toString("base64"))
    .trim()
    .split("\n");
  const clientFile = /^# (\w+\.properties)$/.exec(instruction)?.[1];
  if (clientFile !== undefined) return writeFileSync(join(cluster.project, clientFile), cluster.toOwn(code));
  if (!Object.hasOwn(INSTRUCTIONS, instruction)) throw new Error(`cannot follow the first line of:\n${code}`);
  const lines = rest.filter((line) => line !== "" && !line.startsWith("#"));
  await INSTRUCTIONS[instruction]!(properties, lines);
}
