/** Recognizes the texts that Confluent Schema Registry stores if they differ from those that Chronik would store. */
import { shortestFloat } from "../float.ts";
import { normalizeNumber } from "./literals.ts";

/**
 * Whether two texts have the same lines, except for the order of a field's options and the quotes around a default.
 * Confluent's stored text differs in these ways from the result of parsing and printing it again.
 */
export function hasSameLayout(text: string, printed: string): boolean {
  const statementsOf = (all: string): string[] =>
    all.split(";\n").map((statement) => statement.replace(/,$|"/gm, "").split("\n").sort().join("\n"));
  return statementsOf(text).join(";") === statementsOf(printed).join(";");
}

/** Rounds a number as Confluent's normalization does. Returns any other literal unchanged. */
export function roundNumber(literal: string): string {
  const exact = Number(literal);
  if (!/^-?[\d.]/.test(literal) || /^-?(0[xX].*|\d+)$/.test(literal) || !Number.isFinite(exact)) return literal;
  // A number that a float prints with the same digits is read as one.
  const value = shortestFloat(Math.fround(exact)) === exact ? Math.fround(exact) : exact;
  if (Number.isInteger(value)) return normalizeNumber(`${value}`);
  // Only odd sixteenths are exactly between two thousandths. They are rounded to the even one.
  const isTie = Math.abs(value * 16) % 2 === 1;
  return normalizeNumber((isTie ? Math.round(value * 500) / 500 : value).toFixed(3));
}
