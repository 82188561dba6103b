import { GROUP_CONFIGS, NODE_CONFIGS, TOPIC_CONFIGS } from "@chronik/broker/internal";
import { escapeLine } from "@chronik/common";
import { type Argument, type Command, Option } from "commander";
import { isRepeatable } from "../repeated-options.ts";
import { readTyped, type Typed } from "./typed-words.ts";

/** One possible completion. */
export interface Suggestion {
  readonly word: string;
  readonly description: string;
  /** No space is inserted after the word. */
  readonly isOpen?: true;
}

/** Kinds of names that must be fetched from the cluster. */
export type ClusterNames = "topics" | "groups" | "nodes" | "subjects";
/** Fetches names from the cluster given by the options. Never throws, since errors would disrupt the prompt. */
export type FetchNames = (which: ClusterNames, options: Typed["options"]) => Promise<readonly string[]>;

/** Returns completions for the last word, or `files` if the shell should complete a path. */
export async function suggest(
  program: Command,
  typedWords: readonly string[],
  fetchNames: FetchNames,
): Promise<readonly Suggestion[] | "files"> {
  const typed = readTyped(program, typedWords);
  const { command, target, current, prefix, options } = typed;
  const found = target === null ? namesIn(typed) : await valuesOf(target, command, options, fetchNames);
  const words = found === "files" ? namesInPlaceOfFile(typed) : found;
  const fitting = words.filter(({ word, isOpen }) => word.startsWith(current) && !(isOpen && word === current));
  if (found === "files" && fitting.length === 0) return found;
  return fitting.map((each) => ({ ...each, word: prefix + each.word }));
}

function namesIn({ command, current, options }: Typed): readonly Suggestion[] {
  const help = command.createHelp();
  if (!current.startsWith("-")) {
    const inner = help.visibleCommands(command).filter((each) => each.name() !== "help");
    return inner.map((each) => {
      // An alias is suggested only if the name does not fit, so that each command appears once.
      const word = [each.name(), ...each.aliases()].find((name) => name.startsWith(current)) ?? each.name();
      return { word, description: each.description() };
    });
  }
  // Suggest an option again only if it is repeatable.
  const left = help.visibleOptions(command).filter((option) => !options.has(option) || isRepeatable(option));
  return left.map(({ long, short, description }) => {
    const fitsOnlyAlias = short?.startsWith("--") && short.startsWith(current) && !long!.startsWith(current);
    return { word: fitsOnlyAlias ? short! : (long ?? short!), description };
  });
}

/** `chronik config list` accepts parts of setting names in place of the file. */
function namesInPlaceOfFile({ command, current }: Typed): readonly Suggestion[] {
  const last = command.registeredArguments.at(-1);
  return current === "" || last === undefined ? [] : (configsFor(last.name(), last.name(), command) ?? []);
}

async function valuesOf(
  target: Option | Argument,
  command: Command,
  options: Typed["options"],
  fetchNames: FetchNames,
): Promise<readonly Suggestion[] | "files"> {
  if (target.argChoices !== undefined) return target.argChoices.map((word) => ({ word, description: "" }));
  const placeholder = placeholderOf(target);
  const name = target instanceof Option ? target.attributeName() : target.name();
  if (/^(file|path|directory)\b/.test(placeholder)) return "files";
  const configs = configsFor(name, placeholder, command) ?? liveConfigsFor(target, command, options);
  if (configs !== null) return configs;
  // A topic that is being created has no name to suggest.
  if (command.name() === "create" && command.parent?.name() === "topics") return [];
  const kind = placeholder === "name" ? name : placeholder;
  const which = (["topics", "groups", "nodes", "subjects"] as const).find((each) => each === `${kind}s`);
  const names = which === undefined ? [] : await fetchNames(which, options);
  return names.filter(isSafeToSuggest).map((word) => ({ word, description: "" }));
}

/**
 * Clients choose these names. A leading `-` would turn one into an option, fish inserts a leading `~` unquoted, and
 * control characters would split a name into several suggestions.
 */
function isSafeToSuggest(name: string): boolean {
  return /^[^-~\t][^\t]*$/.test(name) && escapeLine(name) === name;
}

/** Returns the placeholder shown in the help, such as `file` for `--config <file>`. */
function placeholderOf(target: Option | Argument): string {
  if (!(target instanceof Option)) return target.name();
  return /[<[](.+?)(?:\.\.\.)?[>\]]/.exec(target.flags)?.[1] ?? "";
}

function configsFor(name: string, placeholder: string, command: Command): readonly Suggestion[] | null {
  const isOfTopic = command.parent?.name() === "topics" && /^(config|deleteConfig)$/.test(name);
  const isOfNode = name === "override" || (command.parent?.name() === "config" && name === "name");
  if (!isOfTopic && !isOfNode) return null;
  return settingNames(isOfTopic ? TOPIC_CONFIGS : NODE_CONFIGS, placeholder);
}

/** The arguments of `chronik configs` are settings of the resource that an option selects. */
function liveConfigsFor(
  target: Option | Argument,
  command: Command,
  options: Typed["options"],
): readonly Suggestion[] | null {
  if (target instanceof Option || command.parent?.name() !== "configs") return null;
  const given = new Set(Array.from(options.keys(), ({ long }) => long));
  if (given.has("--group")) return settingNames(GROUP_CONFIGS, target.name());
  if (given.has("--broker-logger")) return settingNames({ root: { doc: "The log level" } }, target.name());
  return settingNames(given.has("--topic") ? TOPIC_CONFIGS : NODE_CONFIGS, target.name());
}

function settingNames(
  definitions: Readonly<Record<string, { readonly doc: string }>>,
  placeholder: string,
): Suggestion[] {
  const isPair = placeholder === "name=value";
  return Object.entries(definitions).map(([word, { doc }]) => {
    return isPair ? { word: `${word}=`, description: doc, isOpen: true } : { word, description: doc };
  });
}
