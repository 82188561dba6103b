import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";

test("the README example registers a schema, decodes a value and exits", async () => {
  const example = readmeExample(import.meta.url, "register.ts");
  expect(example.inReadme[0]).toBe(example.code);
  expect(await example.run()).toEqual(['schema 1: {"total":42}\n']);
});
