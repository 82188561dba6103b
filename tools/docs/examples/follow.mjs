// Follows a documentation page in an empty directory: writes its files, runs its commands, and checks their output.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeBlocks } from "./markdown.mjs";
import { Terminal } from "./terminal.mjs";

const identity = (text) => text;

/**
 * @param options `sections`: headings of the sections to follow (default all). `environment`: variables for all
 * commands, extended by `export` lines on the page. `toOwn`: adapts code to this host. `asOnPage`: reverses that in the
 * output. `onOutput`: receives output that the page shows.
 * @throws Error if a command fails or prints unexpected output.
 */
export async function followPage(options) {
  const { page, sections, project, environment, toOwn = identity, asOnPage = identity, onOutput = identity } = options;
  const terminals = [];
  const blocks = codeBlocks(page).filter(({ heading }) => sections === undefined || sections.includes(heading));
  try {
    for (const [index, { language, code, above }] of blocks.entries()) {
      const file = nameIn(above);
      if (file !== undefined) writeFileSync(join(project, file), toOwn(code));
      if (file !== undefined || language !== "sh") continue;
      const terminal = new Terminal(`set -e\n${toOwn(code)}`, project, environment);
      terminals.push(terminal);
      const next = blocks[index + 1];
      if (next?.language === "text") {
        await terminal.prints(next.code.trim(), asOnPage);
        onOutput(terminal.output);
      } else await terminal.ended();
      Object.assign(environment, exported(code, project));
    }
  } finally {
    await Promise.all(terminals.map((terminal) => terminal.interrupt()));
  }
}

/** Extracts the file name from a line such as "Save this as `order.mjs`:". */
function nameIn(above) {
  return /\bSave (?:this|it) as `([\w.-]+)`/.exec(above)?.[1];
}

/** Returns the variables that the code exports for later commands. */
export function exported(code, project) {
  const lines = [...code.matchAll(/^export (\w+)=(\S+)$/gm)];
  return Object.fromEntries(lines.map(([, name, value]) => [name, value.replaceAll("$PWD", project)]));
}
