/**
 * Gives one request synchronous access to parsed schemas, although another thread may parse them.
 *
 * A handler must decide on one consistent state, so it cannot wait in the middle. If it asks for a result that is not
 * known yet, the method throws `Pending`. {@link SchemaParser.settle} then waits for the result, and runs the handler
 * again on the state as it is by then. So a handler must rethrow errors that it does not know, and must not use the
 * parser after it has changed anything. A slow check does not lock the store.
 */
import { RegistryError, responseTooLarge } from "../errors.ts";
import { InvalidSchemaError, type SchemaRules } from "../formats/format.ts";
import type { Question, SchemaTask, TaskResult, TaskSchema, TextKind } from "../formats/tasks.ts";
import { fingerprintOf, type Schema, type Version } from "./model.ts";
import { resolveReferences } from "./references.ts";
import type { RegistryState } from "./registry-state.ts";

/** After this time, a request starts no further task. */
const REQUEST_TIMEOUT_MS = 60_000;

/** The total length of the texts that one request may have produced. */
const RESULT_CHARACTERS_MAX = 64 * 1024 * 1024;

export type RunTask = (task: SchemaTask) => Promise<TaskResult>;

/** Spares a lookup from parsing every version of its subject again. Null for an invalid schema. */
const digests = new WeakMap<Version, { key: string } & { [Kind in TextKind]?: string | null }>();

/** Interrupts a handler, which {@link SchemaParser.settle} runs again after the wait. */
export class Pending {
  readonly wait: () => Promise<void>;

  constructor(wait: () => Promise<void>) {
    this.wait = wait;
  }
}

type Ask = (schema: TaskSchema, question: Question, writer?: TaskSchema) => unknown;

/** A valid schema. The methods are those of `ParsedSchema`. */
export class CheckedSchema {
  readonly #schema: TaskSchema;
  readonly #ask: Ask;

  constructor(schema: TaskSchema, ask: Ask) {
    this.#schema = schema;
    this.#ask = ask;
    ask(schema, { kind: "check" });
  }

  get text(): string {
    return this.#ask(this.#schema, { kind: "text" }) as string;
  }

  normalize(): string {
    return this.#ask(this.#schema, { kind: "normalized" }) as string;
  }

  normalizeLossily(): string {
    return this.#ask(this.#schema, { kind: "lossy" }) as string;
  }

  format(name: string): string {
    return this.#ask(this.#schema, { kind: "format", name }) as string;
  }

  /** Returns a hash of one of its texts, to compare with {@link SchemaParser.digestOf}. */
  digest(of: TextKind): string {
    return this.#ask(this.#schema, { kind: "digest", of }) as string;
  }

  incompatibilities(writer: CheckedSchema, policy?: "STRICT" | "LENIENT"): readonly string[] {
    return this.#ask(this.#schema, { kind: "incompatibilities", policy }, writer.#schema) as readonly string[];
  }
}

export class SchemaParser {
  readonly #store: { readonly state: RegistryState };
  readonly #run: RunTask;
  readonly #results = new Map<string, TaskResult>();
  #resultCharacters = 0;
  readonly #deadline = performance.now() + REQUEST_TIMEOUT_MS;

  constructor(store: { readonly state: RegistryState }, run: RunTask) {
    this.#store = store;
    this.#run = run;
  }

  /** Runs `step` until it has all the results that it asks for. */
  async settle<T>(step: () => T | Promise<T>): Promise<T> {
    while (true) {
      try {
        return await step();
      } catch (error) {
        if (!(error instanceof Pending)) throw error;
        await error.wait();
      }
    }
  }

  /**
   * Maps items with a function that uses the parser. Unlike a plain loop, it does not start over for every item.
   *
   * @param isLast Ends the mapping after a result.
   */
  map<T, R>(items: readonly T[], step: (item: T) => R, isLast: (result: R) => boolean = () => false): R[] {
    const results: R[] = [];
    try {
      items.some((item) => isLast(results[results.push(step(item)) - 1]!));
      return results;
    } catch (error) {
      if (!(error instanceof Pending)) throw error;
      throw new Pending(async () => {
        for (const item of items.slice(results.length)) if (isLast(await this.settle(() => step(item)))) return;
      });
    }
  }

  /** @throws InvalidSchemaError */
  parse(schema: Schema, rules: SchemaRules): CheckedSchema {
    // Metadata and rule sets do not affect parsing, and can be slow to hash.
    const fingerprint = fingerprintOf({ ...schema, metadata: undefined, ruleSet: undefined });
    const resolved = resolveReferences(this.#store.state, schema, fingerprint, rules);
    return new CheckedSchema(resolved, this.#ask);
  }

  /** @throws InvalidSchemaError, which is possible for a schema that another registry wrote. */
  parseStored(stored: Version): CheckedSchema {
    return new CheckedSchema(this.#resolve(stored), this.#ask);
  }

  /** Returns a hash of a text that the version would have if it were registered now, or null if it is invalid. */
  digestOf(stored: Version, of: TextKind): string | null {
    try {
      const schema = this.#resolve(stored);
      if (digests.get(stored)?.key !== schema.key) digests.set(stored, { key: schema.key });
      const known = digests.get(stored)!;
      if (known[of] === undefined) {
        const result = this.#result({ schema, question: { kind: "digest", of } });
        known[of] = "invalid" in result ? null : (valueIn(result) as string);
      }
      return known[of];
    } catch (error) {
      if (error instanceof InvalidSchemaError) return null;
      throw error;
    }
  }

  #resolve(stored: Version): TaskSchema {
    return resolveReferences(this.#store.state, stored, stored.fingerprint, { isStored: true });
  }

  readonly #ask: Ask = (schema, question, writer) => valueIn(this.#result({ schema, question, writer }));

  #result(task: SchemaTask): TaskResult {
    const key = JSON.stringify([task.schema.key, task.question, task.writer?.key]);
    const result = this.#results.get(key);
    if (result) return result;
    throw new Pending(async () => {
      if (performance.now() > this.#deadline) {
        throw new RegistryError("timedOut", `The request was not done after ${REQUEST_TIMEOUT_MS / 1000} s; retry it`);
      }
      const result = await this.#run(task);
      if ("value" in result && typeof result.value === "string") this.#resultCharacters += result.value.length;
      if (this.#resultCharacters > RESULT_CHARACTERS_MAX) throw responseTooLarge();
      this.#results.set(key, result);
    });
  }
}

/** An aborted task is not an invalid schema, which some requests would skip. */
function valueIn(result: TaskResult): unknown {
  if ("invalid" in result) throw new InvalidSchemaError(result.invalid);
  if ("aborted" in result) throw new RegistryError("timedOut", `Cannot process the schema: ${result.aborted}`);
  return result.value;
}
