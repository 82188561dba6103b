import { expect, it } from "vitest";
import { parseByteRate } from "./byte-rate.ts";

it("parses decimal and binary units", () => {
  const texts = ["1000", "500kB", "2M", "1.5MiB", "10mib/s", "1 GiB"];
  expect(texts.map(parseByteRate)).toEqual([1000, 500_000, 2_000_000, 1_572_864, 10_485_760, 2 ** 30]);
});

it.each(["", "MiB", "-1", "1e3", "10iB", "10Mbit", "1,5MB", "99999TiB"])("rejects %j", (text) => {
  expect(parseByteRate(text)).toBeNull();
});
