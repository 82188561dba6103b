import { createHash } from "node:crypto";
import type { ByteStream, StreamHandlers } from "@chronik/transport-tcp";
import { systemError } from "../../network/environment.ts";
import { ADVICE } from "../../sandbox/socket-advice.ts";
import type { Caller } from "../caller.ts";
import type { QueryEvent } from "../journal.ts";
import type { Connection, Execution } from "./connection.ts";
import { type Commands, type Request, RequestReader } from "./requests.ts";
import { DEADLOCK, type PostgresServer } from "./server.ts";
import { POSTGRES_ADDRESS, type SimulatedPostgres } from "./simulated-postgres.ts";
import { transactionCommandOf } from "./sql-text.ts";
import { errorOf, NO_ENCRYPTION, rowOf, type SqlError, tagsOf } from "./wire.ts";

const TIMEOUT = { code: "57014", message: "canceling statement due to statement timeout" };
/** What a report shows for a request that commits without a statement, as the one that closes a cursor does. */
const IMPLICIT_COMMIT = { sql: "COMMIT (implicit)", parameters: [] };
/** The rows that a write returns tell a report which records it was about. */
const RETURNED_ROWS_MAX = 100;

export interface PostgresStreamInit {
  readonly postgres: SimulatedPostgres;
  readonly caller: Caller;
  /** Draws the time that a request or a response takes. */
  readonly latencyMs: () => number;
  /** The open database connections of the process. */
  readonly siblings: Set<PostgresStream>;
}

/** A process's connection to the database. It passes whole requests on, records them, and lets faults act on them. */
export class PostgresStream implements ByteStream {
  readonly remoteHost: string = POSTGRES_ADDRESS.host;
  readonly remotePort: number = POSTGRES_ADDRESS.port;
  readonly #init: PostgresStreamInit;
  readonly #id: number;
  readonly #reader = new RequestReader();
  /** The server of the database that the startup message names. */
  #server: PostgresServer;
  /** Null until the startup message arrives. */
  #connection: Connection | null = null;
  /** The writes, and the commits of transactions that have written. */
  readonly #effects = new WeakSet<Commands["messages"]>();
  /** Null once the connection is closed for the client. */
  #handlers: StreamHandlers | null = null;
  #hasUncommitted = false;
  /** Time waited since the last recorded statement. A driver may prepare a statement in a request of its own. */
  #waitedMs = 0;
  /** When the last request and the last response arrive. Neither overtakes another. */
  #requestMs = 0;
  #responseMs = 0;

  constructor(init: PostgresStreamInit) {
    this.#init = init;
    this.#id = init.postgres.nextConnectionId();
    this.#server = init.postgres.serverOf(undefined);
    init.siblings.add(this);
  }

  attach(handlers: StreamHandlers): void {
    this.#handlers = handlers;
    this.#deliver(() => handlers.connected());
  }

