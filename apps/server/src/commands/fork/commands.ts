import { type DocumentedCommand, run, subcommand } from "@chronik/cli";
import { parseClusterId } from "@chronik/common";
import { InvalidArgumentError } from "commander";
import { type ForkFlags, forkCluster } from "./fork.ts";

/** Adds `chronik fork`. */
export function addForkCommand(program: DocumentedCommand): void {
  subcommand(program, "fork", { isDestructive: false })
    .description("Give copied data directories a new cluster id, so that the copy cannot join the original cluster")
    .argument("<directory...>", "Copies of data directories, not in use by any node")
    .requiredOption("--cluster-id <id>", "Cluster id of the copy; must differ from the original", parseId)
    .option("-y, --yes", "Do not ask for confirmation")
    .detail("Run this on every copied data directory before its first start, with the same new cluster id.")
    .example("Prepare a copy for a drill", "chronik fork /restore/chronik --cluster-id orders-drill")
    .action((directories: string[], flags: ForkFlags) => run((output) => forkCluster(directories, flags, output)));
}

function parseId(text: string): string {
  const parsed = parseClusterId(text);
  if (parsed.ok) return parsed.value;
  throw new InvalidArgumentError(`It ${parsed.problem}.`);
}
