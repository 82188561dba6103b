import { expect, test } from "vitest";
import { PEER_REQUESTS } from "./table.ts";

test("the kind bytes stay the same, because nodes of other versions depend on them", () => {
  expect(Object.fromEntries(Object.entries(PEER_REQUESTS).map(([name, { kind }]) => [kind, name]))).toEqual({
    1: "introduction",
    2: "quorum",
    3: "clock",
    5: "introductionOfNode0",
    6: "markers",
    7: "partitions",
    8: "highWatermarks",
    9: "transactionOutcomes",
    10: "verifyLog",
    11: "traffic",
    12: "schemaLog",
    13: "shareState",
    14: "deadLetters",
    15: "deliveryCounts",
    20: "batchCopies",
    21: "replicaConditions",
    22: "backup",
    24: "uncleanDefault",
    27: "stopDecision",
    28: "stopClaim",
    30: "reachableNodes",
    31: "stallReport",
    32: "diskProbe",
    35: "restoreGroup",
    36: "earlierProducers",
    37: "forwardedProduce",
    38: "ages",
    39: "paceProducers",
    40: "mirrorProgress",
    41: "redrivePosition",
  });
});
