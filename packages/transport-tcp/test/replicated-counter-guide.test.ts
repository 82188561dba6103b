/** @module-tag repository */

import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";

const GUIDE = "../../../docs/libraries/replicated-counter.md";

test("the guide shows the files of the example", () => {
  const files = ["counter", "replica", "server"].map((name) =>
    readmeExample(import.meta.url, `replicated-counter/${name}.ts`, GUIDE),
  );
  expect(files[0]!.inReadme).toEqual(files.map(({ code }) => code));
});
