import { apiVersions, errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { LEVELS } from "../../metadata/feature-level.ts";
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
    const handler = handlerAt(LEVELS.first);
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

  it("finalizes transaction.version in a later epoch once the feature level allows transactions", () => {
    const before = call(handlerAt(LEVELS.transactions - 1), 4, SOFTWARE).response!;
    const after = call(handlerAt(LEVELS.transactions), 4, SOFTWARE).response!;
    const elr = { name: "eligible.leader.replicas.version", minVersionLevel: 1, maxVersionLevel: 1 };
    const levelOf = ({ finalizedFeaturesEpoch: level }: typeof before) => {
      return { name: "chronik.feature.level", minVersionLevel: level, maxVersionLevel: level };
    };
    expect(before.finalizedFeatures).toEqual([levelOf(before), elr]);
    expect(after.finalizedFeatures).toEqual([
      levelOf(after),
      elr,
      { name: "transaction.version", minVersionLevel: 2, maxVersionLevel: 2 },
    ]);
    expect(after.finalizedFeaturesEpoch).toBeGreaterThan(before.finalizedFeaturesEpoch);
    expect(before.supportedFeatures).toEqual(after.supportedFeatures);
    expect(after.supportedFeatures).toContainEqual({ name: "transaction.version", minVersion: 0, maxVersion: 2 });
  });

  it("omits features with minimum version 0 for version 3 clients, which cannot parse them", () => {
    const response = call(handlerAt(LEVELS.transactions), 3, SOFTWARE).response!;
    expect(response.supportedFeatures).toMatchObject([{ name: "chronik.feature.level" }]);
    expect(response.finalizedFeatures.map(({ name }) => name)).toContain("transaction.version");
  });
});
