import type { Command } from "commander";
import type { DocumentedCommand } from "./documented-command.ts";

/** What every command that has an action declares about itself. */
export interface CommandTraits {
  /**
   * Whether the command can delete or restore data, or move offsets. Such a command rejects an option that is given
   * twice, instead of guessing which value the user meant.
   */
  readonly isDestructive: boolean;
  /** Whether the help omits the command. Default: false. */
  readonly isHidden?: boolean;
}

const declared = new WeakMap<Command, CommandTraits>();

/** Adds a subcommand that has an action. One that only groups others is added with commander's `command()`. */
export function subcommand(parent: DocumentedCommand, name: string, traits: CommandTraits): DocumentedCommand {
  const command = parent.command(name, { hidden: traits.isHidden ?? false });
  declared.set(command, traits);
  return command;
}

/** @throws Error if the command has neither subcommands nor a declaration. */
export function isDestructive(command: Command): boolean {
  const traits = declared.get(command);
  if (traits !== undefined) return traits.isDestructive;
  if (command.commands.length > 0) return false;
  throw new Error(
    `the command ${command.name()} does not declare whether it is destructive; ` +
      "add it with subcommand() or clientCommand()",
  );
}
