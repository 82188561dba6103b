/**
 * Gives each connection its own prepared statements, settings and channels in the engine's only session.
 *
 * A connection's settings are applied whenever it gets the session, and it is closed if one is invalid by then. The
 * emulation differs from PostgreSQL in these cases:
 *
 * - A driver's copy of the server's parameters does not follow the connection's options.
 * - A custom setting of another connection is empty instead of undefined.
 * - A setting may be lost, or affect other connections, if its name is computed or the current role cannot read it. The
 *   same applies if it is set indirectly, as by a view, a default, a policy, an extension or `PREPARE`.
 * - A reset may return to the wrong default, unless it is a query of its own outside a transaction.
 * - `LISTEN` and `UNLISTEN` take effect when their query ends, even if it rolls back. Notifications are delivered only
 *   when the sender releases the session, and carry the one process id that all connections share.
 * - `setseed()`, the `CACHE` of a sequence, and the types that PL/pgSQL has resolved with one search path are shared.
 */
import type { Engine } from "./engine.ts";
import { literal } from "./literals.ts";
import { type Prepared, PreparedStatements } from "./prepared-statements.ts";
import { type Commands, isExecution } from "./requests.ts";
import { maySet, resetNamesIn, settingNamesIn, subscriptionsOf, writersAmong } from "./sql-text.ts";
import { errorMessage, errorOf, type Message, message, type SqlError, tagsOf } from "./wire.ts";

const NOT_SETTINGS = ["user", "database", "options", "replication"];
const USER_SETTINGS = ["session_authorization", "role"];
/** Any error does for aborting a transaction. */
const FAILING = { Q: message("Q", "!"), P: message("P", "", "!", Buffer.alloc(2)) };
const FIRST_USER_OID = 16_384;
const SYNC = message("S");

type Setting = readonly [name: string, value: string];

/** What PostgreSQL keeps for one connection. */
export class SessionState {
  readonly channels = new Set<string>();
  readonly prepared: Prepared = new Map();
  /** The stored defaults and the startup message's. They apply again whenever the connection gets the session. */
  readonly defaults: Setting[];
  settings: ReadonlyMap<string, string> = new Map();
  /** Candidates for the names of the application's own settings, which `pg_settings` omits. */
  readonly customNames = new Set<string>();

  constructor(stored: readonly Setting[] = []) {
    this.defaults = [...stored];
  }

  start(parameters: ReadonlyMap<string, string>): void {
    for (const [, name, value] of (parameters.get("options") ?? "").matchAll(/(?:-c\s*|--)([^=\s]+)=((?:\\.|\S)*)/g)) {
      this.defaults.push([name!.replaceAll("-", "_"), value!.replace(/\\(.)/g, "$1")]);
    }
    for (const [name, value] of parameters) if (!NOT_SETTINGS.includes(name)) this.defaults.push([name, value]);
  }
}

