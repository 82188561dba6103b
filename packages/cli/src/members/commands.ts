import { type Command, Option } from "commander";
import { loadClientCommands } from "../load-client-commands.ts";
import { addClientOptions } from "../options.ts";
import { parseNumber, run, withUsageExit } from "../run-command.ts";
import type { ChangeFlags, DemoteFlags, ListFlags } from "./member-commands.ts";

/** Adds `chronik member`. */
export function addMemberCommands(program: Command): Command {
  const member = program
    .command("member")
    .description("List and change the members of a cluster")
    .addHelpText("after", HELP);
  command(member, "list")
    .description("List nodes and their roles in the metadata quorum")
    .option("--json", "Print one JSON object per line")
    .action((flags: ListFlags) => run(async (output) => (await loadClientCommands()).listMembers(flags, output)));
  command(member, "promote")
    .argument("<node>", "Node id", parseNumber)
    .description("Make a learner a voter in the metadata quorum, once it has caught up")
    .addOption(timeout())
    .option("--json", "Print one JSON object")
    .action((node: number, flags: ChangeFlags) =>
      run(async (output) => (await loadClientCommands()).promoteMember(node, flags, output)),
    );
  command(member, "demote")
    .argument("<node>", "Node id", parseNumber)
    .description("Make a voter a learner; it keeps serving as a broker")
    .option("--json", "Print one JSON object")
    .action((node: number, flags: DemoteFlags) =>
      run(async (output) => (await loadClientCommands()).demoteMember(node, flags, output)),
    );
  command(member, "remove")
    .argument("<node>", "Node id", parseNumber)
    .description("Permanently remove a node that hosts no replicas, whether it is running or not")
    .addOption(timeout())
    .option("--json", "Print one JSON object")
    .action((node: number, flags: ChangeFlags) =>
      run(async (output) => (await loadClientCommands()).removeMember(node, flags, output)),
    );
  return member;
}

const HELP = `
To add a node, start it with the Raft addresses of existing nodes:
  chronik start --node-id 4 --cluster-id <id> --join host1:9192,host2:9192`;

function command(parent: Command, words: string): Command {
  return addClientOptions(withUsageExit(parent.command(words)));
}

function timeout(): Option {
  return new Option("--timeout <seconds>", "Wait this long for the change to complete")
    .argParser(parseNumber)
    .default(60);
}
