import { type DocumentedCommand, run, subcommand } from "@chronik/cli";
import { type RecoverFlags, recoverMember } from "./recover.ts";

/** Adds `chronik member recover`, which works on the data directory of a stopped node. */
export function addRecoverCommand(member: DocumentedCommand): void {
  subcommand(member, "recover", { isDestructive: true })
    .description(
      "Rebuild the quorum from one stopped node after losing a majority of voters (dry run unless --yes is given)",
    )
    .argument("<directory>", "Data directory of the surviving node")
    .option("--yes", "Perform the recovery")
    .option("--json", "Print this node's log summary for --compare, and change nothing")
    .option("--compare <file...>", "Compare with the --json output of other survivors to find the most complete one")
    .option("--accept-loss", "Recover from this node even if another survivor has more data")
    .example("Show what a recovery from the only survivor would do", "chronik member recover /var/lib/chronik")
    .example("Perform that recovery", "chronik member recover /var/lib/chronik --yes")
    .example(
      "If node 2 has survived too, save its summary there",
      "chronik member recover /var/lib/chronik --json > node2.json",
    )
    .example(
      "Find out which survivor is the most complete",
      "chronik member recover /var/lib/chronik --compare node2.json",
    )
    .action((directory: string, flags: RecoverFlags) => run((output) => recoverMember(directory, flags, output)));
}
