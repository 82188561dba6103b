/** A metric referenced by an expression. */
export interface NamedMetric {
  readonly name: string;
  /** The labels in its selector. */
  readonly labels: readonly string[];
}

/** Binary operators and grouping clauses. */
const WORDS = /\b(?:and|or|unless|bool|offset)\b|\b(?:by|without|on|ignoring|group_left|group_right) *\([^)]*\)/g;
const METRIC = /([a-zA-Z_:][\w:]*) *(?:\{([^}]*)\})?/g;

/** Extracts the metrics from a PromQL expression. Supports only the syntax that the dashboards and alerts use. */
export function metricsIn(expression: string): readonly NamedMetric[] {
  const bare = expression
    .replace(WORDS, " ")
    // Durations, numbers and the names of functions.
    .replace(/\[[^\]]*\]/g, " ")
    .replace(/[a-z_]+ *\(/g, "(")
    .replace(/\b(?:\d[\w.]*|Inf\b)/g, " ");
  return Array.from(bare.matchAll(METRIC), ([, name = "", selectors = ""]) => {
    return { name, labels: Array.from(selectors.matchAll(/(\w+) *(?:=~|!~|!=|=) *"/g), ([, label = ""]) => label) };
  });
}
