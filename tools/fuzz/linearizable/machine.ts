/** The replicated state machine: integer registers in SQLite, and padding that makes a snapshot transfer last. */
import { createHash } from "node:crypto";
import type { SqliteMachine, SqlTransaction } from "../../../packages/raft-node/src/sqlite/index.ts";
import { importSqlite } from "../../raft-node/built.ts";
import { createPadding } from "../../raft-node/padding.ts";
import type { Input, Output } from "./history.ts";

const PADDING_ROW_BYTES = 50_000;
// `writes` reveals a command that one node skipped or repeated, even if a later one overwrote its value.
const SCHEMA = `
  CREATE TABLE IF NOT EXISTS registers (key TEXT PRIMARY KEY, value INTEGER, writes INTEGER);
  CREATE TABLE IF NOT EXISTS padding (id INTEGER PRIMARY KEY, bytes BLOB)`;

const sqlite = await importSqlite();

export type Command = Input | { readonly kind: "create"; readonly paddingBytes: number };
export type Machine = SqliteMachine<Command, Required<Output>>;

/** Opens the code of one version. Under version N, an increment adds N, and no code knows a later version's step. */
export function openMachine(path: string, ownVersion: number): Machine {
  return new sqlite.SqliteMachine(path, {
    version: ownVersion,
    apply(db: SqlTransaction, command: Command, { index, version }) {
      const step = Math.min(version, ownVersion);
      const result = command.kind === "create" ? create(db, command.paddingBytes) : write(db, command, step);
      return { result, index, version };
    },
  });
}

export function readRegister(db: Pick<SqlTransaction, "query">, key: string): number {
  return db.query<{ value: number }>("SELECT value FROM registers WHERE key = ?", [key])[0]?.value ?? 0;
}

/** Returns a text that is equal on two nodes if their states are. It does not rely on the machine's own digest. */
export function describeState(machine: Machine): string {
  const registers = machine.query<{ writes: number }>("SELECT * FROM registers ORDER BY key");
  const hash = createHash("sha256").update(JSON.stringify(registers));
  for (const { bytes } of machine.query<{ bytes: Buffer }>("SELECT bytes FROM padding ORDER BY id")) hash.update(bytes);
  const writes = registers.reduce((sum, register) => sum + register.writes, 0);
  return `${writes} writes, SHA-256 ${hash.digest("hex").slice(0, 16)}`;
}

function create(db: SqlTransaction, paddingBytes: number): number {
  db.run(SCHEMA);
  const pad = createPadding(0);
  for (let id = 0; id < paddingBytes / PADDING_ROW_BYTES; id++) {
    db.run("REPLACE INTO padding VALUES (?, ?)", [id, pad(PADDING_ROW_BYTES)]);
  }
  return 0;
}

function write(db: SqlTransaction, input: Input, step: number): number {
  const before = readRegister(db, input.key);
  let after = before;
  if (input.kind === "increment") after += step;
  else if (input.kind === "put" || (input.kind === "compareAndSet" && input.expected === before)) after = input.value;
  const sql =
    "INSERT INTO registers VALUES (?, ?, 1) ON CONFLICT DO UPDATE SET value = excluded.value, writes = writes + 1";
  db.run(sql, [input.key, after]);
  return before;
}
