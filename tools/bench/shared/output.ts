/** Formatting of benchmark results. */
import { cpus } from "node:os";

/** For the heading of a table. */
export const ENVIRONMENT_TEXT = `Node ${process.version}, ${cpus().length} × ${cpus()[0]?.model ?? "unknown"}`;

/** Rounds to one decimal below 20, and to an integer above. */
export function formatNumber(value: number): string {
  return Math.abs(value) < 20 ? value.toFixed(1) : formatInteger(value);
}

export function formatInteger(value: number): string {
  return Math.round(value).toLocaleString("en");
}

/** Formats a table row with a left-aligned label and right-aligned cells of equal width. */
export function formatRow([label = "", ...cells]: readonly string[], labelWidth: number, cellWidth: number): string {
  return label.padEnd(labelWidth) + cells.map((cell) => cell.padStart(cellWidth)).join("");
}

export function formatMegabytes(bytes: number): string {
  return `${formatNumber(bytes / 1e6)} MB`;
}
