import { errorCodes, type RequestInputOf, type updateFeatures } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { call, versionsOf } from "../../coordinator/testing/handler-call.ts";
import { EMPTY_IMAGE } from "../../metadata/image.ts";
import { LEVELS } from "../../metadata/index.ts";
import type { FinalizeServices } from "./finalize-upgrade.ts";
import { updateFeaturesHandler } from "./update-features.ts";

const UPGRADE = 1;
const DOWNGRADE = 2;
const NAME = "transaction.version";

type Updates = NonNullable<RequestInputOf<typeof updateFeatures>["featureUpdates"]>;

/** Only finalizing an upgrade needs the other services; `feature-hold.sim.test.ts` in the simulator covers it. */
function handlerAt(featureLevel: number) {
  return updateFeaturesHandler({ image: () => ({ ...EMPTY_IMAGE, featureLevel }) } as FinalizeServices);
}

function send(featureUpdates: Updates, { version = 2, featureLevel = LEVELS.oldest as number } = {}) {
  const handler = handlerAt(featureLevel);
  return call(handler, version, { featureUpdates }).response!;
}

describe("UpdateFeatures", () => {
  it("accepts the current version as an upgrade or a downgrade", () => {
    for (const version of versionsOf(handlerAt(LEVELS.oldest))) {
      const response = send([{ feature: NAME, maxVersionLevel: 2 }], { version });
      const results = version < 2 ? [{ feature: NAME, errorCode: 0, errorMessage: null }] : [];
      expect(response).toMatchObject({ errorCode: 0, errorMessage: null, results });
    }
    expect(send([{ feature: NAME, maxVersionLevel: 2, upgradeType: DOWNGRADE }]).errorCode).toBe(0);
  });

  it.each([
    ["an unsupported higher version", 3, UPGRADE, "supports versions 0 to 2, not 3"],
    ["a negative version", -1, DOWNGRADE, "not -1"],
    ["a lower version", 1, DOWNGRADE, "transaction.version stays at 2"],
    ["an upgrade type that Kafka does not have", 2, 9, "unknown upgrade type 9"],
  ])("rejects %s with a reason", (_what, maxVersionLevel, upgradeType, reason) => {
    const response = send([{ feature: NAME, maxVersionLevel, upgradeType }]);
    expect(response.errorCode).toBe(errorCodes.INVALID_UPDATE_VERSION);
    expect(response.errorMessage).toContain(reason);
  });

  it("rejects all updates if one names an unknown feature", () => {
    const wanted = [NAME, "metadata.version"].map((feature) => ({ feature, maxVersionLevel: 2 }));
    for (const version of [0, 1, 2]) {
      expect(send(wanted, { version })).toMatchObject({ errorCode: errorCodes.INVALID_UPDATE_VERSION, results: [] });
    }
  });
});
