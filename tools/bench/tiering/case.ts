/** What a case of the tiering benchmark receives, and how it reports its results. */

export interface CaseOptions {
  /** Size of the case's tiered topic. Undefined selects the case's default. */
  readonly megabytes: number | undefined;
  /** Measured rounds of a comparison. */
  readonly rounds: number;
}

export interface CaseContext {
  readonly options: CaseOptions;
  /** An empty directory for this case. */
  readonly directory: string;
  readonly signal: AbortSignal;
  report(row: Row): void;
}

/** Reports one or more rows. Rejects if it cannot complete a measurement. */
export type Case = (context: CaseContext) => Promise<void>;

export interface Row {
  readonly measure: string;
  readonly value: number;
  /** Appended to the value and to the target, such as "×" or " MB". */
  readonly unit: string;
  /** Null for a measure that is only informative. */
  readonly target: { readonly atMost: number } | { readonly atLeast: number } | null;
  /** The measurements from which the value was computed. */
  readonly figures: string;
}

export function meetsTarget({ value, target }: Row): boolean {
  if (target === null) return true;
  return "atMost" in target ? value <= target.atMost : value >= target.atLeast;
}

export function formatResult(row: Row): string {
  const { measure, value, unit, target, figures } = row;
  const format = (number: number) => number.toLocaleString("en", { maximumFractionDigits: 2 }) + unit;
  if (target === null) return `${measure}: ${format(value)}, no target (${figures})`;
  const bound = "atMost" in target ? `≤ ${format(target.atMost)}` : `≥ ${format(target.atLeast)}`;
  return `${measure}: ${format(value)}, target ${bound}, ${meetsTarget(row) ? "met" : "MISSED"} (${figures})`;
}
