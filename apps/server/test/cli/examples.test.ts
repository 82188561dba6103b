import type { DocumentedCommand } from "@chronik/cli";
import { type Command, CommanderError } from "commander";
import { describe, expect, it } from "vitest";
import { createProgram } from "../../src/commands/program.ts";
import { commandsOf } from "../manual/markdown.ts";
import { pathOf, subcommandsOf } from "../reference/cli-pages.ts";
import { fenced } from "../reference/markdown.ts";

function descendantsOf(command: DocumentedCommand): DocumentedCommand[] {
  return [command, ...subcommandsOf(command).flatMap(descendantsOf)];
}

/** Parses each use of `chronik` in a shell line without running it, and returns the commands that it selects. */
function selectedBy(line: string): string[] {
  const uses = commandsOf({ path: "", text: fenced(line, "sh") }).filter((words) => words.includes("chronik"));
  const selected: string[] = [];
  for (const words of uses) {
    const program = createProgram("0.0.0");
    for (const command of descendantsOf(program)) {
      command.exitOverride().configureOutput({ writeOut() {}, writeErr() {}, outputError() {} });
      if (command.commands.length === 0) command.action(() => void selected.push(pathOf(command)));
    }
    parse(program, words.slice(words.indexOf("chronik") + 1));
  }
  return selected;
}

function parse(program: Command, words: readonly string[]): void {
  const unquoted = words.map((word) => word.replace(/^(["'])(.*)\1$/, "$2"));
  try {
    program.parse(unquoted, { from: "user" });
  } catch (error) {
    // Commander also throws after it has printed the help.
    if (!(error instanceof CommanderError && error.exitCode === 0)) throw error;
  }
}

function helpOf(command: Command): string {
  return command.configureOutput({ getOutHelpWidth: () => 80, getOutHasColors: () => false }).helpInformation();
}

describe("the examples in the help", () => {
  const program = createProgram("0.0.0");
  const all = descendantsOf(program);
  const runnable = all.filter((command) => command.commands.length === 0);

  it.each(runnable.map((command) => [pathOf(command), command] as const))("of %s exist and parse", (path, command) => {
    expect(command.examples).not.toEqual([]);
    for (const { comment, line } of command.examples) {
      expect(selectedBy(line), line).toContain(path);
      expect(helpOf(command)).toContain(`\n  # ${comment}\n  ${line}\n`);
    }
  });

  it("of the program and of its groups parse", () => {
    const lines = all.filter((command) => !runnable.includes(command)).flatMap(({ examples }) => examples);
    expect(lines).not.toEqual([]);
    for (const { line } of lines) expect(() => selectedBy(line), line).not.toThrow();
  });

  it("of a group are the first example of each of its commands", () => {
    expect(helpOf(program.commands.find((each) => each.name() === "features")!)).toMatch(
      /\nExamples:\n {2}chronik features describe\n {2}chronik features hold\n {2}chronik features finalize\n$/,
    );
  });

  it.each([
    ["chronik topics list --gone", "unknown option '--gone'"],
    ["chronik topics describe", "missing required argument 'topic'"],
    ["chronik groups reset billing --to soon", "argument 'soon' is invalid"],
    ["echo x | chronik consume orders --last --group billing", "cannot be used with"],
  ])("may not be %s", (line, problem) => {
    expect(() => selectedBy(line)).toThrow(problem);
  });
});
