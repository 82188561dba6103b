import { errorCodes } from "@chronik/kafka-protocol";
import { type CommandResult, REMOTE_STORAGE } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";

/**
 * Rejects a request for tiered storage that this node's own settings rule out.
 *
 * @param stored The topic's configurations before the change.
 */
export function checkRemoteStorage(
  { hasBackup, config }: Services,
  changes: readonly { readonly name: string; readonly value: string | null }[],
  stored: ReadonlyMap<string, string> = new Map(),
): CommandResult | null {
  const configs = new Map<string, string | null>([
    ...stored,
    ...changes.map(({ name, value }) => [name, value] as const),
  ]);
  if (configs.get(REMOTE_STORAGE)?.trim().toLowerCase() !== "true") return null;
  const reject = (need: string) => ({
    error: errorCodes.INVALID_CONFIG,
    message: `${REMOTE_STORAGE}=true requires ${need}`,
  });
  if (hasBackup !== true) return reject("remote storage; set remote.storage.url on every node");
  const inheritsCompaction = !configs.get("cleanup.policy") && config.topicDefaults.cleanupPolicy.has("compact");
  return inheritsCompaction ? reject("cleanup.policy=delete, but the nodes' default is to compact") : null;
}
