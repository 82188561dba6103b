/** @module-tag long */

import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";

test("the first README example runs on a new directory and on an existing one", { tags: "long" }, async () => {
  const example = readmeExample(import.meta.url, "greetings.ts");
  expect(example.inReadme[0]).toBe(example.code);
  expect(await example.run(2)).toEqual(["hello\n", "hello\n"]);
});

test("the README example with custom ports runs", async () => {
  const example = readmeExample(import.meta.url, "own-ports.ts");
  expect(example.inReadme[1]).toBe(example.code);
  expect(await example.run(2)).toEqual(["ready\n", "ready\n"]);
});
