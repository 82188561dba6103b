import { expect, it } from "vitest";
import { checkPlaintextPeers } from "./peer-rules.ts";

const HOUR_MS = 3_600_000;

it.each([
  ["false", 24, []],
  ["true", 23, [false]],
  ["TRUE", 24, [true]],
])("with chronik.cluster.plaintext=%s after %i hours, the findings are problems: %j", (value, hours, expected) => {
  const nodeConfigs = new Map([["chronik.cluster.plaintext", { value, source: "static" as const }]]);
  const findings = [...checkPlaintextPeers({ nodeId: 1, nodeConfigs }, hours * HOUR_MS)];
  expect(findings.map(({ isProblem }) => isProblem)).toEqual(expected);
});
