/**
 * Conventions that hold for every command. They are applied to the finished command tree, so that a new command needs
 * no code for them, and they never replace a name that a command declares itself.
 */
import { type Command, Option } from "commander";
import { addSecurityOptions } from "./connection-options.ts";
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
export function applyConventions(command: Command): Command {
  withUsageExit(command);
  addAliases(command);
  acceptNameAsOption(command);
  addShortFlags(command);
  if (hasFlag(command, "--bootstrap-server")) addSecurityOptions(command);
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

/** Accepts `--topic orders` and `--group billing` in place of a command's only argument, as Kafka's tools do. */
function acceptNameAsOption(command: Command): void {
  const [argument, ...others] = command.registeredArguments;
  if (argument === undefined || others.length > 0 || argument.parseArg !== undefined) return;
  const name = argument.name();
  if (!["topic", "group"].includes(name) || hasFlag(command, `--${name}`)) return;
  const { required } = argument;
  // The usage line continues to show whether a name is required.
  command.usage(command.usage());
  argument.argOptional();
  const description = `Same as the <${name}> argument`;
  command.addOption(
    new Option(`--${name} <name>`, description).argParser((text, before: readonly string[] = []) => [...before, text]),
  );
  command.hook("preAction", () => {
    const names: string[] = [command.processedArgs[0] ?? [], command.getOptionValue(name) ?? []].flat();
    if (names.length === 0 && required) command.error(`error: missing required argument '${name}'`);
    if (names.length > 1 && !argument.variadic) command.error(`error: '${command.name()}' accepts only one ${name}`);
    command.processedArgs[0] = argument.variadic ? names : names[0];
    command.setOptionValue(name, undefined);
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
