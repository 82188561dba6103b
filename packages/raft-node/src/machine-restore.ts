import { messageOf, RaftNodeError } from "./errors.ts";
import type { RestoreContext, StateMachine } from "./machine.ts";

/** Calls the state machine's `restore`, and makes sure that it has received every record. */
export async function restoreMachine(
  machine: StateMachine,
  records: AsyncIterator<unknown>,
  context: RestoreContext,
): Promise<void> {
  // The state machine may catch a read error, or wrap it. Its state is incomplete either way.
  let readError: unknown;
  let hasRead = false;
  const next = (): Promise<IteratorResult<unknown>> =>
    records.next().catch((error: unknown) => {
      readError = error;
      throw error;
    });
  const iterable = {
    [Symbol.asyncIterator]() {
      hasRead = true;
      return { next };
    },
  };
  try {
    await machine.restore(iterable, context);
    if (readError !== undefined) throw readError;
    if (!(await next()).done) throw new Error("it returned before it had read all records");
  } catch (cause) {
    const advice = hasRead ? "" : ". It receives an async iterable: for await (const record of records) …";
    throw readError ?? new RaftNodeError("machineFailed", `restore failed: ${messageOf(cause)}${advice}`, { cause });
  }
}
