import type { Configuration } from "./configuration.ts";
import { decodeConfiguration, encodeConfiguration } from "./configuration.ts";
import type { Entry } from "./entry.ts";
import { invariant } from "./error.ts";

interface Item {
  readonly index: number;
  readonly configuration: Configuration;
}

/**
 * Tracks the configuration in effect at each index. A server uses the latest one in its log, committed or not (thesis,
 * section 4.1), and reverts if that entry is truncated. A snapshot gets the configuration at its own index, never a
 * later one that might still be undone.
 *
 * Invariant: indexes increase, and there is always a first item, which covers everything up to the start of the log.
 */
export class ConfigurationHistory {
  #items: Item[];

  constructor(initial: Configuration) {
    this.#items = [{ index: 0, configuration: frozen(initial) }];
  }

  get latest(): Configuration {
    return this.#items.at(-1)!.configuration;
  }

  /** Index of the entry that holds {@link latest}, or 0 if it did not come from the log. */
  get latestIndex(): number {
    return this.#items.at(-1)!.index;
  }

  at(index: number): Configuration {
    for (let at = this.#items.length - 1; at >= 0; at--) {
      const item = this.#items[at]!;
      if (item.index <= index) return item.configuration;
    }
    return this.#items[0]!.configuration;
  }

  /** Returns the latest retained configuration that matches. */
  findLast(matches: (configuration: Configuration) => boolean): Configuration | undefined {
    return this.#items.filter(({ configuration }) => matches(configuration)).at(-1)?.configuration;
  }

  /** {@link at}, as a snapshot at `index` carries it. */
  encodedAt(index: number): Uint8Array {
    return encodeConfiguration(this.at(index));
  }

  /**
   * Records the configurations in `entries`, which replace everything from their first index. Returns whether the
   * latest configuration changed.
   */
  append(entries: readonly Entry[]): boolean {
    const first = entries[0];
    if (first === undefined) return false;
    let changed = this.#truncateFrom(first.index);
    for (const entry of entries) {
      if (entry.kind !== "configuration") continue;
      const configuration = decodeConfiguration(entry.data);
      invariant(configuration !== undefined, "a configuration in the log is valid");
      this.#items.push({ index: entry.index, configuration: frozen(configuration) });
      changed = true;
    }
    return changed;
  }

  /** Sets the configuration that applies until the log contains one. */
  begin(initial: Configuration): void {
    invariant(this.#items[0]!.index === 0, "a snapshot's configuration takes precedence over the initial one");
    this.#items[0] = { index: 0, configuration: frozen(initial) };
  }

  /** Replaces the whole history with a snapshot's configuration. */
  reset(index: number, configuration: Configuration): void {
    this.#items = [{ index, configuration: frozen(configuration) }];
  }

  /** Drops the configurations that were superseded at or before `index`. */
  compact(index: number): void {
    while (this.#items.length > 1 && this.#items[1]!.index <= index) this.#items.shift();
  }

  #truncateFrom(index: number): boolean {
    let changed = false;
    while (this.#items.length > 1 && this.#items.at(-1)!.index >= index) {
      this.#items.pop();
      changed = true;
    }
    return changed;
  }
}

/** The application receives these objects. If it could modify one, the node would count other majorities. */
function frozen<Value extends object>(value: Value): Value {
  for (const member of Object.values(value)) if (typeof member === "object") frozen(member);
  return Object.freeze(value);
}
