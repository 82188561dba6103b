import { expect, it } from "vitest";
import { parseRate } from "./commands.ts";

it("parses rates with and without units", () => {
  expect(["2048", "1.5k", "2MiB", "2MB/s", "1G"].map(parseRate)).toEqual([2048, 1500, 2 ** 21, 2e6, 1e9]);
  for (const text of ["", "50", "-1M", "fast", "5Mbit"]) expect(() => parseRate(text)).toThrow("such as 50MiB");
});
