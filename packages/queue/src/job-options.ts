/** Reads when and how often a job runs, with the edge values that BullMQ accepts. */
import { types } from "node:util";
import { nodeClock } from "@chronik/common";
import { SCHEDULE_LIMITS } from "@chronik/kafka-protocol/internal";
import { checkInteger, invalid, isRecord } from "./arguments.ts";
import { parseBackoff } from "./backoff-option.ts";
import type { BackoffOptions, JobOptions } from "./types.ts";

/** A smaller `runAt`, which would be before 1974, is a delay or a time in seconds. */
const RUN_AT_MS_MIN = 1e11;

/** Returns whole milliseconds since the Unix epoch. @throws TypeError */
export function checkRunAt(runAt: Date | number): number {
  const ms = types.isDate(runAt) ? runAt.getTime() : runAt;
  const msMax = nodeClock.nowMs() + SCHEDULE_LIMITS.durationMsMax;
  if (typeof ms === "number" && ms >= RUN_AT_MS_MIN && ms <= msMax) return Math.ceil(ms);
  throw invalid("runAt", "a Date or milliseconds since the Unix epoch, from 1974 to ten years from now", runAt);
}

/** A negative delay, as in `date - Date.now()` for a past date, means none. */
export function delayOf(delay: JobOptions["delay"]): number | undefined {
  return delay === null ? undefined : atLeastZero(delay);
}

/** A job runs at least once, and again while it has made fewer attempts than this number. @throws TypeError */
export function attemptsOf(attempts: number | null): number {
  const count = fromDigits(attempts ?? 1);
  return checkInteger("attempts", Number.isFinite(count) ? Math.max(1, Math.ceil(count)) : count, 1);
}

/** Returns undefined if the job has no backoff of its own. @throws TypeError */
export function backoffOf(backoff: JobOptions["backoff"]): BackoffOptions | undefined {
  if (backoff === undefined || backoff === null || backoff === false) return undefined;
  if (typeof backoff === "number" || !isRecord(backoff)) return parseBackoff(atLeastZero(backoff));
  return parseBackoff({
    ...backoff,
    type: backoff.type,
    maxDelay: backoff.maxDelay,
    // An exponential backoff from 0 would never wait, so a missing delay is a mistake.
    delay: fromDigits(backoff.type === "exponential" ? backoff.delay : (backoff.delay ?? 0)),
  });
}

function atLeastZero<Value>(value: Value): Value | 0 {
  return Number.isFinite(value) && (value as number) < 0 ? 0 : value;
}

/** Converts a number from an environment variable. Other values are left to the caller's check. */
function fromDigits(value: number): number {
  return typeof value === "string" && /^\d+$/.test(value) ? Number(value) : value;
}
