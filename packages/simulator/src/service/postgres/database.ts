/** One database of a simulation: set up once, and restored before each run. */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { abortable } from "@chronik/common";
import { errorText } from "../failure.ts";
import type { DatabaseOptions } from "../types.ts";
import { DEFAULT_DATABASE, Engine } from "./engine.ts";
import { type Request, RequestReader } from "./requests.ts";
import { PostgresServer } from "./server.ts";
import { runScript } from "./setup-script.ts";
import { waitText } from "./wait.ts";

/** Real time between checks for a stalled setup: one in which a connection waits and no statement runs. */
const STALL_CHECK_MS = 10_000;

export class Database {
  readonly engine: Engine;
  readonly #restore: () => void;

  private constructor(engine: Engine) {
    this.engine = engine;
    this.#restore = engine.snapshot();
  }

  /** @throws Error if PGlite is missing, or if the setup fails. */
  static async open(name: string, setup: DatabaseOptions["setup"], signal: AbortSignal | undefined): Promise<Database> {
    const starting = Engine.acquire(name);
    const engine = await abortable(starting, signal).catch((error: unknown) => {
      // The start cannot be canceled. If it fails, the next simulation reports that.
      starting.then(
        (late) => late.release(),
        () => {},
      );
      throw error;
    });
    try {
      if (typeof setup === "function") await runFunction(engine, setup, signal);
      else runScript(engine, setup ?? "");
      return new Database(engine);
    } catch (cause) {
      engine.release();
      signal?.throwIfAborted();
      const path = name === DEFAULT_DATABASE ? "postgres" : `postgres.databases.${name}`;
      throw new Error(`${path}.setup failed: ${errorText(cause).replace(/^error: /i, "")}`, { cause });
    }
  }

  /** Returns to the state after the setup. */
  async reset(seed: number): Promise<void> {
    this.engine.clock = () => 0;
    this.#restore();
    this.engine.seed(seed);
    // Frees PGlite's copy of the previous run's responses.
    await this.engine.rows("SELECT");
  }

  close(): void {
    this.engine.release();
  }
}

/** Migration tools read files and import modules, so they run outside the simulation and need a real port. */
async function runFunction(
  engine: Engine,
  setup: Exclude<DatabaseOptions["setup"], string | undefined>,
  signal: AbortSignal | undefined,
): Promise<void> {
  const password = randomUUID();
  const server = new PostgresServer(engine, password);
  const closers = new Set<() => void>();
  const { promise: failed, reject: fail } = Promise.withResolvers<never>();
  const listener = createServer({ noDelay: true }, (socket) => closers.add(serve(server, socket, fail)));
  await once(listener.listen(0, "127.0.0.1"), "listening");
  const postgresUrl = `postgres://postgres:${password}@127.0.0.1:${(listener.address() as AddressInfo).port}/postgres`;
  let seen: number | undefined;
  const timer = setInterval(() => {
    const { executionCount } = server;
    const wait = server.wait ?? server.lockWait;
    if (wait !== undefined && executionCount === seen) fail(new Error(waitText(wait)));
    seen = wait && executionCount;
  }, STALL_CHECK_MS);
  try {
    await abortable(Promise.race([(async () => setup({ postgresUrl }))(), failed]), signal);
    if (server.isHeld) throw new Error("it left a transaction open; await the migrations");
  } finally {
    clearInterval(timer);
    listener.close();
    for (const close of closers) close();
  }
  server.resetSettings();
}

/** Returns a function that ends the connection. */
function serve(server: PostgresServer, socket: Socket, fail: (error: unknown) => void): () => void {
  const reader = new RequestReader();
  let isOver = false;
  const connection = server.connect({
    name: "the setup",
    send: (bytes) => void socket.write(bytes),
    // A pool that the setup left open would report a closed idle connection as an uncaught error.
    end: () => void (isOver ? socket.unref() : socket.end()),
  });
  const submit = (read: () => Request[]): void => {
    try {
      for (const request of read()) server.submit(connection, request);
    } catch (error) {
      socket.destroy();
      // Any program on this machine can send invalid bytes to the port.
      if (!(error instanceof RangeError)) fail(error);
    }
  };
  const end = (): void => submit(() => [{ kind: "end" }]);
  socket.on("error", end).on("close", end);
  socket.on("data", (bytes: Buffer) =>
    connection.phase === "closed" ? socket.destroy() : submit(() => reader.push(bytes)),
  );
  return () => {
    isOver = true;
    end();
  };
}
