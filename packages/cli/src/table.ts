import { escapeLine } from "@chronik/common";

type Cell = string | number;

/** Formats rows as aligned columns below their titles. */
export function table(titles: readonly string[], rows: readonly (readonly Cell[])[]): string[] {
  const all = [titles, ...rows].map((row) => row.map((cell) => escapeLine(String(cell))));
  const widths = titles.map((_, column) => Math.max(...all.map((row) => row[column]!.length)));
  return all.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]!))
      .join("  ")
      .trimEnd(),
  );
}
