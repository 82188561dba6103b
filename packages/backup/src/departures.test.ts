import type { Partition } from "@chronik/broker/internal";
import { expect, it } from "vitest";
import { Departures } from "./departures.ts";

it.each([false, true])("holds all writes if one of three voters stops and another has stalled: %s", (diskStalled) => {
  const nodes = new Map([1, 2, 3].map((id) => [id, { fenced: false, diskStalled: diskStalled && id === 3 }]));
  let isHeld: boolean | undefined;
  const host = {
    nodeId: 1,
    ports: { clock: { monotonicMs: () => 0 } },
    image: () => ({ nodes }),
    voters: () => [1, 2, 3],
    isConnected: () => true,
    holdWrites(holds: (partition: Partition) => boolean) {
      isHeld = holds({ image: { isr: [1, 2] } } as never);
    },
  };
  new Departures({ host } as never, { run() {} } as never, { coveredOffsets: new WeakMap() }).begin();
  expect(isHeld).toBe(diskStalled);
});
