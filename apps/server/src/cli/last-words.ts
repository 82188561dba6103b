import { DescriptorSink, nonBlocking } from "../adapters/descriptor-sink.ts";
import { escapeLine } from "../adapters/terminal-text.ts";

/** How long a process that ends waits for who reads why. */
export const LAST_WORDS_MS_MAX = 1000;

/** Says on standard error, a line for each of the message's, why the process cannot go on, and ends it. */
export function endWith(message: string, exitCode = 1): never {
  const errors = new DescriptorSink({ fd: nonBlocking(process.stderr) });
  for (const line of message.split("\n")) errors.write(`chronik: ${escapeLine(line)}\n`);
  errors.flush(LAST_WORDS_MS_MAX);
  process.exit(exitCode);
}
