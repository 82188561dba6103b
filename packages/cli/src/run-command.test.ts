import { expect, it } from "vitest";
import { parseNumber } from "./run-command.ts";

it("distinguishes a number that is too large from an invalid one", () => {
  expect(parseNumber("9007199254740991")).toBe(Number.MAX_SAFE_INTEGER);
  expect(() => parseNumber("9223372036854775807")).toThrow("at most 9007199254740991");
  expect(() => parseNumber("-1")).toThrow("non-negative integer");
});
