import { errorCodes } from "@chronik/kafka-protocol";
import { batchSizeProblem, TOPIC_CONFIGS } from "../../config/index.ts";
import type { CommandResult } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";

/**
 * Rejects a batch size that this node cannot honor. A value that is already stored passes, because AlterConfigs and
 * declarative tools send it again with every other change.
 */
export function checkBatchSize(
  { options }: Services,
  name: "max.message.bytes" | "message.max.bytes",
  given: readonly { readonly name: string; readonly value: string }[],
  stored?: ReadonlyMap<string, string>,
): CommandResult | null {
  const value = given.find((each) => each.name === name)?.value;
  if (value === undefined || Number(value) === Number(stored?.get(name))) return null;
  const parsed = TOPIC_CONFIGS["max.message.bytes"].parse(value);
  const problem = parsed.ok ? batchSizeProblem(parsed.value, options.requestBytesMax) : null;
  return problem === null ? null : { error: errorCodes.INVALID_CONFIG, message: `${name}=${value} ${problem}` };
}
