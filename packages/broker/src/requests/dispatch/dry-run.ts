import type { MetadataCommand } from "../../metadata/index.ts";
import { applyCommand } from "../../metadata/index.ts";
import type { Services } from "./services.ts";

/** Returns what the command would do to the current metadata, without proposing it. */
export function dryRun(
  services: Pick<Services, "image" | "metadataRules">,
  command: MetadataCommand,
): ReturnType<typeof applyCommand> {
  const image = services.image();
  return applyCommand(image, command, image.appliedIndex + 1, services.metadataRules);
}
