import { Option } from "commander";
import { addMoveOptions, parseNumbers } from "../balance/commands.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { clientCommand } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** Adds `chronik member`. */
export function addMemberCommands(program: DocumentedCommand): DocumentedCommand {
  const member = program
    .command("member")
    .description("List and change the members of a cluster")
    .detail(
      "To add a node, run `chronik start` with `--cluster-id`, and with the Raft addresses of existing nodes in " +
        "`--join`.",
    );
  clientCommand(member, "list", { isDestructive: false })
    .description("List nodes and their roles in the metadata quorum")
    .option("--json", "Print one JSON object per line")
    .example("Show each node's state and role", "chronik member list")
    .action(lazyAction("listMembers"));
  clientCommand(member, "promote", { isDestructive: false })
    .argument("<node>", "Node id", parseNumber)
    .description("Make a learner a voter in the metadata quorum, once it has caught up")
    .addOption(timeout())
    .option("--json", "Print one JSON object")
    .example("Give node 4 a vote", "chronik member promote 4")
    .action(lazyAction("promoteMember"));
  clientCommand(member, "demote", { isDestructive: false })
    .argument("<node>", "Node id", parseNumber)
    .description("Make a voter a learner; it keeps serving as a broker")
    .option("--json", "Print one JSON object")
    .example("Take the vote from node 4", "chronik member demote 4")
    .action(lazyAction("demoteMember"));
  addMoveOptions(clientCommand(member, "drain", { isDestructive: false }))
    .argument("<node...>", "Node ids", parseNumbers)
    .description("Move all replicas off nodes, whether they are running or not, and keep new replicas away")
    .addOption(
      new Option("--cancel", "Cancel the moves, and let the nodes receive replicas again").conflicts("throttle"),
    )
    .option("--json", "Print one JSON object per line")
    .example("Empty two nodes at a limited rate", "chronik member drain 4 5 --throttle 50MiB")
    .example("Put a drained node back into use", "chronik member drain 4 --cancel")
    .action(lazyAction("drainMembers"));
  addMoveOptions(clientCommand(member, "remove", { isDestructive: true }))
    .argument("<node>", "Node id", parseNumber)
    .description("Permanently remove a node, whether it is running or not")
    .option("--drain", "Move the node's replicas to other nodes first (a terminal offers this)")
    .addOption(timeout())
    .option("--json", "Print one JSON object per line")
    .example("Move the replicas off node 4, and then remove it", "chronik member remove 4 --drain")
    .action(lazyAction("removeMember"));
  return member;
}

function timeout(): Option {
  return new Option("--timeout <seconds>", "Wait this long for the change to complete")
    .argParser(parseNumber)
    .default(60);
}
