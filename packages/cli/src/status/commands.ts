import type { Command } from "commander";
import { lazyAction } from "../load-client-commands.ts";
import { clientCommand } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** `chronik status`. */
export function addStatusCommand(program: Command): void {
  clientCommand(program, "status", { isDestructive: false })
    .description("Show cluster health (exit code 0 if healthy, 1 if not)")
    .addOption(
      program
        .createOption("--wait <seconds>", "Wait up to this long for the cluster to become healthy")
        .argParser(parseNumber)
        .conflicts("watch"),
    )
    .option("--watch", "Refresh until Ctrl-C; in a pipe, print only changes")
    .option("--json", "Print one JSON object (with --watch, one per line)")
    .addHelpText("after", HELP)
    .action(lazyAction("showStatus"));
}

const HELP = `
A cluster is healthy if every node is up and has free disk space, the metadata quorum has a leader and enough voters,
every replica is in sync, and no node reports corruption, a stalled move or a leftover throttle.

Examples:
  chronik status --wait 5m && restart-the-next-node      Pace a rolling restart or upgrade
  chronik status --json | jq -r '.problems[]'            List the current problems`;
