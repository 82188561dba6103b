// Follows the security guides and their reference from top to bottom on three real nodes. Only host names, ports, paths
// and keys differ from the pages. A code block that this script cannot follow is an error, unless NOT_RUN lists it.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { installCommand } from "./command.mjs";
import { ConfiguredCluster } from "./configured-cluster.mjs";
import { exported } from "./follow.mjs";
import { parseCodeBlocks } from "./markdown.mjs";
import { Terminal } from "./terminal.mjs";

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
const DATA = "/var/lib/chronik";

/**
 * @typedef {ReturnType<typeof parseCodeBlocks>[number]} Block
 * @typedef {{ cluster: ConfiguredCluster, project: string, environment: Record<string, string> }} Context
 */

/** What to do with a block of node settings, by the instruction in its first line. */
const INSTRUCTIONS = {
  "# server.properties: create on every node, then start the nodes": ({ cluster, project }, lines) => {
    cluster.set(lines);
    // The page's own commands check this file, and then start the nodes.
    const text = [...lines, `chronik.admin.port=${portOf(cluster, "9292")}`].join("\n");
    writeFileSync(join(project, "server.properties"), cluster.localize(text).replace(DATA, join(project, "data1")));
  },
  "# server.properties: set on every node, then do a rolling restart": ({ cluster }, lines) => {
    cluster.set(lines);
    return cluster.rollingRestart();
  },
  "# server.properties: remove on every node": ({ cluster }, lines) => cluster.remove(lines),
};

export async function followSecurity({ steps, directory, tarball, root }) {
  const project = join(directory, "security");
  mkdirSync(project);
  let sections;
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
  const environment = await installCommand({ directory, tarball });
  const cluster = await ConfiguredCluster.prepare(project, environment);
  try {
    for (const { name, section } of sections) {
      const hasPassed = await steps.try(`security: ${name}`, () =>
        followSection(section, { cluster, project, environment }).catch((error) => {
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

/**
 * Returns a page's code blocks, including those that are indented in a list, which `codeBlocks` alone does not see.
 *
 * @param {string} file
 * @returns {Block[]}
 */
function allBlocks(file) {
  const page = readFileSync(file, "utf8");
  const unindent = (block, indent) => block.replaceAll(`\n${indent}`, "\n").trimStart();
  const blocks = parseCodeBlocks(page.replace(/^( *)```.*?^\1```$/gms, unindent));
  assert.equal(page.match(/```|~~~/g).length, 2 * blocks.length, `${file} has a code fence that cannot be read`);
  return blocks;
}

/**
 * @param {Block[]} blocks
 * @returns {Map<Block, string>} The blocks that NOT_RUN lists, with their reasons.
 */
function findNotRun(blocks) {
  const entries = Object.entries(NOT_RUN).map(([start, reason]) => {
    const found = blocks.filter(({ code }) => code.startsWith(start));
    assert.equal(found.length, 1, `NOT_RUN must name one block, but ${found.length} start with: ${start}`);
    return [found[0], reason];
  });
  return new Map(entries);
}

/**
 * @param {string} page
 * @param {Block[]} blocks
 * @returns {{ name: string, section: Block[] }[]} The blocks by heading.
 */
function sectionsOf(page, blocks) {
  return [...new Set(blocks.map(({ heading }) => heading))].map((heading) => ({
    name: `${page}, ${heading}`,
    section: blocks.filter((block) => block.heading === heading),
  }));
}

async function followSection(blocks, context) {
  for (const [index, { language, code, above }] of blocks.entries()) {
    const next = blocks[index + 1];
    const output = next?.language === "text" ? next.code.trim() : undefined;
    const file = /\bSave this as `([\w.-]+)`/.exec(above)?.[1];
    if (file !== undefined) writeFileSync(join(context.project, file), context.cluster.localize(code));
    else if (code.startsWith("chronik start ")) await startNodes(code, output, context);
    else if (code.startsWith("chronik config check ")) await checkConfiguration(code, output, context);
    else if (language === "sh") await runBlock(code, output, context);
    else if (language === "properties") await applyProperties(code, context);
    else if (language !== "text" || blocks[index - 1]?.language !== "sh") throw new Error(`cannot follow:\n${code}`);
  }
}

/** @param {string} code @param {string} expectedOutput @param {Context} context */
function checkConfiguration(code, expectedOutput, context) {
  const expected = context.cluster.localize(expectedOutput).replace(DATA, join(context.project, "data1"));
  // Warnings about this machine may come first. The cluster rejects any other warning when it starts a node.
  return runBlock(code, `…${expected}`, context);
}

/**
 * Runs the page's command on each node, and compares the log of host1 with the page.
 *
 * @param {string} code
 * @param {string} expectedLine
 * @param {Context} context
 */
async function startNodes(code, expectedLine, { cluster }) {
  const expected = cluster.localize(expectedLine).replace(/(?<=peers=|admin=)\d+/g, (port) => portOf(cluster, port));
  // `logs` returns only the latest output, so read it as soon as host1 is ready.
  const first = cluster.addNode(1, code).then(() => cluster.logs());
  const starts = [first, cluster.addNode(2, code), cluster.addNode(3, code)];
  // Wait for all even if one fails, or a node could start after the cluster has been stopped.
  await Promise.allSettled(starts);
  const [logs] = await Promise.all(starts);
  assert.ok(logs.includes(expected), `host1 did not log:\n${expected}`);
}

/** Returns the local port for one of host1's. @param {ConfiguredCluster} cluster @param {string} portOfPage */
function portOf(cluster, portOfPage) {
  return cluster.localize(`host1:${portOfPage}`).split(":")[1];
}

async function runBlock(code, expectedOutput, { cluster, project, environment }) {
  const terminal = new Terminal(`exec 2>&1\nset -e\n${cluster.localize(code)}`, project, environment);
  try {
    await terminal.ended();
    if (expectedOutput !== undefined) await terminal.prints(expectedOutput, (output) => output);
  } finally {
    await terminal.interrupt();
  }
  Object.assign(environment, exported(code, project));
}

async function applyProperties(code, { cluster, project }) {
  const [instruction, ...rest] = code.replace("<random-key>", randomBytes(32).toString("base64")).trim().split("\n");
  const clientFile = /^# (\w+\.properties)$/.exec(instruction)?.[1];
  if (clientFile !== undefined) return writeFileSync(join(project, clientFile), cluster.localize(code));
  if (!Object.hasOwn(INSTRUCTIONS, instruction)) throw new Error(`cannot follow the first line of:\n${code}`);
  const lines = rest.filter((line) => line !== "" && !line.startsWith("#"));
  await INSTRUCTIONS[instruction]({ cluster, project }, lines);
}
