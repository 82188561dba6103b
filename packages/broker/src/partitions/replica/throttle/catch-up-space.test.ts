import { describe, expect, it, vi } from "vitest";
import type { Logger } from "../../../ports.ts";
import type { Partition } from "../partition.ts";
import { CatchUpSpace } from "./catch-up-space.ts";

const MB = 1_000_000;

function replica({ isr = [2], leader = 2, adding = [] as number[], copies = 0, segments = [40 * MB] } = {}): Partition {
  const retained = { isPending: false, copies: Array.from({ length: copies }) };
  const log = { retained, segments: () => segments.map((sizeBytes) => ({ sizeBytes })) };
  const image = { isr, leader, reassignment: { adding } };
  return { topic: "t", key: { partition: 0 }, config: { segmentBytes: 50 * MB }, image, replica: { log } } as never;
}

/** 50 MB of the disk are reserved. */
function setup(usableBytes: number) {
  const warn = vi.fn();
  const volume = () => ({ totalBytes: 1000 * MB, usableBytes });
  return { warn, space: new CatchUpSpace({ self: 1, logger: { warn } as unknown as Logger, volume }) };
}

describe("the space for catch-up", () => {
  it.each([{ adding: [1] }, { copies: 1 }, { leader: -1, copies: 1 }])(
    "pauses a copy before the disk is full, and warns once: %o",
    (state) => {
      const { space, warn } = setup(51 * MB);
      const partition = replica(state);
      space.admit(partition, MB);
      for (const _ of [1, 2])
        expect(() => space.admit(partition, MB + 1)).toThrow(expect.objectContaining({ retriable: true }));
      expect(warn).toHaveBeenCalledOnce();
      expect(space.awaitsDiskSpace(partition)).toBe(true);
    },
  );

  it.each([{}, { isr: [1, 2], adding: [1] }])("does not hold back %o", (state) => {
    expect(() => setup(0).space.admit(replica(state), MB)).not.toThrow();
  });

  it("allows a refill only if its largest segment fits, after the refills in progress", () => {
    const partition = replica({ segments: [10 * MB, 40 * MB, MB] });
    const fits = (usableMb: number, others: Partition[]) =>
      setup(usableMb * MB).space.fitsRefill(partition, [partition, ...others]);
    expect([fits(89, []), fits(90, [replica()])]).toEqual([false, true]);
    expect([fits(139, [replica({ copies: 1 })]), fits(140, [replica({ copies: 1 })])]).toEqual([false, true]);
  });
});
