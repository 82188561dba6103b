import type { Command } from "commander";
import { fenced, GENERATED, page, wrap } from "./markdown.ts";

const HELP_COLUMNS = 110;

/** Renders the `--help` output of every visible command. */
export function cliPage(program: Command): string {
  const introduction =
    "This page contains the `--help` output of every command. [CLI output and exit codes](cli-behavior.md) " +
    "describes JSON output, signals and ports.";
  return page(["# CLI reference", GENERATED, wrap(introduction), ...sections(program, [])]);
}

function sections(command: Command, parents: readonly string[]): string[] {
  const path = [...parents, command.name()];
  let help = "";
  command.configureOutput({
    writeOut: (text) => {
      help += text;
    },
    getOutHelpWidth: () => HELP_COLUMNS,
    getOutHasColors: () => false,
  });
  command.outputHelp();
  const children = command
    .createHelp()
    .visibleCommands(command)
    .filter((child) => child.name() !== "help");
  return [
    `${path.length > 2 ? "###" : "##"} ${path.join(" ")}`,
    fenced(help.trim(), "text"),
    ...children.flatMap((child) => sections(child, path)),
  ];
}
