import { expect, it } from "vitest";
import { subcommand } from "./command-traits.ts";
import { applyConventions } from "./conventions.ts";
import { DocumentedCommand } from "./documented-command.ts";

it("rejects a program with a command that does not declare whether it is destructive", () => {
  const program = new DocumentedCommand();
  const things = program.command("things");
  subcommand(things, "list", { isDestructive: false });
  things.command("purge");
  expect(() => applyConventions(program)).toThrow("the command purge does not declare whether it is destructive");
});
