import type { Cluster } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { findGap } from "./unreadable.ts";

/** Finds the gap that starts at offset 2, and counts the requests. */
async function probe(isCorrupt: (offset: number) => boolean): Promise<{ to: number; requests: number }> {
  let requests = 0;
  const request = async (
    _leader: number,
    _api: unknown,
    body: { topics: [{ partitions: [{ fetchOffset: number }] }] },
  ) => {
    requests++;
    const errorCode = isCorrupt(body.topics[0].partitions[0].fetchOffset) ? errorCodes.KAFKA_STORAGE_ERROR : 0;
    return { errorCode: errorCodes.NONE, responses: [{ partitions: [{ errorCode }] }] };
  };
  const { to } = await findGap({ request } as unknown as Cluster, 1, "orders", { partition: 0, offset: 2, end: 1e6 });
  return { to, requests };
}

it("ends a gap at an intact record between corrupt ones", async () => {
  expect(await probe((offset) => [2, 3, 5, 9, 17].includes(offset))).toMatchObject({ to: 4 });
});

it("finds the end of a large gap with few requests", async () => {
  const { to, requests } = await probe((offset) => offset < 123_456);
  expect(to).toBe(123_456);
  expect(requests).toBeLessThan(80);
});
