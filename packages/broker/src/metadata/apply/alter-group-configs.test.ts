import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { AlterGroupConfigs } from "../command.ts";
import { FEATURE_LEVEL } from "../feature-level.ts";
import { EMPTY_IMAGE, type MetadataImage } from "../image.ts";
import { decodeSnapshot, encodeSnapshot } from "../snapshot-codec.ts";
import { applyAlterGroupConfigs, CONFIGURED_GROUPS_MAX } from "./alter-group-configs.ts";

const EMPTY: MetadataImage = { ...EMPTY_IMAGE, featureLevel: FEATURE_LEVEL };

function change(groupId: string, operation: "set" | "delete", value = "1"): AlterGroupConfigs {
  return { kind: "alterGroupConfigs", groupId, replace: false, changes: [{ name: "name", operation, value }] };
}

it("limits the number of configured groups, but allows changes to them at the limit", () => {
  let image = EMPTY;
  for (let n = 0; n < CONFIGURED_GROUPS_MAX; n++) image = applyAlterGroupConfigs(image, change(`g${n}`, "set")).image;
  expect(applyAlterGroupConfigs(image, change("new", "set")).result.error).toBe(errorCodes.POLICY_VIOLATION);
  expect(applyAlterGroupConfigs(image, change("g0", "set", "2")).result.error).toBe(errorCodes.NONE);
  image = applyAlterGroupConfigs(image, change("g0", "delete")).image;
  expect(applyAlterGroupConfigs(image, change("new", "set")).result.error).toBe(errorCodes.NONE);
});

it("group configurations survive a snapshot", () => {
  const { image } = applyAlterGroupConfigs(EMPTY, change("g", "set"));
  const restored = decodeSnapshot(encodeSnapshot({ image, appliedRequests: [] })).image;
  expect([...restored.groupConfigs]).toEqual([["g", { groupId: "g", configs: new Map([["name", "1"]]) }]]);
});
