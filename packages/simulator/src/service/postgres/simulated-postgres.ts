/** The database server of one run. It is a simulated process, so that the watchdog ends an endless statement. */
import { setImmediate } from "node:timers/promises";
import { types } from "node:util";
import { abortable } from "@chronik/common";
import type { PeerAddress } from "@chronik/transport-tcp";
import type { VirtualProcess } from "../../sandbox/virtual-process.ts";
import { markRows } from "../checks.ts";
import { errorText, RunFailure } from "../failure.ts";
import type { Sql } from "../types.ts";
import type { Engine } from "./engine.ts";
import { PostgresServer } from "./server.ts";
import { waitText } from "./wait.ts";

export const POSTGRES_ADDRESS: PeerAddress = { host: "postgres", port: 5432 };
const PASSWORD = "postgres";
export const POSTGRES_URL: string = `postgres://postgres:${PASSWORD}@${POSTGRES_ADDRESS.host}:${POSTGRES_ADDRESS.port}/postgres`;

const POLL_MS_MAX = 500;
/** Real time after which a check that still runs statements is taken to wait for a change. */
const CHECK_MS_MAX = 30_000;
const POLLING =
  `the check was still running statements after ${CHECK_MS_MAX / 1000} s. The database does not change during a ` +
  "check, so assert once instead of polling; the simulator calls the check again later.";

export class SimulatedPostgres {
  readonly server: PostgresServer;
  readonly process: VirtualProcess;
  readonly #engine: Engine;
  #connectionCount = 0;

  constructor(engine: Engine, process: VirtualProcess) {
    engine.clock = () => process.nowMs;
    this.#engine = engine;
    this.process = process;
    this.server = new PostgresServer(engine, PASSWORD, (delayMs, callback) => process.after(delayMs, callback));
  }

  nextConnectionId(): number {
    return ++this.#connectionCount;
  }

  /** @throws RunFailure if a connection has waited for the same transaction since this time. */
  requireProgress(sinceMs: number): void {
    const { wait } = this.server;
    if (wait !== undefined && wait.sinceMs <= sinceMs) throw new RunFailure("limit", waitText(wait));
  }

  /**
   * Waits until no transaction is open, and lets a check read what is committed.
   *
   * @param wait Advances simulated time, or throws to give up.
   */
  async read<Result>(body: (sql: Sql) => Promise<Result>, wait: (ms: number) => Promise<void>): Promise<Result> {
    const { server } = this;
    const connection = server.connect({ name: "the check", send: () => {}, end: () => {} });
    const state = { isGranted: false, isOver: false };
    server.submit(connection, { kind: "reserve", granted: () => Object.assign(state, { isGranted: true }) });
    for (let delayMs = 4; !state.isGranted; delayMs = Math.min(POLL_MS_MAX, 2 * delayMs)) await wait(delayMs);
    const polling = new AbortController();
    const endMs = performance.now() + CHECK_MS_MAX;
    let last: Promise<unknown> = Promise.resolve();
    const sql = <Row>(text: string, parameters: readonly unknown[] = []): Promise<Row[]> => {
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
        return this.#select<Row>(text, parameters).catch((error: Error) => {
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
    const result = await abortable(body(sql).finally(end), polling.signal);
    // Throws if a statement was terminated, even if the check has caught the error.
    this.#engine.query("");
    this.process.post(() => server.submit(connection, { kind: "end" }));
    return result;
  }

  async #select<Row>(text: string, parameters: readonly unknown[]): Promise<Row[]> {
    if (typeof text !== "string" || !Array.isArray(parameters)) {
      throw new TypeError('sql() takes a text and an array of parameters, as in sql("SELECT $1::int", [1])');
    }
    // PGlite converts only these formats.
    this.#engine.query("BEGIN READ ONLY; SET LOCAL datestyle = ISO; SET LOCAL bytea_output = hex");
    try {
      return markRows(inThisRealm(await this.#engine.rows<Row>(text, parameters)) as Row[]);
    } finally {
      this.#engine.query("ROLLBACK");
    }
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
