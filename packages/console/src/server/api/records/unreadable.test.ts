import type { Cluster } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it, vi } from "vitest";
import { fetchFrom } from "./fetching.ts";
import { findGap } from "./unreadable.ts";

vi.mock("./fetching.ts");

async function gapEnd(isCorrupt: (offset: number) => boolean): Promise<number> {
  vi.mocked(fetchFrom).mockReset();
  vi.mocked(fetchFrom).mockImplementation(async (_cluster, _leader, [position]) => {
    const errorCode = isCorrupt(position!.offset) ? errorCodes.KAFKA_STORAGE_ERROR : errorCodes.NONE;
    return { partitions: [{ errorCode }] } as never;
  });
  return (await findGap({} as Cluster, 1, "orders", { partition: 0, offset: 2, end: 1_000_000 })).to;
}

it("ends a gap at an intact record between corrupt ones", async () => {
  expect(await gapEnd((offset) => [2, 3, 5, 9, 17].includes(offset))).toBe(4);
});

it("finds the end of a large gap with few requests", async () => {
  expect(await gapEnd((offset) => offset < 123_456)).toBe(123_456);
  expect(vi.mocked(fetchFrom).mock.calls.length).toBeLessThan(80);
});
