import type { Logger } from "@chronik/broker";
import {
  HOW_TO_MIGRATE,
  LEVELS,
  ManagedUsersPlanner,
  type MetadataImage,
  needsMigration,
} from "@chronik/broker/internal";
import { nodeHashing } from "@chronik/broker/node";
import { visible } from "@chronik/common";
import { restrictsClients } from "../../config/client-protection.ts";
import type { NodeConfig } from "../../config/node-config.ts";

const SILENT: Logger = { debug() {}, info() {}, warn() {}, error() {} };

/** Returns what changes for the node's clients when it restarts with this release, until the upgrade is finalized. */
export function upgradeWarnings(config: NodeConfig, image: MetadataImage): string[] {
  if (image.nodes.size === 0 || image.featureLevel >= LEVELS.safeDefaults) return [];
  const { schemaRegistry, adminListener, access, broker } = config;
  const warnings: string[] = [];
  if (needsMigration(image) && image.nodes.size > 1) {
    warnings.push(`the data directory is at feature level ${image.featureLevel}, but ${HOW_TO_MIGRATE}`);
  }
  if (schemaRegistry?.security && broker.nodeConfigs.get("chronik.schema.registry.ssl")?.source !== "static") {
    warnings.push("in this version, the schema registry uses the clients' TLS; change its clients' URLs to https://");
  }
  if (adminListener !== null && access.adminToken === null && restrictsClients(config)) {
    warnings.push(
      "in this version, /status, the metrics of topics and groups, and the lease of /can-stop need a token; set " +
        "chronik.admin.token, and let Prometheus and your scripts send it",
    );
  }
  const planner = new ManagedUsersPlanner({
    ...broker,
    managed: broker.managedUsers,
    hashing: nodeHashing,
    logger: SILENT,
  });
  for (const user of new Set(planner.supersededUsers(image).map(({ name }) => name))) {
    warnings.push(
      `in this version, PLAIN rejects the configured password of ${visible(user)}, because its SCRAM user was deleted or has ` +
        "another one; to keep the password, set it with chronik users update",
    );
  }
  return warnings;
}
