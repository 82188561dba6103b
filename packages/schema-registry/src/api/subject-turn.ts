import { RegistryError } from "../errors.ts";
import { Pending } from "../state/schema-parser.ts";

/** By subject, the end of the last turn that was requested. Shared by the requests of one registry. */
export type TurnEnds = Map<string, Promise<void>>;

/**
 * One request's turn to add a version to its subject. A new version invalidates the compatibility checks in progress,
 * so without turns, n concurrent registrations need n² checks. Correctness does not depend on them.
 */
export class SubjectTurn {
  readonly #ends: TurnEnds;
  readonly #response: { readonly destroyed: boolean };
  #release: (() => void) | undefined;

  constructor(ends: TurnEnds, response: { readonly destroyed: boolean }) {
    this.#response = response;
    this.#ends = ends;
  }

  /** Like the methods of the parser, throws `Pending` if the request has to wait. */
  acquire(subject: string): void {
    if (this.#release) return;
    const previous = this.#ends.get(subject);
    const end = new Promise<void>((resolve) => {
      this.#release = () => {
        if (this.#ends.get(subject) === end) this.#ends.delete(subject);
        resolve();
      };
    });
    this.#ends.set(subject, end);
    if (previous === undefined) return;
    throw new Pending(async () => {
      await previous;
      // A client that times out and retries would otherwise lengthen the queue.
      if (this.#response.destroyed) throw new RegistryError("badRequest", "The request was aborted");
    });
  }

  release(): void {
    this.#release?.();
  }
}
