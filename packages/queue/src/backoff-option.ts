import { checkDuration, invalid, isRecord } from "./arguments.ts";
import { checkOptionNames } from "./option-names.ts";
import type { BackoffOptions } from "./types.ts";

/** @throws TypeError */
export function parseBackoff(backoff: number | BackoffOptions): BackoffOptions {
  if (typeof backoff === "number") return { type: "fixed", delay: checkDuration("backoff", backoff) };
  if (!isRecord(backoff)) throw invalid("backoff", "a number of milliseconds or { type, delay }", backoff);
  checkOptionNames("backoff", backoff, ["type", "delay", "maxDelay"]);
  const { type, maxDelay } = backoff;
  if (type !== "fixed" && type !== "exponential") throw invalid("backoff.type", '"fixed" or "exponential"', type);
  const delay = checkDuration("backoff.delay", backoff.delay);
  if (maxDelay === undefined) return { type, delay };
  return { type, delay, maxDelay: checkDuration("backoff.maxDelay", maxDelay, delay) };
}
