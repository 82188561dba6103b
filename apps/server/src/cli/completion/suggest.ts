import { NODE_CONFIGS, TOPIC_CONFIGS } from "@chronik/broker";
import { type Argument, type Command, Option } from "commander";
import { escapeLine } from "../../adapters/terminal-text.ts";
import { readTyped, type Typed } from "./typed-words.ts";

/** One way to go on. */
export interface Suggestion {
  readonly word: string;
  readonly description: string;
  /** More follows without a space. */
  readonly isOpen?: true;
}

/** What only the cluster knows. */
export type ClusterNames = "topics" | "groups" | "nodes";
/** Asks the cluster that the options name. Never fails: who presses Tab wants no messages. */
export type AskNames = (which: ClusterNames, options: Typed["options"]) => Promise<readonly string[]>;

/** How the last word can go on; `files` where the shell knows that best. */
export async function suggest(
  program: Command,
  typedWords: readonly string[],
  askNames: AskNames,
): Promise<readonly Suggestion[] | "files"> {
  const typed = readTyped(program, typedWords);
  const { command, asked, current, prefix, options } = typed;
  const found = asked === null ? namesIn(typed) : await valuesOf(asked, command, options, askNames);
  const words = found === "files" ? namesInPlaceOfFile(typed) : found;
  const fitting = words.filter(({ word, isOpen }) => word.startsWith(current) && !(isOpen && word === current));
  if (found === "files" && fitting.length === 0) return found;
  return fitting.map((each) => ({ ...each, word: prefix + each.word }));
}

function namesIn({ command, current, options }: Typed): readonly Suggestion[] {
  const help = command.createHelp();
  if (!current.startsWith("-")) {
    const inner = help.visibleCommands(command).filter((each) => each.name() !== "help");
    return inner.map((each) => ({ word: each.name(), description: each.description() }));
  }
  // One that stands there once can stand there again only where it says so.
  const left = help.visibleOptions(command).filter((option) => !options.has(option) || isRepeatable(option));
  return left.map(({ long, short, description }) => ({ word: long ?? short!, description }));
}

/** `chronik config list` takes parts of names where it takes a file. */
function namesInPlaceOfFile({ command, current }: Typed): readonly Suggestion[] {
  const last = command.registeredArguments.at(-1);
  return current === "" || last === undefined ? [] : (configsFor(last.name(), last.name(), command) ?? []);
}

function isRepeatable({ defaultValue }: Option): boolean {
  return Array.isArray(defaultValue);
}

async function valuesOf(
  asked: Option | Argument,
  command: Command,
  options: Typed["options"],
  askNames: AskNames,
): Promise<readonly Suggestion[] | "files"> {
  if (asked.argChoices !== undefined) return asked.argChoices.map((word) => ({ word, description: "" }));
  const placeholder = placeholderOf(asked);
  const name = asked instanceof Option ? asked.attributeName() : asked.name();
  if (/^(file|folder)\b/.test(placeholder)) return "files";
  const configs = configsFor(name, placeholder, command);
  if (configs !== null) return configs;
  // What is to be made has no name yet.
  if (!/^(name|topic|group|node)$/.test(placeholder) || command.name() === "create") return [];
  const which = (["topics", "groups", "nodes"] as const).find((each) => each === `${name}s`);
  const names = which === undefined ? [] : await askNames(which, options);
  return names.filter(isSafeToSuggest).map((word) => ({ word, description: "" }));
}

/**
 * Clients choose these names. A leading `-` would turn one into an option, fish inserts a leading `~` unquoted, and
 * control characters would split a name into several suggestions.
 */
function isSafeToSuggest(name: string): boolean {
  return /^[^-~\t][^\t]*$/.test(name) && escapeLine(name) === name;
}

/** As it stands in the help: `file` of `--config <file>`. */
function placeholderOf(asked: Option | Argument): string {
  if (!(asked instanceof Option)) return asked.name();
  return /[<[](.+?)(?:\.\.\.)?[>\]]/.exec(asked.flags)?.[1] ?? "";
}

function configsFor(name: string, placeholder: string, command: Command): readonly Suggestion[] | null {
  const isOfTopic = command.parent?.name() === "topics" && /^(config|deleteConfig)$/.test(name);
  const isOfNode = name === "override" || (command.parent?.name() === "config" && name === "name");
  if (!isOfTopic && !isOfNode) return null;
  const definitions = Object.entries(isOfTopic ? TOPIC_CONFIGS : NODE_CONFIGS);
  const isPair = placeholder === "name=value";
  return definitions.map(([word, { doc }]) => {
    return isPair ? { word: `${word}=`, description: doc, isOpen: true } : { word, description: doc };
  });
}
