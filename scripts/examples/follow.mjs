// Follows a page word by word in an empty folder: writes its files, runs its commands, and compares what it says that they print.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeBlocks } from "./markdown.mjs";
import { Terminal } from "./terminal.mjs";

const asItIs = (text) => text;

/**
 * @param options `sections`: the headings of those that are followed, by default all; `environment`: variables for all commands, to which `export` on the page adds; `toOwn` puts into code what is different here, and `asOnPage`
 * puts it back into what is printed; `onOutput`: called with what a command has printed that the page knows.
 * @throws Error where a command fails, or prints something else.
 */
export async function followPage(options) {
  const { page, sections, project, environment, toOwn = asItIs, asOnPage = asItIs, onOutput = asItIs } = options;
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

/** `Save this as `order.mjs`:` stands above a file. */
function nameIn(above) {
  return /\bSave (?:this|it) as `([\w.-]+)`/.exec(above)?.[1];
}

/** What a shell would still know at the next command. */
export function exported(code, project) {
  const lines = [...code.matchAll(/^export (\w+)=(\S+)$/gm)];
  return Object.fromEntries(lines.map(([, name, value]) => [name, value.replaceAll("$PWD", project)]));
}
