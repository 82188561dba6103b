import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";

test("the first example in the README runs, in two processes", async () => {
  const example = readmeExample(import.meta.url, "two-processes.ts");
  expect(example.inReadme[0]).toBe(example.code);
  const [printed = ""] = await example.run();
  // A heartbeat is resent if its response is late.
  expect(new Set(printed.trim().split("\n"))).toEqual(
    new Set(["node 2 received a heartbeatRequest from node 1", "node 1 received a heartbeatResponse from node 2"]),
  );
});
