import { SECURITY_OPTIONS_TITLE } from "@chronik/cli/testing";
import type { Command } from "commander";
import { fenced, GENERATED, page, wrap } from "./markdown.ts";

const HELP_COLUMNS = 110;
const SECURITY_OPTIONS = new RegExp(`\n${SECURITY_OPTIONS_TITLE}\n(.+\n)+`);

/** Renders the `--help` output of every visible command. */
export function cliPage(program: Command): string {
  const introduction =
    "This page contains the `--help` output of every command. [CLI output and exit codes](cli-behavior.md) " +
    "describes JSON output, signals and ports.";
  const status = program.commands.find((each) => each.name() === "status")!;
  const shared = [
    "## Options of all client commands",
    wrap(
      "Every command that has `--bootstrap-server` also has these options, which are omitted above. Commands with an " +
        "option for a user, a password or a principal accept only `--sasl-username` and `--sasl-password`.",
    ),
    fenced(SECURITY_OPTIONS.exec(helpOf(status))![0].trim(), "text"),
  ];
  return page(["# CLI reference", GENERATED, wrap(introduction), ...sections(program, []), ...shared]);
}

function helpOf(command: Command): string {
  let help = "";
  command.configureOutput({
    writeOut: (text) => {
      help += text;
    },
    getOutHelpWidth: () => HELP_COLUMNS,
    getOutHasColors: () => false,
  });
  command.outputHelp();
  return help;
}

function sections(command: Command, parents: readonly string[]): string[] {
  const path = [...parents, command.name()];
  const children = command
    .createHelp()
    .visibleCommands(command)
    .filter((child) => child.name() !== "help");
  return [
    `${path.length > 2 ? "###" : "##"} ${path.join(" ")}`,
    fenced(helpOf(command).replace(SECURITY_OPTIONS, "").trim(), "text"),
    ...children.flatMap((child) => sections(child, path)),
  ];
}
