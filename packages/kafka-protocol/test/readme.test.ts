import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";

test("the first example in the README runs", async () => {
  const example = readmeExample(import.meta.url, "produce.ts");
  expect(example.inReadme[0]).toBe(example.code);
  expect(await example.run()).toEqual(["greetings 42\n"]);
});

test("the README example that reads record batches runs", async () => {
  const example = readmeExample(import.meta.url, "batches.ts");
  expect(example.inReadme[1]).toBe(example.code);
  expect(await example.run()).toEqual(["7 a\n8 b\n"]);
});
