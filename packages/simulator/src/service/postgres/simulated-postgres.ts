/** The database server of one run. It is a simulated process, so that the watchdog ends an endless statement. */
import { setImmediate } from "node:timers/promises";
import { types } from "node:util";
import { abortable } from "@chronik/common";
import type { PeerAddress } from "@chronik/transport-tcp";
import type { VirtualProcess } from "../../sandbox/virtual-process.ts";
import { markRows } from "../checks.ts";
import { errorText, RunFailure } from "../failure.ts";
import type { RunResult, Sql } from "../types.ts";
import { DEFAULT_DATABASE, type Engine } from "./engine.ts";
import { PostgresServer } from "./server.ts";
import { type Wait, waitText } from "./wait.ts";

export const POSTGRES_ADDRESS: PeerAddress = { host: "postgres", port: 5432 };
export const POSTGRES_URL: string = `postgres://postgres:postgres@${POSTGRES_ADDRESS.host}:${POSTGRES_ADDRESS.port}/${DEFAULT_DATABASE}`;

const POLL_MS_MAX = 500;
/** Time for which the check at first holds some databases while it waits for another. */
const PARTIAL_HOLD_MS = 100;
/** Real time after which a check that still runs statements is taken to wait for a change. */
const CHECK_MS_MAX = 30_000;
const POLLING =
  `the check was still running statements after ${CHECK_MS_MAX / 1000} s. The database does not change during a ` +
  "check, so assert once instead of polling; the simulator calls the check again later.";

/** How a check reads the databases. */
export type DatabaseReaders = Pick<RunResult, "sql" | "database">;

interface ServedDatabase {
  readonly engine: Engine;
  readonly server: PostgresServer;
}

export class SimulatedPostgres {
  readonly process: VirtualProcess;
  /** By name. */
  readonly #databases = new Map<string | undefined, ServedDatabase>();
  /** The names by which clients have reached the default database, apart from its own. */
  readonly #undeclared = new Set<string>();
  #connectionCount = 0;

  constructor(engines: readonly Engine[], process: VirtualProcess) {
    this.process = process;
    for (const engine of engines) {
      engine.clock = () => process.nowMs;
      const server = new PostgresServer(engine, null, (delayMs, callback) => process.after(delayMs, callback));
      this.#databases.set(engine.database, { engine, server });
    }
  }

