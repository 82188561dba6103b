/** @module-tag long */

import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";

const GUIDES = "../../../docs/libraries";

test("the first README example runs and finds the entries of earlier runs", async () => {
  const example = readmeExample(import.meta.url, "greetings.ts");
  expect(example.inReadme[0]).toBe(example.code);
  expect(await example.run(2)).toEqual([
    "written at offset 0\n0: hello\n",
    "written at offset 1\n0: hello\n1: hello\n",
  ]);
});

test("the multi-log example runs and finds the entries of earlier runs", async () => {
  const example = readmeExample(import.meta.url, "orders.ts", `${GUIDES}/wal.md`);
  expect(example.inReadme[0]).toBe(example.code);
  expect(await example.run(2)).toEqual(["on disk up to offset 1\n", "0: 42\non disk up to offset 2\n"]);
});

test("the durable log example in raft-core's guide runs and keeps counting after a restart", async () => {
  const example = readmeExample(import.meta.url, "raft-counter.ts", `${GUIDES}/raft-core.md`);
  expect(example.inReadme[0]).toBe(example.code);
  expect(await example.run(2)).toEqual(["counted from 0 to 1\n", "counted from 1 to 2\n"]);
});
