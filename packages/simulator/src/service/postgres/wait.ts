import type { Statement } from "./requests.ts";

/** A connection that waits for another. */
export interface Wait {
  readonly sinceMs: number;
  /** What the holder has. */
  readonly cause: keyof typeof ADVICE;
  readonly waiter: { readonly name: string; readonly statement: Statement | null };
  readonly holder: { readonly name: string; readonly statement: Statement | null };
}

const SERIAL = "The simulated database runs one transaction at a time.";
const ADVICE = {
  transaction: `${SERIAL} Inside a transaction, use its client instead of the pool, and end the transaction on every path.`,
  cursor: `${SERIAL} A cursor that writes, or is not read, counts as one. Read all of its rows before the next statement.`,
  statement: `${SERIAL} A statement in pg_sleep counts as one, even if its client has gone. Sleep in the service instead.`,
  lock: "Release the advisory lock before another connection needs it.",
};

/** Explains a wait that does not end. */
export function waitText({ waiter, holder, cause }: Wait): string {
  const owner = holder.name === waiter.name ? "another of its own connections" : holder.name;
  return [
    `${waiter.name} waits for a database ${cause} of ${owner}, which does not end.`,
    ...(waiter.statement === null ? [] : [`The waiting statement: ${quote(waiter.statement)}`]),
    ...(holder.statement === null ? [] : [`The holder's last statement: ${quote(holder.statement)}`]),
    ADVICE[cause],
  ].join("\n");
}

/** Describes a wait for an advisory lock at the end of a failed run. It may be intended. */
export function lockWaitText({ waiter, holder }: Wait): string {
  return `When the run ended, ${waiter.name} was waiting for an advisory lock that ${holder.name} held, in ${quote(waiter.statement!)}`;
}

function quote({ sql }: Statement): string {
  return sql.replace(/\s+/g, " ").trim().slice(0, 200);
}
