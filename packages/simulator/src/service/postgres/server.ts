/**
 * Serves many connections with an engine that has one session.
 *
 * Invariant: a connection holds the session from its first message until PostgreSQL reports that no transaction is
 * open. The others wait, and get their turns in order. The exception is a query for types, which postgres.js makes on a
 * second connection while a transaction waits for the result.
 */
import { AdvisoryLocks, MUST_WAIT } from "./advisory-locks.ts";
import { Connection, type Execution, type Peer, type Task } from "./connection.ts";
import type { Engine } from "./engine.ts";
import { exchange } from "./exchange.ts";
import type { Commands, Statement } from "./requests.ts";
import { Session, SessionState } from "./session.ts";
import { kindOf, readsTypes, type SqlKind } from "./sql-text.ts";
import type { Wait } from "./wait.ts";
import {
  channelOf,
  errorMessage,
  errorOf,
  type Message,
  message,
  NO_ENCRYPTION,
  type SqlError,
  tagsOf,
} from "./wire.ts";

type Delay = (delayMs: number, callback: () => void) => void;

export const DEADLOCK: SqlError = { code: "40P01", message: "deadlock detected" };
const NOT_REPEATABLE = {
  code: "55P03",
  message:
    "the simulation cannot wait for another connection's session-level advisory lock in a transaction or a cursor, " +
    "or in a query that has committed or has released a lock",
};

export class PostgresServer {
  /** Number of requests that have run in the session. */
  executionCount = 0;
  readonly #engine: Engine;
  readonly #password: string | null;
  readonly #session: Session;
  readonly #locks = new AdvisoryLocks<Connection | null>();
  readonly #connections = new Set<Connection>();
  #holder: Connection | null = null;
  #heldSinceMs = 0;
  /** Whether the holder has begun a transaction explicitly. */
  #isInBlock = false;
  /** Whether the holder's statement is in `pg_sleep`. */
  #isSleeping = false;
  readonly #after: Delay;

  /**
   * @param password Null to accept every client without asking for one, as PostgreSQL's `trust` method does.
   * @param after Calls back after simulated time. By default, statements take none.
   */
  constructor(engine: Engine, password: string | null, after: Delay = (_, callback) => callback()) {
    this.#after = after;
    this.#engine = engine;
    this.#password = password;
    this.#session = new Session(engine);
    engine.onLock = (operation) => this.#locks.execute(this.#holder, operation);
  }

