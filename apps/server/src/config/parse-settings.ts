import { readFileSync } from "node:fs";
import {
  type ConfigDefinition,
  NODE_CONFIGS,
  type NodeConfigName,
  type NodeConfigValues,
  prefixedConfig,
} from "@chronik/broker/internal";
import { type Setting, systemErrorCode, visible } from "@chronik/common";
import { placeholderProblem } from "@chronik/credentials";
import type { ParsedConfig } from "@chronik/kafka-protocol/internal";

/** Parses setting values and collects problems and warnings. */
export class SettingsParser {
  readonly problems: string[] = [];
  /** Settings that are accepted but may be mistakes. */
  readonly warnings: string[] = [];
  readonly #settings: ReadonlyMap<NodeConfigName, Setting>;

  constructor(settings: ReadonlyMap<NodeConfigName, Setting>) {
    this.#settings = settings;
  }

  /** Returns the value of every node setting. Missing or invalid settings get their default. */
  values(): NodeConfigValues {
    const values: Record<string, unknown> = {};
    for (const name of Object.keys(NODE_CONFIGS) as NodeConfigName[]) values[name] = this.#value(name);
    return values as NodeConfigValues;
  }

  /** Validates settings that have a listener or mechanism prefix in the same way as those without one. */
  checkPrefixed(settings: ReadonlyMap<string, Setting>): void {
    for (const [name, setting] of settings) this.#parse(name, prefixedConfig(name)!, setting);
  }

  isSet(name: NodeConfigName): boolean {
    return this.#settings.has(name);
  }

  /** Returns the variable, flag or line that a setting comes from, or undefined if it is not set. */
  originOf(name: NodeConfigName): string | undefined {
    return this.#settings.get(name)?.origin;
  }

  /** Returns the raw text of a setting, or an empty string if it is not set. */
  textOf(name: NodeConfigName): string {
    return this.#settings.get(name)?.value.trim() ?? "";
  }

  /** Parses each item of a list setting. Returns undefined if any item is invalid. */
  items<Item>(
    name: NodeConfigName,
    items: readonly string[],
    parse: (text: string) => ParsedConfig<Item>,
  ): Item[] | undefined {
    const values: Item[] = [];
    const issues: string[] = [];
    for (const item of items) {
      const parsed = parse(item);
      if (parsed.ok) values.push(parsed.value);
      else issues.push(parsed.problem);
    }
    if (issues.length === 0) return values;
    const stray = strayText(this.#settings.get(name)?.value ?? "");
    for (const issue of stray === undefined ? issues : [stray.message]) this.problem(name, visible(issue));
    return undefined;
  }

  /**
   * Reads a setting's file. Returns null on failure, and records it unless an optional file is missing. `remedy` is
   * added to the error for a missing file.
   */
  readFile(
    name: NodeConfigName,
    path: string,
    { isOptional = false, remedy }: { readonly isOptional?: boolean; readonly remedy?: string } = {},
  ): Buffer | null {
    try {
      return readFileSync(path);
    } catch (error) {
      const isMissing = systemErrorCode(error) === "ENOENT";
      const why = isMissing ? `it does not exist${remedy ? `; ${remedy}` : ""}` : (error as Error).message;
      if (!isMissing || !isOptional) this.problem(name, `cannot read ${path}: ${why}`);
      return null;
    }
  }

  /** Records an error. `message` follows the setting's name. */
  problem(name: NodeConfigName, message: string): void {
    const origin = this.#settings.get(name)?.origin;
    this.problems.push(`${origin === undefined ? "" : `${origin}: `}${name}: ${message}`);
  }

  /** Records a warning. `message` follows the setting's name and value. */
  warning(name: NodeConfigName, message: string): void {
    const { origin, value } = this.#settings.get(name)!;
    this.warnings.push(`${origin}: ${name}=${visible(value.trim())} ${message}`);
  }

  #value(name: NodeConfigName): unknown {
    const definition: ConfigDefinition<unknown> = NODE_CONFIGS[name];
    const setting = this.#settings.get(name);
    const parsed = setting && this.#parse(name, definition, setting);
    if (parsed?.ok) return parsed.value;
    if (definition.default === null) return null;
    const standard = definition.parse(definition.default);
    if (!standard.ok) throw new Error(`the default of ${name} is not valid: it ${standard.problem}`);
    return standard.value;
  }

  #parse(name: string, definition: ConfigDefinition<unknown>, setting: Setting): ParsedConfig<unknown> {
    const parsed = definition.parse(setting.value.trim());
    if (!parsed.ok) this.#reject(name, definition, setting, parsed.problem);
    else if (definition.type === "password") this.#checkSecret(name, setting);
    else if (definition.type === "string" || name === "log.dirs") this.#warnOfStrayText(name, setting);
    return parsed;
  }

  #reject(name: string, definition: ConfigDefinition<unknown>, setting: Setting, problem: string): void {
    const { value, origin, isShared } = setting;
    const stray = strayText(value);
    const isCause = stray !== undefined && definition.parse(stray.rest).ok;
    const written = value.trim() === "" ? `${name} (empty)` : `${name}=${visible(value)}`;
    const line = `${origin}: ${written}${isCause ? `: ${stray.message}` : ` ${problem}`}`;
    if (isShared || definition.lenient) this.warnings.push(`${line}; it has no effect`);
    else this.problems.push(line);
  }

  #checkSecret(name: string, { value, origin, isShared }: Setting): void {
    // Its own parser checks each password in it.
    if (name === "chronik.bootstrap.users") return;
    const problem = placeholderProblem(name, value);
    if (problem === undefined) return;
    if (isShared) this.warnings.push(`${origin}: ${name} has an unresolved placeholder; it has no effect`);
    else this.problems.push(`${origin}: ${name}: ${problem}`);
  }

  /** Like Java, Chronik keeps the stray text as part of the value. */
  #warnOfStrayText(name: string, { value, origin }: Setting): void {
    const stray = strayText(value);
    if (stray !== undefined) this.warnings.push(`${origin}: ${name}=${visible(value)}: ${stray.message}`);
  }
}

/**
 * Detects quotes, trailing comments and invisible characters, which a properties file treats as part of the value.
 * `rest` is the value without them.
 */
function strayText(text: string): { readonly message: string; readonly rest: string } | undefined {
  const value = text.trim();
  // Straight quotes, curly quotes and guillemets.
  const quoted = /^(["'`\u201c\u201d\u201e\u2018\u2019\u00ab])(.*)["'`\u201c\u201d\u2018\u2019\u00bb]$/s.exec(value);
  if (quoted !== null) return { message: "the quotes are part of the value; remove them", rest: quoted[2]! };
  const commented = /^(.*?)\s+#.*$/s.exec(value);
  if (commented !== null) {
    return { message: "the comment is part of the value; put it on a line of its own", rest: commented[1]! };
  }
  const plain = value.replace(/\p{Z}/gu, " ").replace(/\p{C}/gu, "");
  return plain === value ? undefined : { message: "the value contains invisible characters", rest: plain };
}
