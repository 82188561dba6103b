/** Turns a statement that crashes PGlite or never ends into an error, after which the engine is unusable. */
import { createContext, Script } from "node:vm";
import { systemErrorCode } from "@chronik/common";
import type { PGlite } from "@electric-sql/pglite";
import { execution } from "../../sandbox/virtual-process.ts";
import { errorText, RunFailure } from "../failure.ts";

const STATEMENT_MS_MAX = 20_000;
/** The exit status with which PostgreSQL returns to its main loop after an SQL error. */
const SQL_ERROR_STATUS = 100;

export class StatementGuard {
  /** The statement that a report of a crash names. */
  sql = "";
  /** Whether a statement has started and not ended normally. Nothing can run after one that was terminated. */
  #hasUnfinished = false;
  /** What terminated that statement, unless it was the simulation's watchdog. */
  #failure: unknown;

  get isUsable(): boolean {
    return !this.#hasUnfinished;
  }

  install(pglite: PGlite): void {
    this.#detectCrashes(pglite.Module as never);
    const execute = pglite.execProtocolRawSync.bind(pglite);
    const context = createContext({});
    const script = new Script("run()");
    pglite.execProtocolRawSync = (bytes) => {
      if (this.#hasUnfinished) throw this.#failure ?? timeout();
      this.#hasUnfinished = true;
      context.run = () => execute(bytes);
      try {
        // A statement blocks the thread, so no signal can end it. In a simulated process, the watchdog does.
        const response = execution.running
          ? context.run()
          : script.runInContext(context, { timeout: STATEMENT_MS_MAX });
        this.#hasUnfinished = this.#failure !== undefined;
        if (!this.#hasUnfinished) return response;
      } catch (error) {
        this.#failure ??= systemErrorCode(error) === "ERR_SCRIPT_EXECUTION_TIMEOUT" ? timeout() : error;
      }
      throw this.#failure;
    };
  }

  /** PGlite swallows every exception of its main loop, even a stack overflow, and responds as if it had no rows. */
  #detectCrashes(module: { _PostgresMainLoopOnce(): void }): void {
    const runOnce = module._PostgresMainLoopOnce;
    module._PostgresMainLoopOnce = () => {
      try {
        runOnce();
      } catch (error) {
        if (Object(error).status !== SQL_ERROR_STATUS) this.#failure ??= crash(error, this.sql);
        throw error;
      }
    };
  }
}

function timeout(): RunFailure {
  return new RunFailure(
    "limit",
    `a statement of the check or the setup ran for more than ${STATEMENT_MS_MAX / 1000} s`,
  );
}

function crash(error: unknown, sql: string): RunFailure {
  return new RunFailure(
    "limit",
    `PGlite crashed with ${errorText(error)}, in ${sql.slice(0, 200)}\n` +
      "Its stack is smaller than PostgreSQL's. Use less deeply nested input, or shorter lists of row values.",
  );
}
