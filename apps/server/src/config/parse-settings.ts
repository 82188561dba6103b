import {
  type ConfigDefinition,
  NODE_CONFIGS,
  type NodeConfigName,
  type NodeConfigValues,
  type ParsedConfig,
  prefixedConfig,
} from "@chronik/broker";
import type { Setting } from "./setting.ts";
import { visible } from "./visible.ts";

/** Parses values, and keeps the sentences about those that are wrong. */
export class SettingsParser {
  readonly problems: string[] = [];
  /** What is taken, and may not be what was meant. */
  readonly warnings: string[] = [];
  readonly #settings: ReadonlyMap<NodeConfigName, Setting>;

  constructor(settings: ReadonlyMap<NodeConfigName, Setting>) {
    this.#settings = settings;
  }

  /** Every node configuration's value, the default where nothing (or nothing valid) was written down. */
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

  /** As it was written; empty where it was not. */
  textOf(name: NodeConfigName): string {
    return this.#settings.get(name)?.value.trim() ?? "";
  }

  /** Parses each item of a list further; undefined where one of them is wrong. */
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
    for (const issue of stray === undefined ? issues : [stray.words]) this.problem(name, visible(issue));
    return undefined;
  }

  /** Notes what is wrong with a configuration, in words that go after its name. */
  problem(name: NodeConfigName, words: string): void {
    const origin = this.#settings.get(name)?.origin;
    this.problems.push(`${origin === undefined ? "" : `${origin}: `}${name}: ${words}`);
  }

  /** Notes what has no effect, in words that go after its name and value. */
  warning(name: NodeConfigName, words: string): void {
    const { origin, value } = this.#settings.get(name)!;
    this.warnings.push(`${origin}: ${name}=${visible(value.trim())} ${words}`);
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
    else if (definition.type === "string" || name === "log.dirs") this.#warnOfStrayText(name, setting);
    return parsed;
  }

  #reject(name: string, definition: ConfigDefinition<unknown>, setting: Setting, problem: string): void {
    const { value, origin, isShared } = setting;
    const stray = strayText(value);
    const isCause = stray !== undefined && definition.parse(stray.rest).ok;
    const written = value.trim() === "" ? `${name} (empty)` : `${name}=${visible(value)}`;
    const sentence = `${origin}: ${written}${isCause ? `: ${stray.words}` : ` ${problem}`}`;
    if (isShared) this.warnings.push(`${sentence}; it has no effect`);
    else this.problems.push(sentence);
  }

  /** Java takes such a text as it is, and so does Chronik. */
  #warnOfStrayText(name: string, { value, origin }: Setting): void {
    const stray = strayText(value);
    if (stray !== undefined) this.warnings.push(`${origin}: ${name}=${visible(value)}: ${stray.words}`);
  }
}

/** What people write around a value out of habit, or copy with it, and what is left without it. In a properties file it belongs to the value. */
function strayText(text: string): { readonly words: string; readonly rest: string } | undefined {
  const value = text.trim();
  const quoted = /^(["'`“”„‘’«])(.*)["'`“”‘’»]$/s.exec(value);
  if (quoted !== null) return { words: "the quotes are part of the value; remove them", rest: quoted[2]! };
  const commented = /^(.*?)\s+#.*$/s.exec(value);
  if (commented !== null) {
    return { words: "the comment is part of the value; put it on a line of its own", rest: commented[1]! };
  }
  const plain = value.replace(/\p{Z}/gu, " ").replace(/\p{C}/gu, "");
  return plain === value ? undefined : { words: "there are characters in it that editors do not show", rest: plain };
}
