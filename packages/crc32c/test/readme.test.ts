import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";

test("the first example in the README runs", async () => {
  const example = readmeExample(import.meta.url, "check.ts");
  expect(example.inReadme[0]).toBe(example.code);
  expect(await example.run()).toEqual(["e3069283\ne3069283\ne3069283\n"]);
});
