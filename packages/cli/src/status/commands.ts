import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { clientCommand } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** `chronik status`. */
export function addStatusCommand(program: DocumentedCommand): void {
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
    .detail(
      "A cluster is healthy if it has a controller and enough voters, every node is up and has free disk space, " +
        "every replica is in sync, and no node reports a problem, such as corruption, a stalled move or a leftover " +
        "throttle.",
    )
    .example("Check the cluster", "chronik status")
    .example("Wait for the cluster to recover before you restart the next node", "chronik status --wait 5m")
    .example("List the current problems", "chronik status --json | jq -r '.problems[]'")
    .action(lazyAction("showStatus"));
}
