import type { Command } from "commander";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand } from "../options.ts";

/** Adds `chronik features`. */
export function addFeatureCommands(program: Command): void {
  const features = program
    .command("features")
    .description("Show, hold and finalize the feature level of a cluster")
    .addHelpText("after", HELP);
  clientCommand(features, "describe", { isDestructive: false })
    .description("Show the cluster's feature level, whether it is held, and the level that each node supports")
    .option("--json", "Print one JSON object")
    .action(lazyAction("describeFeatures"));
  clientCommand(features, "hold", { isDestructive: false })
    .description("Keep the current feature level, so that an upgrade can be rolled back until you finalize it")
    .option("--json", "Print one JSON object")
    .action(lazyAction("holdFeatures"));
  addConfirmOptions(clientCommand(features, "finalize", { isDestructive: false }))
    .description("Raise the feature level now and end any hold; nodes cannot be downgraded afterward")
    .option("--json", "Print one JSON object")
    .action(lazyAction("finalizeFeatures"));
}

const HELP = `
An upgrade can be rolled back until it is finalized: with finalize, by the use of a new feature,
or after feature.level.finalize.delay.ms (seven days). To prevent the last two:
  chronik features hold`;
