import { SCRAM_ITERATIONS, SCRAM_MECHANISMS, type ScramMechanism } from "@chronik/client";
import { type Command, InvalidArgumentError, Option } from "commander";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseName } from "../options.ts";

/** `chronik users …`. */
export function addUserCommands(program: Command): void {
  const users = program.command("users").description("List, create, update and delete SCRAM users");
  clientCommand(users, "list", { isDestructive: false })
    .description("List users with their SCRAM mechanisms")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("listUsersCommand"));
  addPasswordOptions(clientCommand(users, "create", { isDestructive: false }), "both")
    .description("Create a user, and prompt for its password unless an option provides it")
    .option("--if-not-exists", "Succeed without changing the password if the user already exists")
    .action(lazyAction("createUserCommand"));
  addPasswordOptions(clientCommand(users, "update", { isDestructive: false }), "those that the user has")
    .description("Change a user's password, or add a mechanism")
    .action(lazyAction("updateUserCommand"));
  addConfirmOptions(clientCommand(users, "delete", { isDestructive: false }))
    .description("Delete users, which also closes their connections and revokes their delegation tokens")
    .argument("<user...>")
    .addOption(mechanismOption("all"))
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("deleteUsersCommand"));
}

function addPasswordOptions(command: Command, mechanismsDefault: string): Command {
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
