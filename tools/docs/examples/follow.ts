// Follows a documentation page in an empty directory: writes its files, runs its commands, and checks their output.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeBlocks } from "./markdown.ts";
import { Terminal } from "./terminal.ts";

const identity = (text: string) => text;

export interface FollowOptions {
  readonly page: string;
  /** The headings of the sections to follow. The default is all of them. */
  readonly sections?: readonly string[] | undefined;
  readonly project: string;
  /** The variables of all commands. The page's `export` lines add to this object. */
  readonly environment: NodeJS.ProcessEnv;
  /** Adapts code to this host. */
  readonly toOwn?: (code: string) => string;
  /** Reverses that in the output. */
  readonly asOnPage?: (output: string) => string;
  /** Receives the output that the page shows. */
  readonly onOutput?: (output: string) => void;
}

/** @throws Error if a command fails or prints unexpected output. */
export async function followPage(options: FollowOptions): Promise<void> {
  const { page, sections, project, environment, toOwn = identity, asOnPage = identity, onOutput = identity } = options;
  const terminals: Terminal[] = [];
  const blocks = codeBlocks(page).filter(({ heading }) => sections === undefined || sections.includes(heading ?? ""));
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
function nameIn(above: string): string | undefined {
  return /\bSave (?:this|it) as `([\w.-]+)`/.exec(above)?.[1];
}

/** Returns the variables that the code exports for later commands. */
export function exported(code: string, project: string): Record<string, string> {
  const lines = [...code.matchAll(/^export (\w+)=(\S+)$/gm)];
  return Object.fromEntries(lines.map(([, name, value]) => [name, value!.replaceAll("$PWD", project)]));
}
