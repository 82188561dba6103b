/**
 * The databases of a simulation. Each has its own engine, because an engine has one session, which cannot change its
 * database. Schemas would not do: Prisma and pg_dump qualify every name with `public`.
 */
import type { PostgresOptions } from "../types.ts";
import { Database } from "./database.ts";
import { DEFAULT_DATABASE, type Engine } from "./engine.ts";

export class Databases {
  readonly #all: Database[] = [];

  /** @throws Error if PGlite is missing, or if a setup fails. */
  static async open({ setup, databases }: PostgresOptions, signal: AbortSignal | undefined): Promise<Databases> {
    const opened = new Databases();
    try {
      for (const [name, options] of [[DEFAULT_DATABASE, { setup }] as const, ...Object.entries(databases ?? {})]) {
        opened.#all.push(await Database.open(name, options.setup, signal));
      }
      return opened;
    } catch (error) {
      opened.close();
      throw error;
    }
  }

  get engines(): Engine[] {
    return this.#all.map(({ engine }) => engine);
  }

  /** Returns to the state after the setups. */
  async reset(seed: number): Promise<void> {
    for (const database of this.#all) await database.reset(seed);
  }

  close(): void {
    for (const database of this.#all) database.close();
  }
}