  connect(peer: Peer): Connection {
    const connection = new Connection(peer, new SessionState(this.#session.stored));
    this.#connections.add(connection);
    return connection;
  }

  /** Runs a request now or later. Requests before an `end` still run, as they do if a real client dies. */
  submit(connection: Connection, task: Task): void {
    if (connection.phase === "closed") return;
    connection.tasks.push({ task, atMs: this.#engine.clock() });
    this.#runAll();
  }

  kindOf({ sql }: Statement): SqlKind {
    return kindOf(sql, this.#session.writers);
  }

  get isHeld(): boolean {
    return this.#holder !== null;
  }

  /** Removes the settings of the last connection from the engine. */
  resetSettings(): void {
    this.#session.enter(new SessionState());
  }

  /** The wait for the session, if any. It names the holder's own client if that waits too, as the likely cause. */
  get wait(): Wait | undefined {
    const holder = this.#holder;
    const waiters = [...this.#connections]
      .filter((each) => each !== holder && each.tasks.length > 0 && !this.#awaitsLock(each))
      .sort((one, other) => one.tasks[0]!.atMs - other.tasks[0]!.atMs);
    if (holder === null || waiters.length === 0) return undefined;
    return this.#waitOf(waiters, holder, this.#isSleeping ? "statement" : this.#isInBlock ? "transaction" : "cursor");
  }

  /** A wait for an advisory lock, if any. In a run it may last forever, as it does for a standby instance. */
  get lockWait(): Wait | undefined {
    const waiter = [...this.#connections].find((each) => this.#awaitsLock(each));
    return waiter && this.#waitOf([waiter], this.#locks.holderOf(waiter.awaitedLock)!, "lock");
  }

  /** @param waiters In the order in which they began to wait. */
  #waitOf(waiters: readonly Connection[], holder: Connection, cause: Wait["cause"]): Wait {
    const { name } = (waiters.find(({ peer }) => peer.name === holder.peer.name) ?? waiters[0]!).peer;
    const statements = waiters
      .filter(({ peer }) => peer.name === name)
      .map(({ tasks }) => tasks[0]!.task)
      .flatMap((task) => (task.kind === "commands" ? (task.statement ?? []) : []));
    return {
      sinceMs: Math.max(waiters[0]!.tasks[0]!.atMs, this.#heldSinceMs),
      cause,
      waiter: { name, statements },
      holder: { name: holder.peer.name, statement: holder.lastStatement },
    };
  }

  #runAll(): void {
    for (let next = this.#next(); next !== undefined; next = this.#next()) this.#run(next);
  }

  #awaitsLock({ awaitedLock }: Connection): boolean {
    return this.#locks.holderOf(awaitedLock) !== undefined;
  }

  #next(): Connection | undefined {
    let first: Connection | undefined;
    for (const each of this.#connections) {
      const [next] = each.tasks;
      if (next === undefined || this.#awaitsLock(each) || (this.#isSleeping && each === this.#holder)) continue;
      const needsSession = next.task.kind === "commands" || next.task.kind === "reserve";
      if (needsSession && this.#holder !== null && this.#holder !== each && !this.#admitsGuest(next.task)) continue;
      if (first === undefined || next.atMs < first.tasks[0]!.atMs) first = each;
    }
    return first;
  }

  #admitsGuest(task: Task): boolean {
    if (this.#isSleeping || task.kind !== "commands") return false;
    // A guest's portal does not outlive its request.
    const isCursor = task.messages.at(-1)!.type === "H" && task.messages.some(({ type }) => type === "B");
    return (
      !isCursor && task.statement !== null && readsTypes(task.statement.sql) && this.kindOf(task.statement) === "read"
    );
  }

  #run(connection: Connection): void {
    const { task, atMs } = connection.tasks.shift()!;
    const { peer, state } = connection;
    if (task.kind === "encryption") peer.send(NO_ENCRYPTION);
    else if (task.kind === "startup") {
      state.start(task.parameters);
      if (this.#password === null) this.#accept(connection);
      else peer.send(message("R", Buffer.of(0, 0, 0, 3)).bytes);
    } else if (task.kind === "password" && task.password === this.#password) {
      this.#accept(connection);
    } else if (task.kind === "reserve") {
      this.#hold(connection);
      task.granted();
    } else if (task.kind === "end") this.#close(connection);
    else if (task.kind !== "commands" || connection.phase !== "authenticated") {
      this.#close(connection, { code: "28P01", message: "password authentication failed; use the whole postgresUrl" });
    } else if (this.#holder !== null && this.#holder !== connection) {
      const response = this.#session.executeAsGuest(state, task, task.error);
      this.#respond(connection, { commands: task, response, hasCommitted: false, waitedMs: 0 });
    } else {
      const isFirst = this.#holder === null;
      const error = this.#hold(connection);
      if (error === undefined) this.#execute(connection, task, { atMs, isFirst });
      else this.#close(connection, error);
    }
  }

  #accept(connection: Connection): void {
    connection.phase = "authenticated";
    connection.peer.send(Buffer.concat(this.#engine.greeting.map(({ bytes }) => bytes)));
  }

  #hold(connection: Connection): SqlError | undefined {
    if (this.#holder === connection) return undefined;
    this.#holder = connection;
    this.#heldSinceMs = this.#engine.clock();
    this.#isInBlock = false;
    return this.#session.enter(connection.state);
  }

  /** @param isFirst Whether the connection did not hold the session before. */
  #execute(
    connection: Connection,
    commands: Extract<Task, Commands>,
    { atMs, isFirst }: { atMs: number; isFirst: boolean },
  ): void {
    const engine = this.#engine;
    this.executionCount++;
    const waitedMs = connection.awaitedLock === null ? engine.clock() - Math.max(atMs, connection.respondedMs) : 0;
    // The repeated statement takes again the locks that it has held while it waited.
    if (connection.awaitedLock !== null) this.#locks.clear(connection, connection.earlierLocks);
    connection.awaitedLock = null;
    connection.earlierLocks = this.#locks.countsOf(connection);
    connection.lastStatement = commands.statement ?? connection.lastStatement;
    const { response, status } = exchange(this.#session, connection, commands, { isFirst, isInBlock: this.#isInBlock });
    const sleptMs = engine.takeSleptMs();
    const mustWait = errorOf(response)?.message === MUST_WAIT;
    const hasCommitted = engine.takeHasCommitted();
    const isUndone = isFirst && status === "I" && !hasCommitted && !tagsOf(response).includes("COMMIT");
    const canRepeat = isUndone && !this.#locks.hasReleased(connection, connection.earlierLocks);
    const cannotWait = mustWait && (!canRepeat ? NOT_REPEATABLE : this.#closesCycle(connection) && DEADLOCK);
    const finish = (): void => {
      this.#isSleeping = false;
      if (status === "I") {
        this.#session.leave(connection.state);
        this.#holder = null;
      } else if (status !== undefined) this.#isInBlock = true;
      if (mustWait && !cannotWait) this.#awaitLock(connection, commands);
      else {
        const sent = response.map((each) => (cannotWait && each.type === "E" ? errorMessage(cannotWait) : each));
        this.#respond(connection, { commands, response: sent, hasCommitted, waitedMs });
      }
    };
    if (sleptMs === 0 || mustWait) return finish();
    this.#isSleeping = true;
    this.#after(sleptMs, () => {
      finish();
      this.#runAll();
    });
  }

  /** Whether the holder of the lock that was just denied waits, directly or not, for a lock of this connection. */
  #closesCycle(connection: Connection): boolean {
    let holder = this.#locks.holderOf(this.#locks.deniedKey);
    while (holder && holder !== connection) holder = this.#locks.holderOf(holder.awaitedLock);
    return holder === connection;
  }

  #respond(connection: Connection, execution: Omit<Execution, "isInTransaction">): void {
    const { response } = execution;
    connection.respondedMs = this.#engine.clock();
    if (tagsOf(response).includes("DISCARD ALL")) this.#locks.clear(connection);
    const own = response.filter((each) => each.type !== "A" || connection.state.channels.has(channelOf(each)));
    const bytes = Buffer.concat(own.map((each) => each.bytes));
    connection.peer.send(bytes, { ...execution, isInTransaction: this.#holder === connection });
    this.#notifyOthers(connection, response);
  }

  #notifyOthers(sender: Connection, response: readonly Message[]): void {
    for (const notification of response.filter(({ type }) => type === "A")) {
      for (const each of this.#connections) {
        if (each !== sender && each.state.channels.has(channelOf(notification))) each.peer.send(notification.bytes);
      }
    }
  }

  /** The statement has been rolled back, so it can be repeated. As in PostgreSQL, it waits even if its client dies. */
  #awaitLock(connection: Connection, task: Commands): void {
    connection.awaitedLock = this.#locks.deniedKey;
    connection.tasks.unshift({ task, atMs: this.#engine.clock() });
  }

  #close(connection: Connection, error?: SqlError): void {
    const isHolder = this.#holder === connection;
    connection.phase = "closed";
    this.#connections.delete(connection);
    this.#locks.clear(connection);
    this.#session.forget(connection.state);
    if (isHolder) {
      this.#notifyOthers(connection, this.#session.rollBack());
      this.#session.leave(connection.state);
      this.#holder = null;
    }
    if (error !== undefined) connection.peer.send(errorMessage(error, "FATAL").bytes);
    connection.peer.end(isHolder && this.#isInBlock);
  }
}
