import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { decodeText, escapeLine, UsageError } from "@chronik/common";
import type { Terminal } from "../confirm.ts";
import { awaitUser } from "../deadline.ts";
import { note } from "../note.ts";

export interface PasswordFlags {
  readonly password?: string;
  readonly passwordStdin?: true;
}

/**
 * Returns the password from the flag, standard input, `CHRONIK_NEW_PASSWORD` or a prompt, in that order. Piped input is
 * read only on request, because in a shell loop it would be the list of the remaining users.
 *
 * @throws UsageError if there is no password. The message never contains it.
 */
export async function readNewPassword(
  user: string,
  { password: given, passwordStdin }: PasswordFlags,
  terminal: Terminal = { input: process.stdin, output: process.stderr },
): Promise<string> {
  const isTerminal = terminal.input.isTTY === true;
  let password = passwordStdin ? undefined : (given ?? process.env.CHRONIK_NEW_PASSWORD);
  if (password === undefined && isTerminal) password = await awaitUser(() => prompt(user, terminal));
  if (password === undefined && passwordStdin) password = onlyLine(await awaitUser(() => buffer(terminal.input)));
  if (password === undefined) {
    const sources = "--password-stdin, CHRONIK_NEW_PASSWORD or --password";
    throw new UsageError(`there is no terminal to prompt for the password of user ${user}; use ${sources}`);
  }
  if (password === "") throw new UsageError(`the password of user ${user} is empty`);
  return password;
}

function onlyLine(bytes: Buffer): string {
  const decoded = decodeText(bytes);
  if ("problem" in decoded) throw new UsageError(`standard input ${decoded.problem}`);
  const line = decoded.text.replace(/[\r\n]\s*$/, "");
  if (/[\r\n]/.test(line)) throw new UsageError("standard input has several lines; it must contain only the password");
  // In the Windows command prompt, `echo password > file` writes a space after the password.
  if (line !== line.trim()) note("the password starts or ends with whitespace, which is kept as a part of it");
  return line;
}

/** Asks twice without echo. Readline puts the terminal into raw mode, and its own echo is discarded. */
async function prompt(user: string, { input, output }: Terminal): Promise<string> {
  const discard = new Writable({ write: (_chunk, _encoding, done) => done() });
  // Without a history, the up arrow cannot repeat a typo.
  using reader = createInterface({ input, output: discard, terminal: true, historySize: 0 });
  const lines = reader[Symbol.asyncIterator]();
  const ask = async (question: string): Promise<string> => {
    output.write(question);
    const { done, value } = await lines.next();
    output.write("\n");
    if (done) throw Object.assign(new Error("canceled; nothing was changed"), { code: "CANCELED" });
    return value;
  };
  const password = await ask(`New password for ${escapeLine(user)}: `);
  if (password === (await ask("Repeat the password: "))) return password;
  throw new UsageError("the passwords do not match; nothing was changed");
}