  /** A wait for an advisory lock, if any. */
  get lockWait(): Wait | undefined {
    return [...this.#databases.values()].flatMap(({ server }) => server.lockWait ?? [])[0];
  }

  /** A warning if connections to several undeclared databases have all reached the default database. */
  get sharingWarning(): string | undefined {
    if (this.#undeclared.size < 2) return undefined;
    return (
      `The databases ${[...this.#undeclared].sort().join(" and ")} share their tables, because they are not declared. ` +
      "To separate them, add them to postgres.databases, or pass --database to chronik-simulate."
    );
  }

  /** Returns the server of the default database unless the name is declared. */
  serverOf(name: string | undefined): PostgresServer {
    if (name !== undefined && !this.#databases.has(name)) this.#undeclared.add(name);
    return (this.#databases.get(name) ?? this.#databases.get(DEFAULT_DATABASE)!).server;
  }

  nextConnectionId(): number {
    return ++this.#connectionCount;
  }

  /** @throws RunFailure if a connection has waited for the same transaction since this time. */
  requireProgress(sinceMs: number): void {
    for (const { server } of this.#databases.values()) {
      const { wait } = server;
      if (wait !== undefined && wait.sinceMs <= sinceMs) throw new RunFailure("limit", waitText(wait));
    }
  }

  /**
   * Waits until no transaction is open, and lets a check read what is committed.
   *
   * @param wait Advances simulated time, or throws to give up.
   */
  async read<Result>(
    body: (readers: DatabaseReaders) => Promise<Result>,
    wait: (ms: number) => Promise<void>,
  ): Promise<Result> {
    const releases = await this.#holdAll(wait);
    const state = { isOver: false };
    const polling = new AbortController();
    const endMs = performance.now() + CHECK_MS_MAX;
    let last: Promise<unknown> = Promise.resolve();
    const query = <Row>(engine: Engine, text: string, parameters: readonly unknown[] = []): Promise<Row[]> => {
      const site = new Error();
      const rows = last.then(async () => {
        // Lets the signal's timer fire.
        await setImmediate();
        if (state.isOver) throw new Error("sql() was called after the check had ended; await its result");
        if (performance.now() > endMs) {
          polling.abort(new RunFailure("limit", POLLING));
          // The check might catch an error and try again.
          return new Promise<never>(() => {});
        }
        return select<Row>(engine, text, parameters).catch((error: Error) => {
          // The report names the line of the check.
          throw Object.assign(error, { stack: site.stack?.replace(/^.*/, () => errorText(error)) });
        });
      });
      last = rows.catch(() => {});
      // The caller gets the error in a promise of its own, whose rejection is unhandled unless the caller awaits it.
      return rows.then();
    };
    const end = async (): Promise<void> => {
      await last;
      state.isOver = true;
    };
    const database = (name: string): { sql: Sql } => {
      const { engine } = this.#declared(name);
      return { sql: (text, parameters) => query(engine, text, parameters) };
    };
    const result = await abortable(body({ ...database(DEFAULT_DATABASE), database }).finally(end), polling.signal);
    // Throws if a statement was terminated, even if the check has caught the error.
    for (const { engine } of this.#databases.values()) engine.query("");
    for (const release of releases) release();
    return result;
  }

  /** Waits until no transaction is open, and lets the simulator change each database. */
  async change(body: (engine: Engine) => void, wait: (ms: number) => Promise<void>): Promise<void> {
    const releases = await this.#holdAll(wait);
    for (const { engine } of this.#databases.values()) body(engine);
    for (const release of releases) release();
  }

  #declared(name: string): ServedDatabase {
    const database = this.#databases.get(name);
    if (database !== undefined) return database;
    const names = [...this.#databases.keys()].filter((each) => each !== DEFAULT_DATABASE).join(", ") || "none";
    throw new Error(
      `database ${name} is not in postgres.databases, which has: ${names}. Use sql() to read the default database.`,
    );
  }

  /**
   * Takes the sessions of all databases, and returns the functions that release them.
   *
   * A process may query database A during its transaction in B. If the check held A until it got B, both would wait
   * forever. So it releases what it holds if the wait takes long, and takes that again once it has B. The timeout
   * doubles, so that the check also succeeds if every database always has a transaction open.
   */
  async #holdAll(wait: (ms: number) => Promise<void>): Promise<(() => void)[]> {
    const held = new Map<PostgresServer, () => void>();
    let timeoutMs = PARTIAL_HOLD_MS;
    for (;;) {
      const server = [...this.#databases.values()].find((each) => !held.has(each.server))?.server;
      if (server === undefined) return [...held.values()];
      const connection = server.connect({ name: "the check", send: () => {}, end: () => {} });
      const state = { isGranted: false };
      server.submit(connection, { kind: "reserve", granted: () => Object.assign(state, { isGranted: true }) });
      const endMs = this.process.nowMs + timeoutMs;
      for (let delayMs = 4; !state.isGranted; delayMs = Math.min(POLL_MS_MAX, 2 * delayMs)) {
        if (held.size > 0 && this.process.nowMs >= endMs) {
          for (const release of held.values()) release();
          held.clear();
          timeoutMs *= 2;
        }
        await wait(delayMs);
      }
      held.set(server, () => this.process.post(() => server.submit(connection, { kind: "end" })));
    }
  }
}

async function select<Row>(engine: Engine, text: string, parameters: readonly unknown[]): Promise<Row[]> {
  if (typeof text !== "string" || !Array.isArray(parameters)) {
    throw new TypeError('sql() takes a text and an array of parameters, as in sql("SELECT $1::int", [1])');
  }
  // PGlite converts only these formats.
  engine.query("BEGIN READ ONLY; SET LOCAL datestyle = ISO; SET LOCAL bytea_output = hex");
  try {
    return markRows(inThisRealm(await engine.rows<Row>(text, parameters)) as Row[]);
  } finally {
    engine.query("ROLLBACK");
  }
}

/** PGlite runs in the main realm, and Jest's strict comparisons reject the objects of another realm. */
function inThisRealm(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return Array.from(value, inThisRealm);
  if (types.isDate(value)) return new Date(value);
  if (types.isUint8Array(value)) return Buffer.from(value);
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, inThisRealm(each)]));
}
