// Follows the security guides and their reference from top to bottom on three real nodes. Only host names, ports, paths
// and keys differ from the pages. A code block that this script cannot follow is an error. Blocks that are indented in
// a list are not run: they need separate hosts or an identity provider.
import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { installCommand } from "./command.mjs";
import { ConfiguredCluster } from "./configured-cluster.mjs";
import { exported } from "./follow.mjs";
import { codeBlocks } from "./markdown.mjs";
import { Terminal } from "./terminal.mjs";

/** Each page continues with the cluster of the one before it. */
const PAGES = ["docs/operations/security.md", "docs/operations/authentication.md", "docs/reference/security.md"];
/** The start of each block that only illustrates a setting for an identity provider, or lines of a log. */
const ILLUSTRATIONS = ["listener.name.sasl_ssl.oauthbearer.sasl.jaas.config=", "INFO  permission denied "];

/** What to do with a block of node settings, by the instruction in its first line. */
const INSTRUCTIONS = {
  "# server.properties: create on every node, then start the nodes": (cluster, lines) => {
    cluster.set(lines);
    return cluster.start();
  },
  "# server.properties: set on every node, then do a rolling restart": (cluster, lines) => {
    cluster.set(lines);
    return cluster.rollingRestart();
  },
  "# server.properties: remove on every node": (cluster, lines) => cluster.remove(lines),
};

export async function followSecurity({ steps, directory, tarball, root }) {
  const project = join(directory, "security");
  mkdirSync(project);
  const environment = await installCommand({ directory, tarball });
  const cluster = await ConfiguredCluster.prepare(project, environment);
  try {
    for (const { name, section } of PAGES.flatMap((page) => sectionsOf(root, page))) {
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
 * @param {string} root
 * @param {string} page
 * @returns {{ name: string, section: ReturnType<typeof codeBlocks> }[]} The blocks to follow, by heading.
 */
function sectionsOf(root, page) {
  const blocks = codeBlocks(join(root, page)).filter(
    ({ code }) => !ILLUSTRATIONS.some((start) => code.startsWith(start)),
  );
  return [...new Set(blocks.map(({ heading }) => heading))].map((heading) => ({
    name: `${page}, ${heading}`,
    section: blocks.filter((block) => block.heading === heading),
  }));
}

async function followSection(blocks, context) {
  for (const [index, { language, code, above }] of blocks.entries()) {
    const next = blocks[index + 1];
    const file = /\bSave this as `([\w.-]+)`/.exec(above)?.[1];
    if (file !== undefined) writeFileSync(join(context.project, file), context.cluster.localize(code));
    else if (language === "sh") await runBlock(code, next?.language === "text" ? next.code.trim() : undefined, context);
    else if (language === "properties") await applyProperties(code, context);
    else if (language !== "text" || blocks[index - 1]?.language !== "sh") throw new Error(`cannot follow:\n${code}`);
  }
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
  await INSTRUCTIONS[instruction](cluster, lines);
}
