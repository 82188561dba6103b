import type { MetadataCommand } from "../command.ts";
import { definitionOf } from "../command-table.ts";
import type { MetadataImage } from "../image.ts";
import { withInstanceId } from "./instance-id.ts";
import type { Outcome } from "./outcome.ts";
import type { MetadataRules } from "./rules.ts";

/**
 * Applies a command and returns the new image and the result. Pure, deterministic and total: an invalid command is
 * rejected with a Kafka error code and changes only `appliedIndex`.
 */
export function applyCommand(
  image: MetadataImage,
  command: MetadataCommand,
  entryIndex: number,
  rules: MetadataRules,
): Outcome {
  const { image: changed, result } = definitionOf(command.kind).apply(image, command, rules, entryIndex);
  return { image: { ...withInstanceId(changed), appliedIndex: entryIndex }, result };
}
