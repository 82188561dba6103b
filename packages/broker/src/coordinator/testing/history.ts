/** @throws if a simulation invariant is violated. */
export function check(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(message);
}

/** What the clients of a simulation have seen. A run is only meaningful if it reaches the intended scenarios. */
export class History<Scenario extends string> {
  readonly reached = new Set<Scenario>();

  mark(scenario: Scenario): void {
    this.reached.add(scenario);
  }
}
