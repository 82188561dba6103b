import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";

test("the first example in the README runs", async () => {
  const example = readmeExample(import.meta.url, "produce.ts");
  expect(example.inReadme[0]).toBe(example.code);
  expect(await example.run()).toEqual(["greetings 42\n"]);
});
