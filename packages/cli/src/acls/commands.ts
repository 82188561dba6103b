import { ACL_OPERATIONS, type AclOperation } from "@chronik/client";
import { InvalidArgumentError, Option } from "commander";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting, parseName, parsePrincipal } from "../options.ts";

/** `chronik acls …`. */
export function addAclCommands(program: DocumentedCommand): void {
  const acls = program.command("acls").description("List, create and delete access control entries");
  addAclOptions(clientCommand(acls, "list", { isDestructive: false }))
    .description("List the ACLs that apply to the given principals and resources, including wildcards and prefixes")
    .example("List all ACLs", "chronik acls list")
    .example("Show who may access a topic", "chronik acls list --topic orders")
    .action(lazyAction("listAclsCommand"));
  addAclOptions(clientCommand(acls, "create", { isDestructive: false }))
    .description("Allow or deny operations on resources (by default: allow, from any host)")
    .option("--dry-run", "Show what would change, without changing it")
    .example("Let a user write to a topic", "chronik acls create --principal alice --producer --topic orders")
    .example(
      "Let a user read a topic as a member of a group",
      "chronik acls create --principal bob --consumer --topic orders --group reports",
    )
    .example(
      "Give a user all topics whose names start with a prefix",
      "chronik acls create --principal alice --operation all --topic alice. --prefixed",
    )
    .example(
      "Let a user register schemas under any subject",
      "chronik acls create --principal ci --operation write --subject '*'",
    )
    .example(
      "Deny an address range access to a topic",
      "chronik acls create --principal '*' --deny --host 10.1.0.0/16 --operation all --topic orders",
    )
    .action(lazyAction("createAclsCommand"));
  addConfirmOptions(addAclOptions(clientCommand(acls, "delete", { isDestructive: false })))
    .description("Delete the ACLs that match all given options exactly")
    .example(
      "Undo a create command with the same options",
      "chronik acls delete --principal alice --producer --topic orders",
    )
    .example("Delete all ACLs of a user", "chronik acls delete --principal bob")
    .action(lazyAction("deleteAclsCommand"));
}

/** All three commands take the same options, so that a `create` line can be listed or undone by changing the verb. */
function addAclOptions(command: DocumentedCommand): DocumentedCommand {
  const names = collecting(parseName);
  return command
    .option("--principal <principal>", "User:alice, alice, or '*' for all (repeatable)", collecting(parsePrincipal), [])
    .addOption(new Option("--allow", "ACLs that allow").conflicts("deny"))
    .option("--deny", "ACLs that deny, which take precedence")
    .option("--host <address>", "Client IP address or range (repeatable)", names, [])
    .option("--operation <operation,…>", "read, write, describe-configs, all, … (repeatable)", addOperations, [])
    .option("--producer", "The operations of a producer, on --topic and --transactional-id")
    .option("--consumer", "The operations of a consumer or share consumer, on --topic and --group")
    .option("-t, --topic <topic>", "Topic, or '*' for all (repeatable)", names, [])
    .option("-g, --group <group>", "Group, or '*' for all (repeatable)", names, [])
    .option("--cluster", "The cluster")
    .option("--transactional-id <id>", "Transactional id, or '*' for all (repeatable)", names, [])
    .option("--delegation-token <id>", "Delegation token, or '*' for all (repeatable)", names, [])
    .option("--token-owner <principal>", "Owner of delegation tokens (repeatable)", collecting(parsePrincipal), [])
    .option("--subject <subject>", "Subject of the schema registry, or '*' for all (repeatable)", names, [])
    .option("--prefixed", "The resource names are prefixes")
    .option("--json", "Print one JSON object per line");
}

/** Accepts the spellings of all tools: `DescribeConfigs`, `DESCRIBE_CONFIGS` and `describe-configs`. */
function addOperations(text: string, before: readonly AclOperation[]): readonly AclOperation[] {
  const all = Object.keys(ACL_OPERATIONS) as AclOperation[];
  const normalize = (name: string) => name.trim().toLowerCase().replace(/[-_]/g, "");
  const added = text.split(",").map((name) => {
    const found = all.find((each) => normalize(each) === normalize(name));
    if (found !== undefined) return found;
    throw new InvalidArgumentError(`It must be one of ${all.join(", ").toLowerCase().replaceAll("_", "-")}.`);
  });
  return [...before, ...added];
}
