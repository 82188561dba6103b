import { parseDuration } from "@chronik/client";
import { InvalidArgumentError } from "commander";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting, parsePrincipal } from "../options.ts";

/** `chronik tokens …`. */
export function addTokenCommands(program: DocumentedCommand): void {
  const tokens = program.command("tokens").description("List, create, renew and expire delegation tokens");
  clientCommand(tokens, "list", { isDestructive: false })
    .description("List the tokens that you may see")
    .option("--show-hmac", "Include each token's HMAC, which is its password")
    .option("--json", "Print one JSON object per line")
    .example("List tokens with their owners and expiry times", "chronik tokens list")
    .action(lazyAction("listTokensCommand"));
  clientCommand(tokens, "create", { isDestructive: false })
    .description("Create a token, and print its id and HMAC")
    .option("--owner <principal>", "Create the token for another user", parsePrincipal)
    .option("--renewer <principal>", "Let this user renew and expire it (repeatable)", collecting(parsePrincipal), [])
    .option("--max-lifetime <duration>", "Limit renewals to this time from now, such as 12h", parseLifetime)
    .option("--json", "Print one JSON object per line")
    .example(
      "Create a token that bob may renew for up to 12 hours",
      "chronik tokens create --renewer bob --max-lifetime 12h",
    )
    .action(lazyAction("createTokenCommand"));
  clientCommand(tokens, "renew", { isDestructive: false })
    .description("Postpone a token's expiry, up to its maximum lifetime")
    .argument("<token-id>", "Id of the token, as chronik tokens list shows it")
    .option("--json", "Print one JSON object per line")
    .example("Renew a token", "chronik tokens renew 4kYbXq9lQ0ee3cGvJ7mT2w")
    .action(lazyAction("renewTokenCommand"));
  addConfirmOptions(clientCommand(tokens, "expire", { isDestructive: false }))
    .description("Revoke a token immediately")
    .argument("<token-id>", "Id of the token, as chronik tokens list shows it")
    .option("--json", "Print one JSON object per line")
    .example("Revoke a token that has leaked", "chronik tokens expire 4kYbXq9lQ0ee3cGvJ7mT2w")
    .action(lazyAction("expireTokenCommand"));
}

function parseLifetime(text: string): number {
  const ms = parseDuration(text);
  if (ms === null || ms === 0) throw new InvalidArgumentError("It must be a duration such as 30m, 12h or 7d.");
  return ms;
}
