import { expect, it } from "vitest";
import type { BrokerOptions } from "./broker-options.ts";
import { effectiveGroupTimeouts } from "./effective-group-config.ts";

function timeouts(overrides: Record<string, string>, limits: Record<string, string> = {}) {
  const nodeConfigs = new Map(Object.entries(limits).map(([name, value]) => [name, { value, source: "static" }]));
  const node = { nodeConfigs, consumerGroups: { sessionTimeoutMs: 45_000, heartbeatIntervalMs: 5000 } };
  return Object.values(effectiveGroupTimeouts(new Map(Object.entries(overrides)), node as unknown as BrokerOptions));
}

it("clamps overrides to the limits of the node that coordinates the group", () => {
  const overrides = { "consumer.session.timeout.ms": "90000", "consumer.heartbeat.interval.ms": "100" };
  expect(timeouts(overrides)).toEqual([60_000, 5000]);
  expect(timeouts(overrides, { "group.consumer.max.session.timeout.ms": "100000" })).toEqual([90_000, 5000]);
});

it("keeps the heartbeat interval below the session timeout", () => {
  const limits = { "group.consumer.min.session.timeout.ms": "1000" };
  expect(timeouts({ "consumer.session.timeout.ms": "3000" }, limits)).toEqual([3000, 1000]);
});
