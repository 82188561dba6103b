import { expect, it } from "vitest";
import { warnOfMissingBinaries } from "./native-parts.ts";

it("names each library whose binary is missing, and no other", () => {
  const lines: string[] = [];
  const logger = { warn: (message: string) => lines.push(message) };
  warnOfMissingBinaries(logger);
  expect(lines).toEqual([]);
  warnOfMissingBinaries(logger, (name) => {
    if (name === "snappy") throw new Error("Cannot find module '@napi-rs/snappy-linux-x64-gnu'");
  });
  expect(lines).toEqual([expect.stringMatching(/^the native part of snappy is not installed for /)]);
});
