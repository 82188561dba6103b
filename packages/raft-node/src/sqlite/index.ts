export type { SqlCommand, SqlParams, SqlResult, SqlRow, SqlStatement, SqlTransaction, SqlValue } from "./sql-types.ts";
export { SqliteMachine, type SqliteMachineOptions } from "./sqlite-machine.ts";
