/** The output and the exit of the commands that run nodes. A slow reader must never block them. */
import { DescriptorSink, escapeLine, nonBlocking, ServerError } from "@chronik/common";
import { type AdjustableLogger, createLogger } from "../adapters/logging.ts";
import type { CommonFlags } from "./flags.ts";

/** How long an exiting process waits for its final output to be read. */
export const EXIT_FLUSH_MS_MAX = 1000;

/** Creates the logger that the flags describe. It reports lines that were dropped because of a slow reader. */
export function loggerFor({ logFormat: format, logLevel: level }: CommonFlags, sink: DescriptorSink): AdjustableLogger {
  const logger = createLogger({ format, level, sink });
  sink.onLeftOut = (leftOut) =>
    logger.warn("log lines were dropped because the output was not read in time", { leftOut });
  return logger;
}

/** Returns 2 for invalid usage, in which every problem names the option that caused it, and otherwise 1. */
export function exitCodeOf(error: unknown): number {
  const isInvalid = error instanceof ServerError && error.code === "INVALID_CONFIGURATION";
  return isInvalid && error.message.split("\n").every((problem) => problem.startsWith("--")) ? 2 : 1;
}

/** Exits with the message of a `ServerError`. Rethrows any other error. */
export function exitOnServerError(error: unknown): never {
  if (!(error instanceof ServerError)) throw error;
  exitWithError(error.message, exitCodeOf(error));
}

/** Prints a message to standard error, prefixing each line, and exits. */
export function exitWithError(message: string, exitCode = 1): never {
  const errors = new DescriptorSink({ fd: nonBlocking(process.stderr) });
  for (const line of message.split("\n")) errors.write(`chronik: ${escapeLine(line)}\n`);
  errors.flush(EXIT_FLUSH_MS_MAX);
  process.exit(exitCode);
}
