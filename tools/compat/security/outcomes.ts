import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ClientName, Outcome } from "./clients.ts";

const FILE = fileURLToPath(new URL("./kafka-outcomes.json", import.meta.url));

/** Outcomes by case name, then by client name. */
export type Outcomes = Readonly<Record<string, Readonly<Partial<Record<ClientName, string>>>>>;

/** One client's outcomes by case name. */
export type ClientOutcomes = ReadonlyMap<string, Outcome>;

export interface Difference {
  readonly client: ClientName;
  readonly case: string;
  readonly expected: string;
  readonly actual: Outcome;
}

interface Recording {
  /** The server that produced these outcomes. */
  readonly server: string;
  readonly outcomes: Outcomes;
}

/** Reads the recorded outcomes of Apache Kafka. */
export function readRecording(): Recording {
  if (!existsSync(FILE)) return { server: "none", outcomes: {} };
  return JSON.parse(readFileSync(FILE, "utf8")) as Recording;
}

/** Updates the recorded outcomes. Keeps those of clients that were not run, and drops cases that no longer exist. */
export function record(server: string, results: ReadonlyMap<ClientName, ClientOutcomes>): void {
  const { outcomes: before } = readRecording();
  const cases = [...results.values()].flatMap((outcomes) => [...outcomes.keys()]);
  const outcomes = Object.fromEntries(
    [...new Set(cases)].map((name) => {
      const now = [...results].map(([client, of]) => [client, of.get(name)!.outcome]);
      return [name, { ...before[name], ...Object.fromEntries(now) }];
    }),
  );
  writeFileSync(FILE, `${JSON.stringify({ server, outcomes } satisfies Recording, null, 2)}\n`);
}

export function asTable(results: ReadonlyMap<ClientName, ClientOutcomes>): Outcomes {
  const table: Record<string, Partial<Record<ClientName, string>>> = {};
  for (const [client, outcomes] of results) {
    for (const [name, { outcome }] of outcomes) table[name] = { ...table[name], [client]: outcome };
  }
  return table;
}

/** Returns the outcomes that differ from the table. A case that is missing from the table counts as a difference. */
export function compare(client: ClientName, outcomes: ClientOutcomes, table: Outcomes): Difference[] {
  return [...outcomes].flatMap(([name, actual]) => {
    const expected = table[name]?.[client] ?? "nothing: it is not in the table";
    return actual.outcome === expected ? [] : [{ client, case: name, expected, actual }];
  });
}
