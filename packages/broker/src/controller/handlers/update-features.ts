import { errorCodes, type RequestOf, updateFeatures } from "@chronik/kafka-protocol";
import type { CommandResult } from "../../metadata/index.ts";
import { KAFKA_FEATURES, LEVEL_FEATURE } from "../../metadata/index.ts";
import { type ElementOf, type Handler, handler } from "../../requests/index.ts";
import type { FinalizeServices } from "./finalize-upgrade.ts";
import { finalizeUpgrade } from "./finalize-upgrade.ts";

type Update = ElementOf<RequestOf<typeof updateFeatures>["featureUpdates"]>;

/** Kafka's upgrade types. */
const UPGRADE = 1;
const SAFE_DOWNGRADE = 2;
const UNSAFE_DOWNGRADE = 3;

/**
 * UpdateFeatures (key 57).
 *
 * Behavior: an upgrade of `chronik.feature.level` finalizes an upgrade (`finalize-upgrade.ts`). The other features
 * follow that level, so a request for their current versions succeeds, and any other gets INVALID_UPDATE_VERSION with
 * the reason. As in Kafka, one invalid update fails them all. No feature can be lowered.
 *
 * Version notes: v0 has `allowDowngrade` instead of the upgrade type. Before v2 the response also lists each feature.
 */
export function updateFeaturesHandler(services: FinalizeServices): Handler<typeof updateFeatures> {
  return handler(updateFeatures, ({ featureUpdates, timeoutMs, validateOnly }, { apiVersion }, respond) => {
    const { featureLevel } = services.image();
    const updates = featureUpdates.map((update) => {
      return apiVersion > 0 ? update : { ...update, upgradeType: update.allowDowngrade ? SAFE_DOWNGRADE : UPGRADE };
    });
    const raise = updates.find(({ feature, upgradeType, maxVersionLevel }) => {
      const isHigher = maxVersionLevel > featureLevel && maxVersionLevel <= LEVEL_FEATURE.maxVersion;
      return feature === LEVEL_FEATURE.name && upgradeType === UPGRADE && isHigher;
    });
    for (const update of updates) {
      const reason = whyNot(update, raise?.maxVersionLevel ?? featureLevel);
      if (reason === null) continue;
      const errorMessage = featureUpdates.length === 1 ? reason : `none of the features was changed: ${reason}`;
      return respond({ errorCode: errorCodes.INVALID_UPDATE_VERSION, errorMessage });
    }
    const finish = ({ error: errorCode, message: errorMessage }: CommandResult) => {
      const results = featureUpdates.map(({ feature }) => ({ feature, errorCode, errorMessage }));
      respond({ errorCode, errorMessage, results: apiVersion < 2 && errorCode === errorCodes.NONE ? results : [] });
    };
    if (raise === undefined) finish({ error: errorCodes.NONE, message: null });
    else finalizeUpgrade(services, { level: raise.maxVersionLevel, timeoutMs, validateOnly }, finish);
  });
}

/** Returns null if the cluster already matches the update. */
function whyNot({ feature: name, maxVersionLevel: wanted, upgradeType }: Update, featureLevel: number): string | null {
  const feature = KAFKA_FEATURES.find((known) => known.name === name);
  if (feature === undefined) {
    return `this cluster has no feature ${name}; to enable new features, run chronik features finalize`;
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
  if (wanted > present) return `${name} is at ${present}, so ${wanted} is not a downgrade`;
  return `${name} stays at ${present}, on which the nodes have agreed; ${feature.whyItStays}`;
}
