import { LEVELS, type MetadataImage } from "@chronik/broker/internal";
import { restrictsClients } from "../../config/client-protection.ts";
import type { NodeConfig } from "../../config/node-config.ts";

/** Returns what changes for the node's clients when it restarts with this release, until the upgrade is finalized. */
export function upgradeWarnings(config: NodeConfig, image: MetadataImage): string[] {
  if (image.nodes.size === 0 || image.featureLevel >= LEVELS.safeDefaults) return [];
  const { schemaRegistry, adminListener, access, broker } = config;
  const warnings: string[] = [];
  if (schemaRegistry?.security && broker.nodeConfigs.get("chronik.schema.registry.ssl")?.source !== "static") {
    warnings.push("in this version, the schema registry uses the clients' TLS; change its clients' URLs to https://");
  }
  if (adminListener !== null && access.adminToken === null && restrictsClients(config)) {
    warnings.push(
      "in this version, /status, the metrics of topics and groups, and the lease of /can-stop need a token; set " +
        "chronik.admin.token, and let Prometheus and your scripts send it",
    );
  }
  return warnings;
}
