import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { type SqlCommand, SqliteMachine, type SqliteMachineOptions, type SqlResult } from "../../src/sqlite/index.ts";

export const CONTEXT = { version: 1 };

export function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "chronik-sqlite-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

/** A machine without a node. */
export class Rig<Command = SqlCommand, Result = SqlResult> {
  readonly path: string;
  machine: SqliteMachine<Command, Result>;
  index = 0;
  readonly #options: SqliteMachineOptions<Command, Result> | undefined;

  constructor(options?: SqliteMachineOptions<Command, Result>, path = join(temporaryDirectory(), "app.db")) {
    this.path = path;
    this.#options = options;
    this.machine = new SqliteMachine(path, options);
    onTestFinished(() => this.machine.close());
  }

  apply(command: Command, requestId?: string): Result {
    const index = ++this.index;
    return this.machine.apply(command, { ...CONTEXT, index, position: `at ${index}`, requestId });
  }

  /** Returns the error of a command. */
  fail(command: unknown, requestId?: string): unknown {
    try {
      this.apply(command as Command, requestId);
    } catch (error) {
      return error;
    }
    throw new Error("the command was applied");
  }

  restart(): void {
    this.machine.close();
    this.machine = new SqliteMachine(this.path, this.#options);
  }

  restore(records: AsyncIterable<unknown>): Promise<void> {
    return this.machine.restore(records, { ...CONTEXT, position: "restored" });
  }

  pages(): AsyncIterable<Uint8Array> {
    return this.machine.snapshot(CONTEXT)();
  }

  digest(): Promise<string[]> {
    return sorted(this.machine.digest(CONTEXT)());
  }
}

export async function sorted(records: AsyncIterable<unknown>): Promise<string[]> {
  return (await Array.fromAsync(records, (record) => JSON.stringify(record))).sort();
}

/** Returns a statement that inserts `count` rows of 1,000 bytes into `t (a)`. */
export function fill(count: number): string {
  const numbers = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT ${count})`;
  return `${numbers} INSERT INTO t (a) SELECT printf('%01000d', i) FROM n`;
}
