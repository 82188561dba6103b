/** An invariant violation. Ends the run. */
export class Violation extends Error {
  /** Identifies the invariant. The shrinker uses it to decide whether a smaller run fails in the same way. */
  readonly rule: string;
  readonly detail: string;

  constructor(rule: string, detail: string) {
    super(`${rule}: ${detail}`);
    this.name = "Violation";
    this.rule = rule;
    this.detail = detail;
  }
}

/** Throws a {@link Violation} unless `holds` is true. The detail is computed only on failure. */
export function demand(holds: boolean, rule: string, detail: () => string): asserts holds {
  if (!holds) throw new Violation(rule, detail());
}
