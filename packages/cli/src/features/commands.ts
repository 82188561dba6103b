import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand } from "../options.ts";

/** Adds `chronik features`. */
export function addFeatureCommands(program: DocumentedCommand): void {
  const features = program
    .command("features")
    .description("Show, hold and finalize the feature level of a cluster")
    .detail(
      "An upgrade can be rolled back until it is finalized: with `chronik features finalize`, by the use of a new " +
        "feature, or after `feature.level.finalize.delay.ms` (seven days). `chronik features hold` prevents the " +
        "last two.",
    );
  clientCommand(features, "describe", { isDestructive: false })
    .description("Show the cluster's feature level, whether it is held, and the level that each node supports")
    .option("--json", "Print one JSON object")
    .example("Check whether an upgrade is waiting to be finalized", "chronik features describe")
    .action(lazyAction("describeFeatures"));
  clientCommand(features, "hold", { isDestructive: false })
    .description("Keep the current feature level, so that an upgrade can be rolled back until you finalize it")
    .option("--json", "Print one JSON object")
    .example("Hold the level before an upgrade", "chronik features hold")
    .action(lazyAction("holdFeatures"));
  addConfirmOptions(clientCommand(features, "finalize", { isDestructive: false }))
    .description("Raise the feature level now and end any hold; nodes cannot be downgraded afterward")
    .option("--json", "Print one JSON object")
    .example("Finalize an upgrade", "chronik features finalize")
    .action(lazyAction("finalizeFeatures"));
}
