import { expect, test } from "vitest";
import { describeBacklog } from "./findings.ts";

test("a backlog that covers only some partitions names their leader", () => {
  const backlog = { topic: "jobs", groupId: "g", count: 2, state: "unattended", isRetained: false } as const;
  expect(describeBacklog({ ...backlog, partialOn: 3 }).message).toBe(
    "group g of queue jobs has 2 unfinished jobs in the partitions that node 3 leads, and no workers",
  );
});
