import { escapeLine } from "@chronik/common";
import type { JsonFlag, Output } from "./output.ts";

type Cell = string | number;

/** Maps each column title to a function that returns an item's cell in that column. */
export type Columns<Item> = Readonly<Record<string, (item: Item) => Cell>>;

/** Prints items as a table, or as one object each with `--json`. */
export function printTable<Item extends object>(
  output: Output,
  { json }: JsonFlag,
  items: readonly Item[],
  columns: Columns<Item>,
): void {
  if (json) for (const item of items) output.json(item);
  else for (const line of table(items, columns)) output.line(line);
}

/** Formats items as aligned columns below their titles. */
export function table<Item>(items: readonly Item[], columns: Columns<Item>): string[] {
  const titles = Object.keys(columns);
  const cells = Object.values(columns);
  const all = [titles, ...items.map((item) => cells.map((cell) => escapeLine(String(cell(item)))))];
  const widths = titles.map((_, column) => Math.max(...all.map((row) => row[column]!.length)));
  return all.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]!))
      .join("  ")
      .trimEnd(),
  );
}

/** Formats a Kafka timestamp in UTC, to the second. Clients choose record timestamps, so it may not be a valid date. */
export function formatTime(timestamp: number | null): string {
  if (timestamp === null || timestamp < 0) return "-";
  return new Date(timestamp).toJSON()?.replace(/\.\d+Z$/, "Z") ?? String(timestamp);
}
