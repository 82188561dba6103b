/** The overall time limit of an administrative command. */
import { AsyncLocalStorage } from "node:async_hooks";
import { ClientError, type CommandConfig } from "@chronik/client";

const PROPERTY = "default.api.timeout.ms";
const DEFAULT_MS = 60_000;

const running = new AsyncLocalStorage<{ stop(): void; restart(): void }>();

/**
 * Returns the deadline. As in Kafka's admin client, the default is at least the timeout of one request.
 *
 * @throws UsageError if the property is invalid.
 */
export function deadlineMsOf({ properties, settings }: Pick<CommandConfig, "properties" | "settings">): number {
  return properties.timeoutMs(PROPERTY) ?? Math.max(DEFAULT_MS, settings.requestTimeoutMs);
}

/**
 * Runs a command, and fails at the deadline even if a request is in flight. The caller then closes its connections.
 *
 * @param explain Returns the clauses to add to the error.
 * @throws ClientError TIMED_OUT
 */
export async function underDeadline<Result>(
  deadlineMs: number,
  work: () => Promise<Result>,
  explain: () => readonly string[] = () => [],
): Promise<Result> {
  const summary = `the command did not finish within ${deadlineMs / 1000} s (${PROPERTY})`;
  let timer: NodeJS.Timeout | undefined;
  const stop = () => clearTimeout(timer);
  try {
    return await new Promise((resolve, reject) => {
      const restart = () => {
        timer = setTimeout(() => reject(new ClientError("TIMED_OUT", [summary, ...explain()].join("; "))), deadlineMs);
      };
      restart();
      running.run({ stop, restart }, work).then(resolve, reject);
    });
  } finally {
    stop();
  }
}

/** Waits for the user without a time limit. The deadline of the calling command, if any, then starts again. */
export async function awaitUser<Input>(read: () => Promise<Input>): Promise<Input> {
  const deadline = running.getStore();
  deadline?.stop();
  try {
    return await read();
  } finally {
    deadline?.restart();
  }
}
