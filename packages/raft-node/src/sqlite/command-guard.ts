import { constants, type DatabaseSync } from "node:sqlite";
import { type CommandRejection, isRejection } from "../errors.ts";
import { RESERVED_NAME } from "./bookkeeping.ts";
import { parentTables } from "./foreign-keys.ts";
import { FORBIDDEN_FUNCTIONS, replaceFunctions } from "./functions.ts";
import { asRejection, notAllowed, notDeterministic } from "./rejections.ts";
import { Rerun, WITHOUT_FOREIGN_KEYS } from "./rerun.ts";
import { isDataStatement, type ParsedStatement } from "./sql-text.ts";

const TRANSACTION = "each command is one transaction; submit an array of statements instead";
const OTHER_FILE = "only the main database is replicated";
const FORBIDDEN_VERBS: ReadonlyMap<string, string> = new Map([
  ["ATTACH", OTHER_FILE],
  ["DETACH", OTHER_FILE],
  ["VACUUM", "it cannot run in a transaction"],
  ["ANALYZE", "its statistics could give the nodes different query plans"],
  ["EXPLAIN", "use machine.query"],
]);
/** The pragmas that describe the schema, and take the name of a table or an index. */
export const SCHEMA_PRAGMA = /^(table_x?info|index_(list|x?info)|foreign_key_(list|check))$/i;
/** The first is stored in the database, the second ends with the transaction, and the third has no effect in one. */
const SETTABLE_PRAGMA = /^(user_version|defer_foreign_keys|foreign_keys)$/i;
/** The full-text and R*Tree modules read these while a statement runs. */
const MODULE_PRAGMA = /^(data_version|page_size)$/i;
/** Virtual tables that describe the file or the connection. */
const LOCAL_TABLE = /^(dbstat|sqlite_(dbpage|stmt|memstat))$/i;

/** Rejects statements that could make the nodes diverge, or that reach beyond the application's data. */
export class CommandGuard {
  /** The application's statement that is running. The machine's own statements are not restricted. */
  #statement: ParsedStatement | null = null;
  #denial: CommandRejection | Rerun | undefined;
  #hasForeignKeys = true;
  /** The tables that the running statement cannot drop safely. The authorizer must not query the schema itself. */
  #parents: ReadonlySet<string> | undefined;
  readonly #db: DatabaseSync;

  constructor(db: DatabaseSync) {
    this.#db = db;
    replaceFunctions(db);
    db.setAuthorizer((action, first, second, database) => {
      if (this.#statement === null) return constants.SQLITE_OK;
      const { verb } = this.#statement;
      // Page numbers differ between nodes, so they read as NULL. DROP needs them itself.
      const isPageNumber = action === constants.SQLITE_READ && first === "sqlite_master" && second === "rootpage";
      if (isPageNumber && verb !== "DROP") return constants.SQLITE_IGNORE;
      const denial = this.#needsForeignKeysOff(action, first ?? "", second)
        ? new Rerun(WITHOUT_FOREIGN_KEYS)
        : findDenial(verb, action, first ?? "", second, database);
      this.#denial ??= denial;
      return denial === undefined ? constants.SQLITE_OK : constants.SQLITE_DENY;
    });
  }

  /** Calls `run`, which prepares and runs the statement. */
  check<Result>(statement: ParsedStatement, hasForeignKeys: boolean, run: () => Result): Result {
    const reason = FORBIDDEN_VERBS.get(statement.verb);
    if (reason !== undefined) throw notAllowed(`${statement.verb} is not allowed in a command: ${reason}`);
    // The authorizer is not asked about the target of a foreign key, or the new name of a table.
    if (!isDataStatement(statement) && RESERVED_NAME.test(statement.text)) throw reservedName();
    this.#hasForeignKeys = hasForeignKeys;
    this.#parents = statement.verb === "DROP" ? parentTables(this.#db) : undefined;
    this.#statement = statement;
    try {
      return run();
    } catch (error) {
      // SQLite's own message for a denial has no reason. A local failure must remain one.
      throw this.#denial !== undefined && isRejection(asRejection(error)) ? this.#denial : error;
    } finally {
      this.#statement = null;
      this.#denial = undefined;
    }
  }

  #needsForeignKeysOff(action: number, name: string, value: string | null): boolean {
    if (!this.#hasForeignKeys) return false;
    if (action === constants.SQLITE_DROP_TABLE) return this.#parents?.has(name.toLowerCase()) ?? false;
    return (
      action === constants.SQLITE_PRAGMA && /^foreign_keys$/i.test(name) && !/^(on|yes|true|1)$/i.test(value ?? "1")
    );
  }
}

function findDenial(
  verb: string,
  action: number,
  first: string,
  second: string | null,
  database: string | null,
): CommandRejection | undefined {
  switch (action) {
    case constants.SQLITE_TRANSACTION:
      return notAllowed(`${first} is not allowed in a command: ${TRANSACTION}`);
    case constants.SQLITE_ATTACH:
      return notAllowed(OTHER_FILE);
    case constants.SQLITE_FUNCTION:
      return FORBIDDEN_FUNCTIONS.has(second!.toLowerCase()) ? notDeterministic(`${second}()`) : undefined;
    case constants.SQLITE_PRAGMA:
      if (isCommandPragma(first) || (verb !== "PRAGMA" && MODULE_PRAGMA.test(first))) return undefined;
      return notAllowed(`PRAGMA ${first} is not allowed in a command: it concerns one node's connection or file`);
    case constants.SQLITE_CREATE_VTABLE:
      return LOCAL_TABLE.test(second!) ? notDeterministic(second!) : undefined;
    case constants.SQLITE_READ:
      if (RESERVED_NAME.test(first)) return reservedName();
      return isLocalTable(first) ? notDeterministic(first) : undefined;
    case constants.SQLITE_INSERT:
    case constants.SQLITE_UPDATE:
    case constants.SQLITE_DELETE:
      if (RESERVED_NAME.test(first)) return reservedName();
      // Every temporary object is inserted into the schema table of this database, however it is declared.
      if (action === constants.SQLITE_INSERT && database === "temp") {
        return notAllowed("TEMP objects are not allowed in a command: a node would lose them when it restarts");
      }
      // A connection would only load the new statistics when its node restarts.
      return /^sqlite_stat\d$/.test(first) && verb !== "DROP" ? notAllowed(`${first} is read-only`) : undefined;
    default:
      return undefined;
  }
}

function isCommandPragma(name: string): boolean {
  return SCHEMA_PRAGMA.test(name) || SETTABLE_PRAGMA.test(name);
}

/** The pragmas that modules may read must not be reachable as tables. The authorizer sees any other when it runs. */
function isLocalTable(name: string): boolean {
  return LOCAL_TABLE.test(name) || (/^pragma_/i.test(name) && MODULE_PRAGMA.test(name.slice("pragma_".length)));
}

function reservedName(): CommandRejection {
  return notAllowed(
    "the tables _raft_position and _raft_results belong to SqliteMachine, and commands cannot use them",
  );
}
