import { DescriptorSink, escapeLine, nonBlocking } from "@chronik/common";

/** How long an exiting process waits for its final output to be read. */
export const EXIT_FLUSH_MS_MAX = 1000;

/** Prints a message to standard error, prefixing each line, and exits. */
export function exitWithError(message: string, exitCode = 1): never {
  const errors = new DescriptorSink({ fd: nonBlocking(process.stderr) });
  for (const line of message.split("\n")) errors.write(`chronik: ${escapeLine(line)}\n`);
  errors.flush(EXIT_FLUSH_MS_MAX);
  process.exit(exitCode);
}
