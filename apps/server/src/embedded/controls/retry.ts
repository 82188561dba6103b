import { setTimeout as delay } from "node:timers/promises";
import { errorInfo } from "@chronik/kafka-protocol";
import { ControlError } from "./control-error.ts";

const RETRY_TIMEOUT_MS = 30_000;
const BACKOFF_MS = 20;

/** Retries for up to 30 seconds while the attempt fails with NOT_NOW. */
export async function withRetries<Result>(signal: AbortSignal, attempt: () => Promise<Result>): Promise<Result> {
  const endMs = performance.now() + RETRY_TIMEOUT_MS;
  for (;;) {
    signal.throwIfAborted();
    try {
      return await attempt();
    } catch (error) {
      const isOver = !(error instanceof ControlError) || error.code !== "NOT_NOW" || performance.now() > endMs;
      if (isOver) throw error;
    }
    await pause(signal);
  }
}

/** @throws The signal's reason. */
export async function pause(signal: AbortSignal): Promise<void> {
  await delay(BACKOFF_MS, undefined, { signal }).catch(() => {});
  signal.throwIfAborted();
}

/**
 * @param what The prefix of the error message.
 * @throws ControlError NOT_NOW or REFUSED if the response has an error.
 */
export function expectNoError(
  what: string,
  { errorCode, errorMessage }: { readonly errorCode: number; readonly errorMessage?: string | null },
): void {
  if (errorCode === 0) return;
  const info = errorInfo(errorCode);
  const why = errorMessage || info?.message || "unknown error";
  throw new ControlError(info?.retriable ? "NOT_NOW" : "REFUSED", `${what}: ${why} (${info?.name ?? errorCode})`);
}

/** Returns the message of a transient error and rethrows any other error. */
export function transientReason(error: unknown): string {
  if (error instanceof ControlError && (error.code === "NOT_NOW" || error.code === "NOT_RUNNING")) return error.message;
  throw error;
}
