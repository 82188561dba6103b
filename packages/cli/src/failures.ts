import { printFailure } from "./note.ts";

/**
 * Collects failures of a command that continues after errors. Prints each failure, except that the last one is thrown.
 */
export class Failures {
  #last: Error | null = null;

  add(failure: Error): void {
    if (this.#last !== null) printFailure(this.#last);
    this.#last = failure;
  }

  /** @throws the last failure */
  end(): void {
    if (this.#last !== null) throw this.#last;
  }
}
