import { errorCodes } from "@chronik/kafka-protocol";
import { type CommandResult, isTiered, REMOTE_STORAGE, tieringConflict } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";

/**
 * Rejects the configurations of a tiered topic that this node's own settings rule out. Each value must be valid.
 *
 * @param wasTiered Such a topic may exist without remote storage, after a restore.
 */
export function checkRemoteStorage(
  { hasBackup, config }: Services,
  configs: ReadonlyMap<string, string>,
  wasTiered = false,
): CommandResult | null {
  const message =
    isTiered(configs) && hasBackup !== true && !wasTiered
      ? `${REMOTE_STORAGE}=true requires remote storage; set remote.storage.url on every node`
      : tieringConflict(configs, config.topicDefaults);
  return message === null ? null : { error: errorCodes.INVALID_CONFIG, message };
}
