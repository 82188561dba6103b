import { expect, it } from "vitest";
import { DocumentedCommand } from "../documented-command.ts";
import { addQueueCommands } from "./commands.ts";

it.for<[line: string, message: string]>([
  ["jobs emails --state done", "Allowed choices are waiting, active, delayed, dead, completed, failed"],
])("rejects queues %s, and names the alternative", ([line, message]) => {
  const program = new DocumentedCommand().exitOverride().configureOutput({ writeErr: () => {} });
  addQueueCommands(program);
  expect(() => program.parse(["queues", ...line.split(" ")], { from: "user" })).toThrow(message);
});