export class Session {
  /** The names of the application's functions that may write. */
  writers: ReadonlySet<string> = new Set();
  /** The defaults for new connections, from `ALTER DATABASE` and `ALTER ROLE`. */
  stored: readonly Setting[] = [];
  readonly #engine: Engine;
  readonly #statements: PreparedStatements;
  readonly #states = new Set<SessionState>();
  /** The SQL that established the engine's current settings, or null after a client has changed them. */
  #applied: string | null = "";
  #hasChangedSettings = false;
  /** The settings that the holder has reset. */
  #resetNames: string[] = [];
  #hasUnlistened = false;
  #hasChangedCatalog = false;
  /** The source of the functions that may change a setting. If there are any, so may every statement. */
  #setters = "";

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#statements = new PreparedStatements(engine);
    this.#readCatalog();
  }

  /** Applies a connection's settings. No transaction may be open. Returns the error if one is invalid. */
  enter({ defaults, settings }: SessionState): SqlError | undefined {
    const all = [...defaults, ...settings];
    // The user may lack the privilege for the other settings, so it changes last.
    const users = USER_SETTINGS.flatMap((user) => all.filter(([name]) => name === user).slice(-1));
    const sql = [...all.filter(([name]) => !USER_SETTINGS.includes(name)), ...users]
      .map(([name, value]) => `SELECT pg_catalog.set_config(${literal(name)}, ${literal(value)}, false);`)
      .join("");
    if (sql === this.#applied) return undefined;
    const error = errorOf(
      this.#engine.send(message("Q", `SET SESSION AUTHORIZATION postgres; RESET ROLE; RESET ALL; ${sql}`)),
    );
    this.#applied = error === undefined ? sql : null;
    return error;
  }

  /** Saves what a connection has changed. No transaction may be open. */
  leave(state: SessionState): void {
    if (this.#hasChangedCatalog) this.#readCatalog();
    if (this.#hasChangedSettings || this.#setters !== "") {
      state.settings = this.#readSettings(state);
      this.#applied = null;
    }
    this.#resetNames = [];
    if (this.#hasUnlistened) this.#listenAgain();
    this.#hasChangedSettings = false;
    this.#hasUnlistened = false;
  }

  /** Returns the response. @param error If given, the statement fails with it instead of running. */
  execute(state: SessionState, { messages, statement }: Commands, error?: SqlError): Message[] {
    this.#states.add(state);
    if (statement !== null) this.#engine.guard.sql = statement.sql;
    const response = messages.flatMap((each) => {
      if (error === undefined || !isExecution(each)) return this.#statements.send(state.prepared, each);
      const parts = this.#engine.send(FAILING[each.type === "Q" ? "Q" : "P"]);
      return parts.map((part) => (part.type === "E" ? errorMessage(error) : part));
    });
    const tags = tagsOf(response).join();
    const text = `${statement?.sql} ${statement?.parameters.join(" ")}`;
    // A block that fails has no tag, but may have committed a setting.
    const isFailedBlock = errorOf(response) !== undefined && /\bdo\b/i.test(text) && /\bcommit\b/i.test(text);
    if (
      isFailedBlock ||
      /\b(SET|RESET|DISCARD|DO)\b/.test(tags) ||
      /\b(set_config|pg_settings)\b/i.test(text) ||
      this.#setters !== ""
    ) {
      this.#hasChangedSettings = true;
      this.#resetNames.push(...resetNamesIn(statement?.sql ?? ""));
      for (const name of settingNamesIn(text)) state.customNames.add(name);
    }
    this.#hasChangedCatalog ||= /\b(CREATE|ALTER|DO|CALL)\b/.test(tags);
    for (const { listens, channel } of tags.includes("LISTEN") ? subscriptionsOf(statement?.sql ?? "") : []) {
      if (channel === null) state.channels.clear();
      else state.channels[listens ? "add" : "delete"](channel);
    }
    if (tags.includes("DISCARD ALL")) {
      state.channels.clear();
      this.#resetNames.push(...USER_SETTINGS);
    }
    if (/(DISCARD|DEALLOCATE) ALL/.test(tags)) {
      state.prepared.clear();
      this.#statements.forgetAll();
    }
    this.#hasUnlistened ||= /UNLISTEN|DISCARD ALL/.test(tags);
    return response;
  }

  /**
   * Like {@link execute}, for a read while another connection has a transaction open. The transaction is rolled back,
   * so the read sees only committed data, and a snapshot of the engine then brings it back.
   */
  executeAsGuest(state: SessionState, commands: Commands, error?: SqlError): Message[] {
    const restores = [this.#engine.snapshot(), this.#statements.save()];
    const applied = this.#applied;
    this.rollBack();
    this.#applied = null;
    const invalid = this.enter(state);
    this.#engine.query("SET default_transaction_read_only = on");
    const response = this.execute(state, commands, error ?? invalid);
    for (const restore of restores) restore();
    this.#applied = applied;
    return response;
  }

  /** Commits the implicit transaction of a statement, if it has one. */
  sync(): Message[] {
    return this.#engine.send(SYNC);
  }

  /** Rolls back, also in the middle of a statement. Returns the pending notifications of earlier transactions. */
  rollBack(): Message[] {
    return [FAILING.P, SYNC, message("Q", "ROLLBACK")]
      .flatMap((each) => this.#engine.send(each))
      .filter(({ type }) => type === "A");
  }

  forget(state: SessionState): void {
    this.#states.delete(state);
  }

  #readSettings({ customNames, defaults }: SessionState): Map<string, string> {
    const names = [...new Set([...customNames, ...settingNamesIn(this.#setters)]), ...USER_SETTINGS];
    const rows = this.#engine.query(`SELECT name, setting, false FROM pg_catalog.pg_settings
      WHERE source = 'session' AND name !~ '^transaction_(isolation|read_only|deferrable)$'
      UNION ALL SELECT lower(name), value, value = '' OR (name, value) = ('role', 'none')
      FROM unnest(ARRAY[${names.map(literal)}]) name, current_setting(name, true) value
      WHERE value IS NOT NULL AND (name, value) <> ('session_authorization', 'postgres')`) as [
      string,
      string,
      string,
    ][];
    // Most candidates are not settings, such as host names in parameters.
    const defined = new Set(rows.map(([name]) => name));
    for (const name of customNames) if (!defined.has(name.toLowerCase())) customNames.delete(name);
    // The engine does not know a connection's defaults, so a reset leaves an empty value instead of the default.
    const overridesDefault = (name: string): boolean =>
      defaults.some(([each]) => each.toLowerCase() === name) &&
      !this.#resetNames.some((each) => each === name || (each === "all" && !USER_SETTINGS.includes(name)));
    const kept = rows.filter(([name, , isEmpty]) => isEmpty === "f" || overridesDefault(name));
    return new Map(kept.map(([name, value]) => [name, value]));
  }

  #readCatalog(): void {
    this.stored = this.#engine.query(`SELECT split_part(each, '=', 1), substr(each, strpos(each, '=') + 1)
      FROM pg_catalog.pg_db_role_setting, unnest(setconfig) each
      WHERE setrole IN (0, 'postgres'::regrole)
        AND setdatabase IN (0, (SELECT oid FROM pg_catalog.pg_database WHERE datname = current_database()))
      ORDER BY setrole, setdatabase`) as [string, string][];
    const functions = this.#engine.query(`SELECT proname, concat(prosrc, pg_get_function_sqlbody(oid)), provolatile
      FROM pg_catalog.pg_proc WHERE oid >= ${FIRST_USER_OID} AND probin IS NULL`) as [string, string, string][];
    this.#setters = functions
      .map(([, source]) => source)
      .filter(maySet)
      .join(" ");
    const volatile = functions.filter(([, , volatility]) => volatility === "v");
    this.writers = writersAmong(volatile.map(([name, source]) => [name, source]));
    this.#hasChangedCatalog = false;
  }

  /** `UNLISTEN` acts on the channels of all connections. */
  #listenAgain(): void {
    for (const { channels } of this.#states) {
      for (const channel of channels) this.#engine.query(`LISTEN "${channel.replaceAll('"', '""')}"`);
    }
  }
}
