import type { BrokerNode } from "@chronik/broker";
import { expect, test, vi } from "vitest";
import { watchFreshness } from "./metadata-freshness.ts";

function brokerWith(leader: number | null, fenced: boolean) {
  const nodes = [
    { nodeId: 1, fenced: true },
    { nodeId: 2, fenced },
  ];
  return {
    status: vi.fn(() => ({ nodeId: 2, raft: { leader }, nodes }) as unknown as ReturnType<BrokerNode["status"]>),
  };
}

test.each([
  ["follows a leader", 3, false, false],
  ["knows no leader", null, false, true],
  ["is fenced", 3, true, true],
])("judges the metadata of a node that %s", (_, leader, fenced, expected) => {
  const broker = brokerWith(leader, fenced);
  const mayBeOutdated = watchFreshness(() => broker);
  expect([mayBeOutdated(), mayBeOutdated()]).toEqual([expected, expected]);
  expect(broker.status).toHaveBeenCalledOnce();
});
