import { Option } from "commander";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseName } from "../options.ts";

/** `chronik quotas …`. */
export function addQuotaCommands(program: DocumentedCommand): void {
  const quotas = program.command("quotas").description("List, set and delete client quotas");
  addEntityOptions(clientCommand(quotas, "list", { isDestructive: false }))
    .description("List all quotas, or those that are set for the given user, client id or address")
    .example("List all quotas", "chronik quotas list")
    .example("List those of one client id", "chronik quotas list --client-id app")
    .action(lazyAction("listQuotasCommand"));
  addEntityOptions(clientCommand(quotas, "set", { isDestructive: false }))
    .description("Set quotas for a user, a client id, both, or an IP address")
    .argument("<quota=value...>", "Quotas to set")
    .option("--dry-run", "Validate the change, without applying it")
    .detail("The quotas are:", {
      producer_byte_rate: "Bytes produced per second and node, such as 500kB or 10MiB",
      consumer_byte_rate: "Bytes fetched per second and node",
      request_percentage: "Share of a node's request processing time",
      controller_mutation_rate: "Partitions created or deleted per second",
      connection_creation_rate: "New connections per second (only for --ip and --default-ip)",
    })
    .example(
      "Limit the throughput of an application",
      "chronik quotas set --client-id app producer_byte_rate=10MiB consumer_byte_rate=20MiB",
    )
    .example("Limit each user that has no quota of its own", "chronik quotas set --default-user request_percentage=50")
    .action(lazyAction("setQuotasCommand"));
  addConfirmOptions(addEntityOptions(clientCommand(quotas, "delete", { isDestructive: false })))
    .description("Delete quotas of a user, a client id, both, or an IP address")
    .argument("[quota...]", "Quotas to delete (default: all)")
    .example("Delete one quota of a client id", "chronik quotas delete --client-id app producer_byte_rate")
    .action(lazyAction("deleteQuotasCommand"));
}

function addEntityOptions(command: DocumentedCommand): DocumentedCommand {
  const ofClients = ["user", "defaultUser", "clientId", "defaultClientId"];
  return command
    .option("--user <user>", "This user", parseName)
    .addOption(new Option("--default-user", "Each user without a quota of its own").conflicts("user"))
    .option("--client-id <id>", "This client id", parseName)
    .addOption(new Option("--default-client-id", "Each client id without a quota of its own").conflicts("clientId"))
    .addOption(new Option("--ip <address>", "This IP address").argParser(parseName).conflicts(ofClients))
    .addOption(new Option("--default-ip", "Each address without a quota of its own").conflicts([...ofClients, "ip"]))
    .option("--json", "Print one JSON object per line");
}
