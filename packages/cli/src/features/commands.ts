import type { Command } from "commander";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand } from "../options.ts";

/** Adds `chronik features`. */
export function addFeatureCommands(program: Command): void {
  const features = program
    .command("features")
    .description("Show, hold and finalize the feature level of a cluster")
    .addHelpText("after", HELP);
  clientCommand(features, "describe")
    .description("Show the cluster's feature level, whether it is held, and the level that each node supports")
    .option("--json", "Print one JSON object")
    .action(lazyAction("describeFeatures"));
  clientCommand(features, "hold")
    .description("Keep the current feature level, so that the next upgrade can be rolled back")
    .option("--json", "Print one JSON object")
    .action(lazyAction("holdFeatures"));
  addConfirmOptions(clientCommand(features, "finalize"))
    .description("End the hold and raise the feature level; nodes cannot be downgraded afterward")
    .option("--json", "Print one JSON object")
    .action(lazyAction("finalizeFeatures"));
}

const HELP = `
Without a hold, the cluster raises its feature level as soon as every node is upgraded.
To keep an upgrade reversible, run this before you upgrade the last node:
  chronik features hold`;
