import { errorCodes } from "@chronik/kafka-protocol";
import { type CommandResult, REMOTE_STORAGE } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";

/**
 * Rejects the configurations of a tiered topic that this node's own settings rule out.
 *
 * @param wasTiered Such a topic may exist without remote storage, after a restore.
 */
export function checkRemoteStorage(
  services: Services,
  configs: ReadonlyMap<string, string>,
  wasTiered = false,
): CommandResult | null {
  const need = unmetNeed(services, configs, wasTiered);
  return need === null
    ? null
    : { error: errorCodes.INVALID_CONFIG, message: `${REMOTE_STORAGE}=true requires ${need}` };
}

function unmetNeed(
  { hasBackup, config }: Services,
  own: ReadonlyMap<string, string>,
  wasTiered: boolean,
): string | null {
  if (own.get(REMOTE_STORAGE)?.trim().toLowerCase() !== "true") return null;
  if (hasBackup !== true && !wasTiered) return "remote storage; set remote.storage.url on every node";
  const { cleanupPolicy, retentionMs, retentionBytes } = config.topicDefaults;
  if (!own.get("cleanup.policy") && cleanupPolicy.has("compact")) {
    return "cleanup.policy=delete, but the nodes' default is to compact";
  }
  for (const [name, total] of Object.entries({ "retention.ms": retentionMs, "retention.bytes": retentionBytes })) {
    const local = Number(own.get(`local.${name}`) ?? -2);
    if (own.get(name) || total < 0 || (local !== -1 && local <= total) || Number.isNaN(local)) continue;
    return `a ${name} of at least local.${name}=${local}, but the nodes' default is ${total}`;
  }
  return null;
}
