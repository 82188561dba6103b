import { UsageError } from "@chronik/common";

/** The contents of a properties file. As in Kafka, the last duplicate wins and values are trimmed. */
export class Properties {
  /** Exposed for the keystore reader. */
  readonly values: ReadonlyMap<string, string>;
  /** One sentence for each property that has no effect. */
  readonly ignored: readonly string[];
  readonly #file: string | null;

  constructor(
    file: string | null,
    settings: readonly { readonly name: string; readonly value: string }[],
    ignored: readonly string[] = [],
  ) {
    this.ignored = ignored;
    this.#file = file;
    this.values = new Map(settings.map(({ name, value }) => [name, value.trim()]));
  }

  /** Returns undefined if the property is missing or empty. */
  get(name: string): string | undefined {
    return this.values.get(name) || undefined;
  }

  /**
   * Returns a timeout, or undefined if the property is missing.
   *
   * @throws UsageError
   */
  timeoutMs(name: string): number | undefined {
    const digits = this.get(name);
    if (digits === undefined) return undefined;
    const ms = Number(digits);
    if (/^\d+$/.test(digits) && ms >= 1 && ms <= 2 ** 31 - 1) return ms;
    throw this.invalid(name, "must be a positive integer");
  }

  /** @param words How to fix the property; printed after its name. Must not include a value that may be secret. */
  invalid(name: string, words: string): UsageError {
    return this.invalidFile(`${name}: ${words}`);
  }

  invalidFile(sentence: string): UsageError {
    return this.error(this.#file === null ? sentence : `${this.#file}: ${sentence}`);
  }

  /** Adds the ignored properties, because a misspelled one is often why another one seems to be missing. */
  error(message: string): UsageError {
    return new UsageError([message, ...this.ignored].join("\n"));
  }
}
