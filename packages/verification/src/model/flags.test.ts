import { expect, test } from "vitest";
import { FlagError } from "../command/arguments.ts";
import { parseModelFlags } from "./flags.ts";

test("explores every scope with its own bounds by default", () => {
  expect(parseModelFlags([])).toMatchObject({ mode: "scopes", only: "", budgets: {}, minutes: 10 });
});

test("budget flags override the bounds of the scopes", () => {
  const flags = parseModelFlags([
    "--only",
    "power",
    "--records",
    "3",
    "--power-cuts",
    "0",
    "--minutes",
    "0.5",
    "--jobs",
    "1",
  ]);
  expect(flags).toMatchObject({ only: "power", budgets: { records: 3, powerCuts: 0 }, minutes: 0.5, jobs: 1 });
});

test("parses --bugs and --help", () => {
  expect(parseModelFlags(["--bugs", "--only", "KIP"])).toMatchObject({ mode: "bugs", only: "KIP" });
  expect(parseModelFlags(["--help"]).mode).toBe("help");
});

test.each([
  [["--records", "10"], "--records takes an integer from 0 to 9"],
  [["--kills", "one"], "--kills takes"],
  [["--minutes", "0"], "--minutes takes a number above 0"],
  [["--jobs", "0"], "--jobs takes"],
  [["--bugs", "--kills", "2"], "--bugs cannot be used with budget flags"],
  [["--what"], "Unknown option"],
])("%j is rejected", (args, message) => {
  expect(() => parseModelFlags(args)).toThrow(FlagError);
  expect(() => parseModelFlags(args)).toThrow(message);
});
