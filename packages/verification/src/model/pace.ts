import type { Bounds, ComponentKind } from "./bounds.ts";

/** The names of the components that can be slow, by kind. */
export type Components = Readonly<Record<ComponentKind, readonly string[]>>;

/** Tracks which components are currently slow. A slow component advances only when one of its steps is chosen. */
export class Pace {
  readonly #bounds: Bounds["slow"];
  readonly #components: readonly string[];
  readonly #slow = new Set<string>();
  /** Nothing is slow before the first choice or after all faults have ended. */
  #quick = true;

  constructor(bounds: Bounds["slow"], components: Components) {
    this.#bounds = bounds;
    this.#components = bounds === "everything" ? [] : bounds.of.flatMap((kind) => components[kind]);
  }

  begin(): void {
    this.#quick = false;
    if (this.#bounds === "everything") return;
    for (const component of this.#bounds.first ?? []) this.#slow.add(component);
  }

  end(): void {
    this.#quick = true;
    this.#slow.clear();
  }

  isSlow(component: string): boolean {
    return !this.#quick && (this.#bounds === "everything" || this.#slow.has(component));
  }

  /** Yields the choices that make a component slow or fast again. */
  *choices(): Iterable<{ readonly name: string; readonly happen: () => void }> {
    if (this.#bounds === "everything") return;
    for (const component of this.#slow)
      yield { name: `${component} is fast again`, happen: () => this.#slow.delete(component) };
    if (this.#slow.size >= this.#bounds.count) return;
    for (const component of this.#components) {
      if (!this.#slow.has(component))
        yield { name: `${component} becomes slow`, happen: () => this.#slow.add(component) };
    }
  }
}
