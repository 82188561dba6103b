/** The work that needs a parsed schema. Tasks and results are plain data, so another thread can run them. */
import { createHash } from "node:crypto";
import { InvalidSchemaError, type ParsedSchema, type SchemaSource, type SchemaType } from "./format.ts";
import { LIMITS } from "./limits.ts";
import { parseSchema } from "./parse-schema.ts";

const CACHE_ENTRIES = 1000;
/** The total length of the texts from which the cached schemas were parsed. */
const CACHE_CHARACTERS = LIMITS.schemaBytes;

export interface TaskSchema {
  /** Equal for two schemas only if their types and sources are. */
  readonly key: string;
  readonly type: SchemaType;
  readonly source: SchemaSource;
  /** The length of its text and of all referenced texts. */
  readonly characters: number;
}

/** A method of {@link ParsedSchema} with its arguments. `digest` hashes what one of the others returns. */
export type Question =
  | { readonly kind: "check" }
  | { readonly kind: TextKind }
  | { readonly kind: "lossy" }
  | { readonly kind: "digest"; readonly of: TextKind }
  | { readonly kind: "format"; readonly name: string }
  | { readonly kind: "incompatibilities"; readonly policy: "STRICT" | "LENIENT" | undefined };

export type TextKind = "text" | "normalized" | "identity";

/**
 * A request to parse, print or compare schemas. It is plain data; pass it to {@link SchemaTaskRunner.run} unchanged.
 */
export interface SchemaTask {
  readonly schema: TaskSchema;
  readonly question: Question;
  /** Only for `incompatibilities`. */
  readonly writer?: TaskSchema | undefined;
}

/**
 * The outcome of a {@link SchemaTask}, which has one of these members:
 *
 * - `value`: the result of a task that succeeded.
 * - `invalid`: the message of an {@link InvalidSchemaError}.
 * - `aborted`: why the task was stopped without a verdict, such as a limit on its time or memory.
 */
export type TaskResult =
  { readonly value: string | readonly string[] | null } | { readonly invalid: string } | { readonly aborted: string };

/** Runs tasks on the calling thread, and caches the schemas that it parses. */
export class SchemaTaskRunner {
  /** By key, least recently used first. */
  readonly #cache = new Map<string, { readonly parsed: ParsedSchema; readonly characters: number }>();
  #characters = 0;

  /** Runs a task. An invalid schema is a result, not an exception. */
  run(task: SchemaTask): TaskResult {
    try {
      return { value: this.#evaluate(task) };
    } catch (error) {
      if (error instanceof InvalidSchemaError) return { invalid: error.message };
      throw error;
    }
  }

  #evaluate({ schema, question, writer }: SchemaTask): string | string[] | null {
    const parsed = this.#parse(schema);
    switch (question.kind) {
      case "check":
        return null;
      case "digest":
        return createHash("sha256").update(textOf(parsed, question.of)).digest("base64");
      case "lossy":
        return parsed.normalizeLossily?.() ?? parsed.normalize();
      case "format":
        return parsed.format(question.name);
      case "incompatibilities":
        return parsed.incompatibilities(this.#parse(writer!), question.policy);
      default:
        return textOf(parsed, question.kind);
    }
  }

  #parse({ key, type, source, characters }: TaskSchema): ParsedSchema {
    const cached = this.#cache.get(key);
    if (this.#cache.delete(key)) this.#characters -= characters;
    // Evicting first leaves the memory to the parser.
    for (const [oldest, entry] of this.#cache) {
      if (this.#cache.size < CACHE_ENTRIES && this.#characters + characters <= CACHE_CHARACTERS) break;
      this.#cache.delete(oldest);
      this.#characters -= entry.characters;
    }
    const parsed = cached?.parsed ?? parseSchema(type, source);
    this.#cache.set(key, { parsed, characters });
    this.#characters += characters;
    return parsed;
  }
}

function textOf(parsed: ParsedSchema, kind: TextKind): string {
  if (kind === "text") return parsed.text;
  return kind === "normalized" ? parsed.normalize() : parsed.identity();
}
