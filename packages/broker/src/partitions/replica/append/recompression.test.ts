import { batchCompression, encodeBatch } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { CompressionTarget } from "../../../ports.ts";
import type { Partition } from "../partition.ts";
import { type FramedBatch, frameProducedBatch } from "./produced-batch.ts";
import { Recompression } from "./recompression.ts";

const NO_LIMITS = { bytesMax: 1e9, segmentBytesMax: 1e9, zstd: true, logAppendTime: false };

function batch(valueBytes: number, codec: "gzip" | "zstd" | null = null): FramedBatch {
  const compression = { compress: (_: string, bytes: Uint8Array) => bytes, decompress: () => new Uint8Array() };
  const records = [{ timestamp: 1, key: null, value: new Uint8Array(valueBytes) }];
  const bytes = encodeBatch({ records, ...(codec && { compression: { codec, with: compression } }) });
  return frameProducedBatch(bytes, NO_LIMITS) as FramedBatch;
}

function topic(type: string): Partition {
  const compression = { type, gzipLevel: 6, zstdLevel: 4 };
  return { config: { compression, maxMessageBytes: 1000, segmentBytes: 1e9, logAppendTime: false } } as never;
}

/** The worker thread responds on demand. */
function rig(budgetBytes?: number) {
  const calls: { to: CompressionTarget; done: (batch: Uint8Array | null) => void }[] = [];
  const recompression = new Recompression(
    { recompressor: { recompress: (_, to, done) => calls.push({ to, done }) } },
    undefined,
    budgetBytes,
  );
  return { calls, recompression };
}

describe("Recompression", () => {
  it.each([
    ["producer", null, null],
    ["producer", "gzip", null],
    ["gzip", "gzip", null],
    ["uncompressed", null, null],
    ["uncompressed", "gzip", { codec: "none" }],
    ["gzip", null, { codec: "gzip", level: 6 }],
    ["zstd", "gzip", { codec: "zstd", level: 4 }],
  ] as const)("compression.type=%s converts %s to: %o", (type, codec, target) => {
    const { calls, recompression } = rig();
    const partition = topic(type);
    expect(recompression.concerns(partition, batch(10, codec))).toBe(target !== null);
    if (target === null) return;
    recompression.run(partition, batch(10, codec), () => {});
    expect(calls[0]!.to).toMatchObject(target);
  });

  it.each([undefined, { minTimestamp: 1, maxTimestamp: 1, hasAllKeys: false }])("keeps the summary %o", (summary) => {
    const { calls, recompression } = rig();
    const results: unknown[] = [];
    recompression.run(topic("zstd"), { ...batch(10, "gzip"), summary }, (result) => results.push(result));
    calls[0]!.done(batch(10, "zstd").bytes);
    expect(results).toEqual([{ ...batch(10, "zstd"), summary }]);
  });

  it("starts a batch only while the unacknowledged results are within the budget", () => {
    const { calls, recompression } = rig(1500);
    const partition = topic("uncompressed");
    const releases = [0, 1, 2, 3].map(() => recompression.run(partition, batch(10, "gzip"), () => {}));
    for (const call of calls) call.done(batch(900).bytes);
    expect(calls).toHaveLength(2);
    releases[0]!();
    releases[0]!();
    expect(calls).toHaveLength(3);
    // A rejected result holds nothing.
    calls[2]!.done(batch(2000).bytes);
    expect(calls).toHaveLength(4);
  });

  it("keeps the order of a partition's batches, and passes unreadable ones through unchanged", () => {
    const { calls, recompression } = rig();
    const partition = topic("gzip");
    const completed: string[] = [];
    const run = (name: string, framed: FramedBatch) =>
      recompression.run(partition, framed, (recompressed) => {
        completed.push(
          recompressed.kind === "framed"
            ? `${name} ${batchCompression(recompressed.header.attributes)}`
            : `${name} ${recompressed.message}`,
        );
      });
    run("slow", batch(10));
    run("unreadable", batch(10, "zstd"));
    expect(recompression.concerns(partition, batch(10, "gzip"))).toBe(true);
    run("as it should be", batch(10, "gzip"));
    run("too large now", batch(10));
    calls[2]!.done(batch(2000, "gzip").bytes);
    calls[1]!.done(null);
    expect(completed).toEqual([]);
    calls[0]!.done(batch(10, "gzip").bytes);
    expect(completed).toEqual([
      "slow gzip",
      "unreadable zstd",
      "as it should be gzip",
      expect.stringMatching(/^too large now the batch has \d+ bytes; max.message.bytes is 1000$/),
    ]);
    expect(recompression.concerns(partition, batch(10, "gzip"))).toBe(false);
  });
});
