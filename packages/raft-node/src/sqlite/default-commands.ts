import { show } from "../checks.ts";
import { invalidCommand } from "./rejections.ts";
import type { SqlParams, SqlResult, SqlTransaction } from "./sql-types.ts";

/** Runs an `SqlCommand`. It may be any value, and an invalid one must not stop the node. */
export function applySql(db: SqlTransaction, command: unknown): SqlResult | SqlResult[] {
  return Array.isArray(command) ? command.map((statement) => run(db, statement)) : run(db, command);
}

function run(db: SqlTransaction, statement: unknown): SqlResult {
  if (typeof statement === "string") return db.run(statement);
  const { sql, params, ...others } = (statement ?? {}) as { sql?: unknown; params?: SqlParams };
  if (typeof sql === "string" && Object.keys(others).length === 0) return db.run(sql, params);
  throw invalidCommand(`a command must be SQL, { sql, params } or an array of those, not ${show(statement)}`);
}
