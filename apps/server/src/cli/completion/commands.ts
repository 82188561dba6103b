import type { Command, Option } from "commander";
import type { ClusterFlags } from "../client/with-cluster.ts";
import { loadClientCommands } from "../load-client-commands.ts";
import { endingWithUsage, run } from "../run-command.ts";
import { SHELL_NAMES, SHELLS, type ShellName } from "./shells.ts";
import { type AskNames, suggest } from "./suggest.ts";

/** `chronik completion`, and what the scripts that it prints run when somebody presses Tab. */
export function addCompletionCommand(program: Command): void {
  endingWithUsage(program.command("completion"))
    .description("print a script by which a shell completes commands, options, and names of topics and groups")
    .addArgument(program.createArgument("<shell>").choices(SHELL_NAMES))
    .addHelpText("after", HELP)
    .action((shell: ShellName) =>
      run((output) => {
        for (const line of SHELLS[shell].script.trimEnd().split("\n")) output.line(line);
        return 0;
      }),
    );
  endingWithUsage(program.command("complete", { hidden: true }))
    .addArgument(program.createArgument("<shell>").choices(SHELL_NAMES))
    .argument("[word...]")
    .action((shell: ShellName, words: readonly string[]) =>
      run(async (output) => {
        for (const line of await answer(program, shell, words)) output.line(line);
        return 0;
      }),
    );
}

/** First what follows: `words`, `open` for words behind which no space is to come, or `files`, which the shell finds itself. */
export async function answer(
  program: Command,
  shellName: ShellName,
  typed: readonly string[],
  askNames: AskNames = askCluster,
): Promise<readonly string[]> {
  const { read, format } = SHELLS[shellName];
  const line = read(typed);
  const found = await suggest(program, line.words, askNames);
  if (found === "files") return [found];
  const isOpen = found.some((each) => each.isOpen);
  return [isOpen ? "open" : "words", ...found.flatMap((each) => format(each, line) ?? [])];
}

const askCluster: AskNames = async (which, options) => {
  const flags: Record<string, unknown> = {};
  for (const [option, value] of options) flags[option.attributeName()] = parsed(option, value);
  const commandConfig = flags.commandConfig ?? process.env.CHRONIK_COMMAND_CONFIG;
  return (await loadClientCommands()).readClusterNames(which, { ...flags, commandConfig } as ClusterFlags);
};

/** Undefined where it is mistyped. */
function parsed(option: Option, value: string): unknown {
  try {
    return option.parseArg?.(value, undefined as never) ?? value;
  } catch {
    return undefined;
  }
}

const HELP = `
For bash, in ~/.bashrc:                       source <(chronik completion bash)
For zsh, in ~/.zshrc, behind compinit:        source <(chronik completion zsh)
For fish, in ~/.config/fish/config.fish:      chronik completion fish | source`;
