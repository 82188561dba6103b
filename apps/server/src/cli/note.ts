import { errorInfo } from "@chronik/kafka-protocol";
import { escapeLines } from "../adapters/terminal-text.ts";

/** Of an error that was not foreseen. */
const UNEXPECTED = "UNEXPECTED";

/**
 * Whether the command that this process runs prints JSON: what it says on standard error is JSON then, too. `produce` reads it, and prints nothing.
 *
 * @param words Those behind `chronik`.
 */
export function printsJson(words: readonly string[] = process.argv.slice(2)): boolean {
  const end = words.indexOf("--");
  return words[0] !== "produce" && (end < 0 ? words : words.slice(0, end)).includes("--json");
}

/** Tells the user something that is neither output nor an error. */
export function note(sentence: string): void {
  printError(printsJson() ? JSON.stringify({ note: sentence }) : `chronik: ${sentence}`);
}

/** Says on standard error why something was not done. */
export function tellFailure(error: Error): void {
  const { message, stack } = error;
  if (printsJson()) printError(JSON.stringify(failureObject(error)));
  else printError(`chronik: ${isForeseen(error) ? message : (stack ?? message)}`);
}

function printError(text: string): void {
  process.stderr.write(`${escapeLines(text)}\n`);
}

/** An error for programs: its names stay as they are. */
export function failureObject(error: Error): object {
  const { code, kafkaCode = null, message, stack } = error as Error & { code?: unknown; kafkaCode?: number | null };
  if (!isForeseen(error)) return { error: UNEXPECTED, message, stack };
  const kafkaError = kafkaCode === null ? undefined : (errorInfo(kafkaCode)?.name ?? String(kafkaCode));
  return { error: code ?? "USAGE", kafkaError, message };
}

/** By names: commands that are loaded when they are used have classes of their own. */
export function isUsageError({ name }: Error): boolean {
  return name === "UsageError";
}

function isForeseen(error: Error): boolean {
  return isUsageError(error) || (error as { code?: unknown }).code !== undefined;
}
