import { expect, it } from "vitest";
import { shareGroupSettings } from "./share-group-settings.ts";

const node = { nodeConfigs: new Map(), shareGroups: { recordLockDurationMs: 500, releaseBackoffMsMax: 1000 } };
const settings = (configs: Record<string, string>) => shareGroupSettings(new Map(Object.entries(configs)), node);

it("uses the node's defaults, even outside the limits for groups", () => {
  const defaults = shareGroupSettings(undefined, node);
  expect(defaults).toMatchObject({ recordLockDurationMs: 500, deliveryCountLimit: 5, deadLetters: null });
  expect(defaults.releaseBackoff).toEqual({ mode: "off", ms: 1000, msMax: 1000 });
  expect(shareGroupSettings(undefined, node)).toBe(defaults);
});

it("clamps or ignores the values that an earlier version stored unchecked", () => {
  const stored = {
    "share.record.lock.duration.ms": "1000",
    "share.delivery.count.limit": "99999",
    "errors.deadletterqueue.topic.name": "__consumer_offsets",
  };
  expect(settings(stored)).toMatchObject({ recordLockDurationMs: 15_000, deliveryCountLimit: 10, deadLetters: null });
});

it.each([
  ["earliest", "earliest"],
  ["by_duration:P1DT1H1M1,5S", { durationMs: 90_061_500 }],
  ["by_duration:PT0S", { durationMs: 0 }],
])("parses share.auto.offset.reset=%s", (value, offsetReset) => {
  expect(settings({ "share.auto.offset.reset": value }).offsetReset).toEqual(offsetReset);
});
