import { readFileSync } from "node:fs";
import { plant } from "@chronik/testkit/proofs";
import { describe, expect, test } from "vitest";
import { PLANTED_BUGS } from "./planted-bugs.ts";

describe("injected bugs", () => {
  test.each(PLANTED_BUGS)("$name", (bug) => {
    expect(plant(bug).size).toBe(1);
  });

  test("have unique names", () => {
    expect(new Set(PLANTED_BUGS.map(({ name }) => name)).size).toBe(PLANTED_BUGS.length);
    expect(PLANTED_BUGS.length).toBeGreaterThanOrEqual(20);
  });

  test.each(PLANTED_BUGS.flatMap((bug) => bug.test ?? []))("$name is a test", ({ file, name }) => {
    const source = readFileSync(new URL(`../../../../${file}`, import.meta.url), "utf8");
    expect(source).toContain(`"${name}"`);
  });
});
