/** The election timeout in ticks. A tick is therefore a tenth of `electionTimeoutMs`, and has one heartbeat. */
export const ELECTION_TIMEOUT_TICKS = 10;

/** Rounds up, because fake timers would not advance for less than a millisecond. */
export function sleep(delayMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, Math.ceil(delayMs)));
}

/** Waits for a promise, for at most `timeoutMs`. Returns whether it has resolved. */
export async function waitAtMost(promise: Promise<unknown>, timeoutMs: number): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, Math.min(timeoutMs, 2 ** 31 - 1), false);
  });
  return Promise.race([promise.then(() => true), timeout]).finally(() => clearTimeout(timer));
}
