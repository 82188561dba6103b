/** @module-tag repository */

import { readFileSync } from "node:fs";
import { injectBug } from "@chronik/testkit/verification";
import { describe, expect, test } from "vitest";
import { INJECTED_BUGS } from "./injected-bugs.ts";

describe("injected bugs", () => {
  test.each(INJECTED_BUGS)("$name", (bug) => {
    expect(injectBug(bug).size).toBe(1);
  });

  test("have unique names", () => {
    expect(new Set(INJECTED_BUGS.map(({ name }) => name)).size).toBe(INJECTED_BUGS.length);
    expect(INJECTED_BUGS.length).toBeGreaterThanOrEqual(20);
  });

  test.each(INJECTED_BUGS.flatMap((bug) => bug.test ?? []))("$name is a test", ({ file, name }) => {
    const source = readFileSync(new URL(`../../../../${file}`, import.meta.url), "utf8");
    expect(source).toContain(`"${name}"`);
  });
});
