import { DescriptorSink, nonBlocking } from "../adapters/descriptor-sink.ts";
import { escapeLine } from "../adapters/terminal-text.ts";

/** How long an exiting process waits for its final output to be read. */
export const EXIT_FLUSH_MS_MAX = 1000;

/** Prints a message to standard error, prefixing each line, and exits. */
export function exitWithError(message: string, exitCode = 1): never {
  const errors = new DescriptorSink({ fd: nonBlocking(process.stderr) });
  for (const line of message.split("\n")) errors.write(`chronik: ${escapeLine(line)}\n`);
  errors.flush(EXIT_FLUSH_MS_MAX);
  process.exit(exitCode);
}
