import { expect, it } from "vitest";
import { undoAdvice } from "./topic-commands.ts";

it("advises a command that selects this deletion, and that restores a whole queue", () => {
  expect(undoAdvice(["orders"])).toMatch(/backup list --deleted, and run chronik restore --topic orders --at <time>$/);
  expect(undoAdvice(["orders", "payments"])).toContain("restore --topic orders --at <time>; repeat that");
  expect(undoAdvice(["dlq.emails", "emails", "emails.scheduled"])).toMatch(/run chronik restore --topic emails$/);
});
