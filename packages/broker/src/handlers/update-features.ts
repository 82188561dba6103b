import { errorCodes, type RequestOf, updateFeatures } from "@chronik/kafka-protocol";
import { KAFKA_FEATURES } from "../metadata/kafka-features.ts";
import { type ElementOf, type Handler, handler } from "./handler.ts";
import type { Services } from "./services.ts";

type Update = ElementOf<RequestOf<typeof updateFeatures>["featureUpdates"]>;

/** Kafka's upgrade types. */
const UPGRADE = 1;
const SAFE_DOWNGRADE = 2;
const UNSAFE_DOWNGRADE = 3;

/**
 * UpdateFeatures (key 57).
 *
 * Behavior: never changes anything. Nodes upgrade the cluster's features automatically once all of them support it, so
 * a request for the current versions succeeds, and any other gets INVALID_UPDATE_VERSION with the reason. As in Kafka,
 * one invalid update fails them all. `transaction.version` cannot be lowered: that would need a cluster-wide setting,
 * and older clients are served anyway.
 *
 * Version notes: v0 has `allowDowngrade` instead of the upgrade type. Before v2 the response also lists each feature.
 */
export function updateFeaturesHandler(services: Pick<Services, "image">): Handler<typeof updateFeatures> {
  return handler(updateFeatures, ({ featureUpdates }, { apiVersion }, respond) => {
    const { featureLevel } = services.image();
    for (const update of featureUpdates) {
      const upgradeType = apiVersion > 0 ? update.upgradeType : update.allowDowngrade ? SAFE_DOWNGRADE : UPGRADE;
      const reason = whyNot({ ...update, upgradeType }, featureLevel);
      if (reason === null) continue;
      const errorMessage = featureUpdates.length === 1 ? reason : `none of the features was changed: ${reason}`;
      return respond({ errorCode: errorCodes.INVALID_UPDATE_VERSION, errorMessage });
    }
    const results = featureUpdates.map(({ feature }) => ({ feature, errorCode: errorCodes.NONE, errorMessage: null }));
    respond({ errorCode: errorCodes.NONE, errorMessage: null, results: apiVersion < 2 ? results : [] });
  });
}

/** Returns null if the cluster already matches the update. */
function whyNot({ feature: name, maxVersionLevel: wanted, upgradeType }: Update, featureLevel: number): string | null {
  const feature = KAFKA_FEATURES.find((known) => known.name === name);
  if (feature === undefined) {
    return (
      `this cluster has no feature ${name}; new features are enabled automatically once all ` +
      "nodes run the new version"
    );
  }
  if (![UPGRADE, SAFE_DOWNGRADE, UNSAFE_DOWNGRADE].includes(upgradeType)) {
    return `${name} cannot be updated with the unknown upgrade type ${upgradeType}`;
  }
  const { minVersion, maxVersion } = feature;
  if (wanted < minVersion || wanted > maxVersion) {
    return `${name} supports versions ${minVersion} to ${maxVersion}, not ${wanted}`;
  }
  const present = feature.finalizedAt(featureLevel);
  if (wanted === present) return null;
  if (wanted > present) {
    return upgradeType === UPGRADE
      ? `${name} is at ${present} and is upgraded to ${feature.maxVersion} automatically once every node ` +
          "is up and runs this version"
      : `${name} is at ${present}, so ${wanted} is not a downgrade`;
  }
  return `${name} stays at ${present}, on which the nodes have agreed; ${feature.whyItStays}`;
}
