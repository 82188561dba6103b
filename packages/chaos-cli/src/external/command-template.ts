import { basename } from "node:path";
import type { Command } from "../chronik-command.ts";

/** Does not match the syntax of other tools: `${HOME}`, `%{http_code}`, `{{end}}` and `{.status}`. */
const PLACEHOLDER = /(?<![$%{])\{([A-Za-z]\w*)\}/g;
/** Text that means the same to a shell with and without quotes. */
const PLAIN = /^[\w@%+=:,./-]+$/;
/** Programs that pass their arguments to a shell. */
const SHELLS = /^(ssh|su|(ba|da|a|z|k|c|fi)?sh|cmd|pwsh|powershell)(\.exe)?$/i;

/**
 * Replaces the placeholders in a command. A value never becomes more than the argument in which it stands.
 *
 * @throws Error for an unknown placeholder, and for a value that would become an option or reach a shell as code.
 */
export function expandCommand(name: string, words: Command, variables: Readonly<Record<string, string>>): Command {
  const shell = words.find((word) => SHELLS.test(basename(word)));
  const expand = (word: string) =>
    word.replace(PLACEHOLDER, (placeholder, key: string, position: number) => {
      const subject = `${name} uses ${placeholder}`;
      if (!Object.hasOwn(variables, key)) {
        throw new Error(`${subject}, but node ${variables.id} has no ${key}; for literal braces, write { ${key} }`);
      }
      const value = variables[key]!;
      const given = `${subject}, which is ${JSON.stringify(value)} for node ${variables.id}`;
      if (position === 0 && value.startsWith("-")) throw new Error(`${given}; a value cannot start with a dash`);
      if (shell === undefined || PLAIN.test(value)) return value;
      throw new Error(`${given}; ${shell} passes it to a shell, so use only letters, digits and _@%+=:,./-`);
    });
  const [program, ...args] = words;
  return [expand(program), ...args.map(expand)];
}

/** Formats a command so that it can be pasted into a POSIX shell, and cannot send escape codes to a terminal. */
export function formatCommand(command: Command): string {
  return command.map(quote).join(" ");
}

function quote(word: string): string {
  if (PLAIN.test(word)) return word;
  if (!/[\p{Cc}\p{Cf}]/u.test(word)) return `'${word.replaceAll("'", "'\\''")}'`;
  const toCode = (character: string) => `\\U${character.codePointAt(0)!.toString(16).padStart(8, "0")}`;
  return `$'${word.replace(/[\p{Cc}\p{Cf}'\\]/gu, toCode)}'`;
}
