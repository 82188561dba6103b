import { expect, it } from "vitest";
import { undoAdvice } from "./topic-commands.ts";

it("advises a command that can be copied, and that restores a whole queue", () => {
  expect(undoAdvice(["orders"])).toMatch(/run chronik restore --topic orders$/);
  expect(undoAdvice(["dlq.emails", "emails", "emails.scheduled"])).toContain("restore --topic emails; repeat that");
});
