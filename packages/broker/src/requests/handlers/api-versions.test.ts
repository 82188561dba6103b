import { apiVersions, errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { FEATURE_LEVEL, LEVELS } from "../../metadata/index.ts";
import type { Handler } from "../dispatch/handler.ts";
import { apiVersionsHandler } from "./api-versions.ts";

const SOFTWARE = { clientSoftwareName: "x", clientSoftwareVersion: "1" };

function handlerAt(featureLevel: number) {
  const table = new Map<number, Handler>();
  const handler = apiVersionsHandler(table, {
    options: { clusterId: "here", nodeId: 2 },
    image: () => ({ featureLevel }),
  });
  table.set(apiVersions.key, handler as unknown as Handler);
  return handler;
}

describe("ApiVersions", () => {
  it("rejects a client that expects another node or cluster", () => {
    const handler = handlerAt(FEATURE_LEVEL);
    const send = (identity: { clusterId?: string; nodeId?: number }, version = 5) =>
      call(handler, version, { ...SOFTWARE, ...identity }).response!;
    for (const meant of [{}, { nodeId: 3 }, { clusterId: "here", nodeId: 2 }]) {
      expect(send(meant)).toMatchObject({ errorCode: 0, apiKeys: [{ apiKey: apiVersions.key, maxVersion: 5 }] });
    }
    for (const meant of [
      { clusterId: "here", nodeId: 1 },
      { clusterId: "there", nodeId: 2 },
    ]) {
      expect(send(meant)).toMatchObject({ errorCode: errorCodes.REBOOTSTRAP_REQUIRED, apiKeys: [] });
    }
  });

  it("reports the features as finalized, in a later epoch at a higher feature level", () => {
    const [before, after] = [LEVELS.oldest, FEATURE_LEVEL].map(
      (level) => call(handlerAt(level), 4, SOFTWARE).response!,
    );
    const at = (name: string, version: number) => ({ name, minVersionLevel: version, maxVersionLevel: version });
    const features = [
      at("eligible.leader.replicas.version", 1),
      at("group.version", 1),
      at("share.version", 2),
      at("transaction.version", 2),
    ];
    expect(before!.finalizedFeatures).toEqual([at("chronik.feature.level", LEVELS.oldest), ...features]);
    expect(after!.finalizedFeatures).toEqual([at("chronik.feature.level", FEATURE_LEVEL), ...features]);
    expect(after!.finalizedFeaturesEpoch).toBeGreaterThan(before!.finalizedFeaturesEpoch);
    expect(after!.supportedFeatures).toContainEqual({ name: "transaction.version", minVersion: 0, maxVersion: 2 });
  });

  it("omits features with minimum version 0 for version 3 clients, which cannot parse them", () => {
    const response = call(handlerAt(FEATURE_LEVEL), 3, SOFTWARE).response!;
    expect(response.supportedFeatures).toMatchObject([{ name: "chronik.feature.level" }]);
    expect(response.finalizedFeatures.map(({ name }) => name)).toContain("transaction.version");
  });
});