  write(buffers: readonly Uint8Array[], written: () => void): void {
    const { process } = this.#init.caller;
    let requests: Request[] = [];
    try {
      requests = this.#reader.push(Buffer.concat(buffers));
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      process.escape("sent data that is not a PostgreSQL request to the database", ADVICE.onlyPostgres);
    }
    for (const request of requests) this.#request(request);
    process.whenRunning(() => process.environment.loop.queue.after(0, () => this.#handlers && written()));
  }

  end(): void {
    this.#init.caller.process.whenRunning(() => this.#send({ kind: "end" }));
  }

  destroy(): void {
    const handlers = this.#handlers;
    if (!this.#init.siblings.delete(this)) return;
    this.#send({ kind: "end" });
    this.#handlers = null;
    this.#init.caller.process.environment.loop.queue.after(0, () => handlers?.closed());
  }

  pause(): void {}

  resume(): void {}

  #request(request: Request): void {
    const { caller } = this.#init;
    if (request.kind === "startup") {
      // As in PostgreSQL, the user's name is the default.
      this.#server = this.#init.postgres.serverOf(request.parameters.get("database") || request.parameters.get("user"));
    }
    const statement = request.kind === "commands" && request.executes ? request.statement : null;
    const kind = statement === null ? null : this.#server.kindOf(statement);
    const isEffect = kind === "write" || (kind === "commit" && this.#hasUncommitted);
    // A write before BEGIN was outside a transaction, so it has committed.
    if (kind !== null && kind !== "read" && kind !== "savepoint") this.#hasUncommitted = kind === "write";
    if (isEffect) {
      this.#effects.add((request as Commands).messages);
      caller.onEffect({ kind: "query", statement: statement! });
    }
    caller.process.whenRunning(() => {
      if (this.#handlers === null) return;
      if (kind === null) return this.#send(request);
      const kinds = ["databaseDelays", "databaseDisconnects", "databaseErrors"] as const;
      // An error replaces the whole text, including a transaction command that PostgreSQL would have completed.
      const sparesErrors = transactionCommandOf(statement!.sql) !== undefined;
      const fault = caller.fault(sparesErrors ? kinds.slice(0, 2) : kinds, isEffect);
      if (fault?.kind === "databaseDisconnects") {
        const none = { result: null, error: null, returned: [], digest: "", waitedMs: 0, isInTransaction: false };
        caller.record({
          kind: "query",
          connection: this.#id,
          ...statement!,
          isWrite: isEffect,
          ...none,
          response: "none",
        });
        for (const stream of [...this.#init.siblings]) stream.#reset();
      } else if (fault?.kind === "databaseErrors") {
        this.#send({ ...request, error: isEffect && fault.atMs % 2 === 0 ? DEADLOCK : TIMEOUT });
      } else this.#send(request, fault?.durationMs);
    });
  }

  #send(request: Request & { readonly error?: SqlError }, delayMs = 0): void {
    const { postgres, latencyMs } = this.#init;
    const { process } = postgres;
    this.#requestMs = Math.max(this.#requestMs, process.nowMs + delayMs + latencyMs());
    const submit = (): void => process.post(() => this.#submit(request));
    process.environment.loop.queue.at(this.#requestMs, submit);
  }

  #submit(request: Request): void {
    // A client asks for encryption before it names its database.
    if (request.kind === "encryption") return this.#respond(NO_ENCRYPTION);
    const { caller } = this.#init;
    this.#connection ??= this.#server.connect({
      name: caller.name,
      send: (bytes, execution) => this.#respond(bytes, execution),
      end: (rolledBack) => {
        if (rolledBack) caller.record({ kind: "rollback", connection: this.#id });
        this.#deliver((handlers) => {
          handlers.ended();
          this.destroy();
        });
      },
    });
    this.#server.submit(this.#connection, request);
  }

  #respond(bytes: Buffer, execution?: Execution): void {
    const event = execution && this.#eventOf(execution);
    const { caller } = this.#init;
    const isConnected = this.#handlers !== null;
    const isLost =
      isConnected && execution?.hasCommitted && caller.fault(["databaseLostResponses"], true) !== undefined;
    if (event) caller.record({ ...event, response: isLost || !isConnected ? "lost" : "received" });
    if (isLost) this.#reset();
    else if (bytes.length > 0) this.#deliver((handlers) => handlers.data(bytes));
  }

  #eventOf(execution: Execution): Omit<QueryEvent, "response"> | undefined {
    const { commands, response, isInTransaction, hasCommitted } = execution;
    const waitedMs = this.#waitedMs + execution.waitedMs;
    this.#waitedMs = waitedMs;
    const error = errorOf(response) ?? null;
    const isImplicitCommit = hasCommitted && !commands.executes;
    const statement = isImplicitCommit ? IMPLICIT_COMMIT : commands.statement;
    if (statement === null || !(commands.executes || isImplicitCommit || error !== null)) return undefined;
    this.#waitedMs = 0;
    const isWrite = isImplicitCommit || this.#effects.has(commands.messages);
    const rows = response.filter(({ type }) => type === "D");
    return {
      kind: "query",
      connection: this.#id,
      ...statement,
      isWrite,
      result: isImplicitCommit ? "COMMIT" : (tagsOf(response).at(-1) ?? null),
      error,
      returned: isWrite ? rows.slice(0, RETURNED_ROWS_MAX).map((row) => rowOf(row).join(" ")) : [],
      digest: rows.reduce((hash, row) => hash.update(row.bytes), createHash("sha1")).digest("base64"),
      waitedMs,
      isInTransaction,
    };
  }

  #deliver(event: (handlers: StreamHandlers) => void): void {
    const { postgres, latencyMs } = this.#init;
    this.#responseMs = Math.max(this.#responseMs, postgres.process.nowMs + latencyMs());
    postgres.process.environment.loop.queue.at(this.#responseMs, () => this.#handlers && event(this.#handlers));
  }

  #reset(): void {
    this.#handlers?.failed(systemError("ECONNRESET", "read"));
    this.destroy();
  }
}
