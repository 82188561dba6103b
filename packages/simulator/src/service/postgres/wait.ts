import type { Statement } from "./requests.ts";

/** Connections of one client that wait for another connection. */
export interface Wait {
  readonly sinceMs: number;
  /** What the holder has. */
  readonly cause: keyof typeof ADVICE;
  readonly waiter: { readonly name: string; readonly statements: readonly Statement[] };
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
    ...[...new Set(waiter.statements.map(quote))].map((sql) => `A waiting statement: ${sql}`),
    ...(holder.statement === null ? [] : [`The holder's last statement: ${quote(holder.statement)}`]),
    ADVICE[cause],
  ].join("\n");
}

/** Describes a wait for an advisory lock at the end of a failed run. It may be intended. */
export function lockWaitText({ waiter, holder }: Wait): string {
  return `When the run ended, ${waiter.name} was waiting for an advisory lock that ${holder.name} held, in ${quote(waiter.statements[0]!)}`;
}

function quote({ sql }: Statement): string {
  return sql.replace(/\s+/g, " ").trim().slice(0, 200);
}
