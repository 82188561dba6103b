import { type Command, Option } from "commander";
import { addMoveOptions, parseNumbers } from "../balance/commands.ts";
import { lazyAction } from "../load-client-commands.ts";
import { clientCommand } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** Adds `chronik member`. */
export function addMemberCommands(program: Command): Command {
  const member = program
    .command("member")
    .description("List and change the members of a cluster")
    .addHelpText("after", HELP);
  clientCommand(member, "list", { isDestructive: false })
    .description("List nodes and their roles in the metadata quorum")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("listMembers"));
  clientCommand(member, "promote", { isDestructive: false })
    .argument("<node>", "Node id", parseNumber)
    .description("Make a learner a voter in the metadata quorum, once it has caught up")
    .addOption(timeout())
    .option("--json", "Print one JSON object")
    .action(lazyAction("promoteMember"));
  clientCommand(member, "demote", { isDestructive: false })
    .argument("<node>", "Node id", parseNumber)
    .description("Make a voter a learner; it keeps serving as a broker")
    .option("--json", "Print one JSON object")
    .action(lazyAction("demoteMember"));
  addMoveOptions(clientCommand(member, "drain", { isDestructive: false }))
    .argument("<node...>", "Node ids", parseNumbers)
    .description("Move all replicas off nodes, whether they are running or not, and keep new replicas away")
    .addOption(
      new Option("--cancel", "Cancel the moves, and let the nodes receive replicas again").conflicts("throttle"),
    )
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("drainMembers"));
  addMoveOptions(clientCommand(member, "remove", { isDestructive: true }))
    .argument("<node>", "Node id", parseNumber)
    .description("Permanently remove a node, whether it is running or not")
    .option("--drain", "Move the node's replicas to other nodes first (a terminal offers this)")
    .addOption(timeout())
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("removeMember"));
  return member;
}

const HELP = `
To add a node, start it with the Raft addresses of existing nodes:
  chronik start server.properties --node-id 4 --cluster-id <id> --join host1:9192,host2:9192`;

function timeout(): Option {
  return new Option("--timeout <seconds>", "Wait this long for the change to complete")
    .argParser(parseNumber)
    .default(60);
}
