import type { Statement } from "./requests.ts";

/** A connection that waits for the transaction of another. */
export interface Wait {
  readonly sinceMs: number;
  /** Whether the holder has an open cursor instead of a transaction. */
  readonly isCursor: boolean;
  readonly waiter: { readonly name: string; readonly statement: Statement | null };
  readonly holder: { readonly name: string; readonly statement: Statement | null };
}

/** Explains a wait that does not end. */
export function waitText({ waiter, holder, isCursor }: Wait): string {
  const quote = ({ sql }: Statement): string => sql.replace(/\s+/g, " ").trim().slice(0, 200);
  const owner = holder.name === waiter.name ? "another of its own connections" : holder.name;
  const [what, advice] = isCursor
    ? ["cursor", "A cursor that writes, or is not read, counts as one. Read all of its rows before the next statement."]
    : [
        "transaction",
        `${waiter.statement === null ? "End" : "Inside a transaction, use its client instead of the pool, and end"} the transaction on every path.`,
      ];
  return [
    `${waiter.name} waits for a database ${what} of ${owner}, which does not end.`,
    ...(waiter.statement === null ? [] : [`The waiting statement: ${quote(waiter.statement)}`]),
    ...(holder.statement === null ? [] : [`The last statement of the ${what}: ${quote(holder.statement)}`]),
    `The simulated database runs one transaction at a time. ${advice}`,
  ].join("\n");
}
