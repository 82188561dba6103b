/** Rejects unknown options, because ignoring a misspelled one, or one of BullMQ, would silently change how jobs run. */
import type { JobOptions, QueueOptions, SetupOptions } from "./types.ts";
import type { WorkerOptions } from "./worker-types.ts";

/** One object can be passed to both constructors. */
export const CLIENT_OPTIONS: readonly (keyof QueueOptions | keyof WorkerOptions)[] = [
  "brokers",
  "clientId",
  "ssl",
  "sasl",
  "compression",
  "serialize",
  "group",
  "concurrency",
  "parse",
  "fromBeginning",
  "signal",
];
export const SETUP_OPTIONS: readonly (keyof SetupOptions)[] = [
  "group",
  "partitions",
  "replicationFactor",
  "attempts",
  "backoff",
  "lockDuration",
  "deadLetterTopic",
];
export const JOB_OPTIONS: readonly (keyof JobOptions)[] = ["key", "headers"];

/**
 * @param call The signature to show in the error.
 * @throws TypeError
 */
export function checkOptionNames(call: string, options: object, known: readonly string[]): void {
  if (typeof options !== "object" || options === null) throw new TypeError(`${call}: the options must be an object`);
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new TypeError(`${call} has no option "${unknown}"; use ${known.join(", ")}`);
}
