import { expect, it } from "vitest";
import { withGzipFallback } from "./rewrite-job.ts";

it("compresses a very large job at once, because the broker would not respond to it", async () => {
  const compressionOf = (sizeBytes: number) =>
    withGzipFallback({ value: new Uint8Array(sizeBytes) }, async (compression) => compression);
  expect([await compressionOf(1000), await compressionOf(9_000_000)]).toEqual(["none", "gzip"]);
});
