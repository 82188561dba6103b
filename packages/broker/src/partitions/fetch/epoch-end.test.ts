import { expect, it } from "vitest";
import type { Partition } from "../replica/partition.ts";
import { epochEnd } from "./epoch-end.ts";

it("reports a loss among tiered records, whose epochs the log no longer has", () => {
  const replica = { logStartOffset: 70, endOffsetForEpoch: () => undefined };
  const image = { losses: [{ leaderEpoch: 1, endOffset: 45 }] };
  const endOf = (startOffset: number, epoch: number) =>
    epochEnd({ replica, image, startOffset } as unknown as Partition, epoch)?.endOffset;
  expect([endOf(0, 0), endOf(0, 1), endOf(50, 0), endOf(70, 0)]).toEqual([45, 70, 50, 70]);
});

it("reports no loss of tiered records that a later election has brought back", () => {
  const replica = { logStartOffset: 70, endOffsetForEpoch: () => undefined };
  const image = { losses: [{ leaderEpoch: 4, endOffset: 7, returned: { lastEpoch: 0, endOffset: 65 } }] };
  expect(epochEnd({ replica, image, startOffset: 0 } as unknown as Partition, 0)).toEqual({ epoch: 0, endOffset: 65 });
});
