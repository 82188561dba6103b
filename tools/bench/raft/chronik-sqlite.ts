/** The key-value state of the benchmark in an `SqliteMachine`. */
import { importSqlite } from "../../raft-node/built.ts";
import type { Application } from "./chronik-application.ts";
import { KEY_BYTES, RECORD_BYTES } from "./protocol.ts";

const CREATE = "CREATE TABLE IF NOT EXISTS records (key TEXT PRIMARY KEY, record BLOB NOT NULL)";
const FILL = `
  WITH RECURSIVE numbers (number) AS (SELECT :first UNION ALL SELECT number + 1 FROM numbers LIMIT :count)
  INSERT INTO records SELECT printf('f%07x', number), zeroblob(${RECORD_BYTES}) FROM numbers`;
const WRITE = "INSERT INTO records VALUES (?, ?) ON CONFLICT DO UPDATE SET record = excluded.record";

export async function openSqlite(path: string): Promise<Application> {
  const { SqliteMachine } = await importSqlite();
  const machine = new SqliteMachine(path);
  const restore = machine.restore.bind(machine);
  let restores = 0;
  machine.restore = async (records, context) => {
    await restore(records, context);
    restores++;
  };
  const countRecords = (): number => {
    if (machine.query("SELECT 1 FROM sqlite_schema WHERE name = 'records'").length === 0) return 0;
    // No row is ever deleted, and count(*) would scan the table.
    return machine.query<{ count: number }>("SELECT max(rowid) AS count FROM records")[0]!.count;
  };
  return {
    machine,
    writeCommand: (record) => ({ sql: WRITE, params: [record.toString("latin1", 0, KEY_BYTES), record] }),
    fillCommand: (range) => [CREATE, { sql: FILL, params: range }],
    get: (key) => machine.query<{ record: Buffer }>("SELECT record FROM records WHERE key = ?", [key])[0]?.record,
    counts: () => ({ records: countRecords(), restores }),
    close: () => machine.close(),
  };
}
