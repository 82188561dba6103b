import { SCRAM_ITERATIONS, SCRAM_MECHANISMS, type ScramMechanism } from "@chronik/client";
import { InvalidArgumentError, Option } from "commander";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseName } from "../options.ts";

/** `chronik users …`. */
export function addUserCommands(program: DocumentedCommand): void {
  const users = program.command("users").description("List, create, update and delete SCRAM users");
  clientCommand(users, "list", { isDestructive: false })
    .description("List users with their SCRAM mechanisms")
    .option("--json", "Print one JSON object per line")
    .example("List all users", "chronik users list")
    .action(lazyAction("listUsersCommand"));
  addPasswordOptions(clientCommand(users, "create", { isDestructive: false }), "both")
    .description("Create a user, and prompt for its password unless an option provides it")
    .option("--if-not-exists", "Succeed without changing the password if the user already exists")
    .example("Create a user, and type its password", "chronik users create alice")
    .example("Read the password from a file", "chronik users create bob --password-stdin < bob.password")
    .action(lazyAction("createUserCommand"));
  addPasswordOptions(clientCommand(users, "update", { isDestructive: false }), "those that the user has")
    .description("Change a user's password, which closes its connections and revokes its tokens, or add a mechanism")
    .example("Type a new password for a user", "chronik users update alice")
    .action(lazyAction("updateUserCommand"));
  addConfirmOptions(clientCommand(users, "delete", { isDestructive: false }))
    .description("Delete users, which also closes their connections and revokes their delegation tokens")
    .argument("<user...>", "Names of the users")
    .addOption(mechanismOption("all"))
    .option("--json", "Print one JSON object per line")
    .example("Delete a user", "chronik users delete alice")
    .action(lazyAction("deleteUsersCommand"));
}

function addPasswordOptions(command: DocumentedCommand, mechanismsDefault: string): DocumentedCommand {
  const { min, max } = SCRAM_ITERATIONS;
  return command
    .argument("<user>", "Name of the user", parseName)
    .option(
      "--password <password>",
      "Set this password; prefer the variable CHRONIK_NEW_PASSWORD, which ps does not show",
    )
    .addOption(new Option("--password-stdin", "Read the password from standard input").conflicts("password"))
    .addOption(mechanismOption(mechanismsDefault))
    .option("--iterations <count>", `Hash the password this many times (${min} to ${max})`, parseIterations)
    .option("--json", "Print one JSON object per line");
}

function mechanismOption(fallback: string): Option {
  const description = `Use only this mechanism: ${SCRAM_MECHANISMS.join(" or ")} (default: ${fallback})`;
  return new Option("--mechanism <mechanism>", description).argParser(parseMechanism);
}

function parseMechanism(text: string): ScramMechanism {
  const found = SCRAM_MECHANISMS.find((each) => [each, each.replace("SCRAM-", "")].includes(text.toUpperCase()));
  if (found === undefined) throw new InvalidArgumentError(`It must be ${SCRAM_MECHANISMS.join(" or ")}.`);
  return found;
}

function parseIterations(text: string): number {
  const { min, max } = SCRAM_ITERATIONS;
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new InvalidArgumentError(`It must be from ${min} to ${max}.`);
}
