/**
 * Conventions that hold for every command. They are applied to the finished command tree, so that a new command needs
 * no code for them, and they never replace a name that a command declares itself.
 */
import { parseDuration } from "@chronik/client";
import { type Command, InvalidArgumentError, Option } from "commander";
import { addSecurityOptions } from "./connection-options.ts";
import { checkRepeatedOptions } from "./repeated-options.ts";
import { withUsageExit } from "./run-command.ts";

const VERB_ALIASES: ReadonlyMap<string, readonly string[]> = new Map([
  ["list", ["ls"]],
  ["delete", ["rm", "remove"]],
  ["remove", ["rm", "delete"]],
]);

const SHORT_FLAGS: ReadonlyMap<string | undefined, string> = new Map([
  ["--config", "-c"],
  ["--group", "-g"],
  ["--partition", "-p"],
  ["--partitions", "-p"],
  ["--replication-factor", "-r"],
  ["--topic", "-t"],
  ["--watch", "-w"],
  ["--yes", "-y"],
]);

/** Applies the conventions to a command and its descendants. Call it once, after all commands have been added. */
export function applyConventions<Tree extends Command>(command: Tree): Tree {
  withUsageExit(command);
  addAliases(command);
  if (command.commands.length > 0) command.helpCommand("help [command]", "Show help for a command");
  const argumentOptions = acceptArgumentsAsOptions(command);
  for (const option of command.options) acceptDuration(option);
  addShortFlags(command);
  if (hasFlag(command, "--bootstrap-server")) addSecurityOptions(command);
  checkRepeatedOptions(command, argumentOptions);
  for (const child of command.commands) applyConventions(child);
  return command;
}

/** Adds the singular or plural of a noun, and the synonyms of a verb. */
function addAliases(command: Command): void {
  const name = command.name();
  const isNoun = command.commands.length > 0;
  const aliases = isNoun ? [name.endsWith("s") ? name.slice(0, -1) : `${name}s`] : (VERB_ALIASES.get(name) ?? []);
  if (command.parent === null) return;
  for (const alias of aliases) {
    const owner = findCommand(command.parent, alias);
    if (owner === undefined) command.alias(alias);
    // `config` and `configs` are different commands, so each one refers to the other.
    else if (isNoun && owner !== command) {
      command.showHelpAfterError(`(add --help for usage, or see chronik ${alias}: ${owner.description()})`);
    }
  }
}

/** Returns the subcommand with this name or alias. */
export function findCommand(parent: Command, word: string): Command | undefined {
  return parent.commands.find((each) => each.name() === word || each.aliases().includes(word));
}

/**
 * Accepts `--topic`, `--partition` and `--group` in place of the arguments with those names, as Kafka's tools do.
 * Returns the options that it adds, which check their own number of values.
 */
function acceptArgumentsAsOptions(command: Command): Option[] {
  const all = command.registeredArguments;
  const isReplaceable = (name: string) =>
    ["topic", "partition", "group"].includes(name) && !hasFlag(command, `--${name}`);
  if (all.length === 0 || !all.every((argument) => isReplaceable(argument.name()))) return [];
  // The usage line continues to show which arguments are required.
  command.usage(command.usage());
  for (const [index, argument] of all.entries()) {
    const { required, variadic } = argument;
    const name = argument.name();
    argument.argOptional();
    const parse = (text: string, before: readonly unknown[] = []) =>
      before.concat(argument.parseArg?.(text, []) ?? text);
    command.addOption(new Option(`--${name} <${name}>`, `Same as the ${name} argument`).argParser(parse));
    command.hook("preAction", () => {
      const values = [command.processedArgs[index] ?? [], command.getOptionValue(name) ?? []].flat();
      if (values.length === 0 && required) command.error(`error: missing required argument '${name}'`);
      if (values.length > 1 && !variadic) command.error(`error: '${command.name()}' accepts only one ${name}`);
      // A partition without its topic must not select all topics.
      if (values.length > 0 && index > 0 && command.processedArgs[index - 1] === undefined) {
        command.error(`error: --${name} needs a ${all[index - 1]!.name()}`);
      }
      command.processedArgs[index] = variadic ? values : values[0];
      command.setOptionValue(name, undefined);
    });
  }
  return command.options.slice(-all.length);
}

/** Accepts a duration such as `5m` for an option that takes `<seconds>`. */
function acceptDuration(option: Option): void {
  const { parseArg } = option;
  if (!option.flags.endsWith("<seconds>") || parseArg === undefined) return;
  option.description += ", in seconds or as a duration like 5m";
  option.argParser((text, before) => {
    const ms = parseDuration(text);
    if (ms !== null) return parseArg(String(Math.ceil(ms / 1000)), before);
    if (/^\d+$/.test(text)) return parseArg(text, before);
    throw new InvalidArgumentError("It must be a number of seconds, or a duration like 90s, 5m or 1h.");
  });
}

function addShortFlags(command: Command): void {
  for (const option of command.options) {
    const short = SHORT_FLAGS.get(option.long);
    if (short === undefined || option.short !== undefined || hasFlag(command, short)) continue;
    option.short = short;
    option.flags = `${short}, ${option.flags}`;
  }
}

function hasFlag({ options }: Command, flag: string): boolean {
  return options.some(({ long, short }) => long === flag || short === flag);
}
