import { escapeLines } from "@chronik/common";
import { errorInfo } from "@chronik/kafka-protocol";

/** Error code for unexpected errors. */
const UNEXPECTED = "UNEXPECTED";

/**
 * Whether the current command prints JSON, in which case standard error is JSON too. `produce --json` only reads JSON.
 *
 * @param words The arguments after `chronik`.
 */
export function printsJson(words: readonly string[] = process.argv.slice(2)): boolean {
  const end = words.indexOf("--");
  return words[0] !== "produce" && (end < 0 ? words : words.slice(0, end)).includes("--json");
}

/** Prints a notice to standard error. */
export function note(sentence: string): void {
  printError(printsJson() ? JSON.stringify({ note: sentence }) : `chronik: ${sentence}`);
}

/** Prints an error to standard error. */
export function printFailure(error: Error): void {
  const { message, stack } = error;
  if (printsJson()) printError(JSON.stringify(failureObject(error)));
  else printError(`chronik: ${isExpected(error) ? message : (stack ?? message)}`);
}

function printError(text: string): void {
  process.stderr.write(`${escapeLines(text)}\n`);
}

/** Returns the JSON form of an error. The field names are stable. */
export function failureObject(error: Error): object {
  const { code, kafkaCode = null, message, stack } = error as Error & { code?: unknown; kafkaCode?: number | null };
  if (!isExpected(error)) return { error: UNEXPECTED, message, stack };
  const kafkaError = kafkaCode === null ? undefined : (errorInfo(kafkaCode)?.name ?? String(kafkaCode));
  return { error: code ?? "USAGE", kafkaError, message };
}

/** Compares by name, because lazily loaded commands have their own copy of the class. */
export function isUsageError({ name }: Error): boolean {
  return name === "UsageError";
}

/** Whether the message explains the error, so that no stack trace is needed. */
export function isExpected(error: Error): boolean {
  return isUsageError(error) || (error as { code?: unknown }).code !== undefined;
}
