import { Command } from "commander";
import { expect, it } from "vitest";
import { subcommand } from "./command-traits.ts";
import { applyConventions } from "./conventions.ts";

it("rejects a program with a command that does not declare whether it is destructive", () => {
  const program = new Command();
  const things = program.command("things");
  subcommand(things, "list", { isDestructive: false });
  things.command("purge");
  expect(() => applyConventions(program)).toThrow("the command purge does not declare whether it is destructive");
});
