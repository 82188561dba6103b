import type { Option } from "commander";
import { subcommand } from "../command-traits.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { loadClientCommands } from "../load-client-commands.ts";
import { run } from "../run-command.ts";
import type { ClusterFlags } from "../with-cluster.ts";
import { SHELL_NAMES, SHELLS, type ShellName } from "./shells.ts";
import { type FetchNames, suggest } from "./suggest.ts";

/** Adds `chronik completion`, and the hidden `chronik complete` that the generated scripts call. */
export function addCompletionCommand(program: DocumentedCommand): void {
  subcommand(program, "completion", { isDestructive: false })
    .description("Print a shell completion script for commands, options, topics and groups")
    .addArgument(program.createArgument("<shell>", "The shell that loads the script").choices(SHELL_NAMES))
    .example("For bash, add this to ~/.bashrc", "source <(chronik completion bash)")
    .example("For zsh, add this to ~/.zshrc, after compinit", "source <(chronik completion zsh)")
    .example("For fish, add this to ~/.config/fish/config.fish", "chronik completion fish | source")
    .action((shell: ShellName) =>
      run((output) => {
        for (const line of SHELLS[shell].script.trimEnd().split("\n")) output.line(line);
        return 0;
      }),
    );
  subcommand(program, "complete", { isDestructive: false, isHidden: true })
    .addArgument(program.createArgument("<shell>").choices(SHELL_NAMES))
    .argument("[word...]")
    .action((shell: ShellName, words: readonly string[]) =>
      run(async (output) => {
        for (const line of await completionLines(program, shell, words)) output.line(line);
        return 0;
      }),
    );
}

/**
 * Returns the lines for the completion script. The first is `words`, `open` (no space after the word) or `files` (the
 * shell completes paths).
 */
export async function completionLines(
  program: DocumentedCommand,
  shellName: ShellName,
  typed: readonly string[],
  fetchNames: FetchNames = fetchFromCluster,
): Promise<readonly string[]> {
  const { read, format } = SHELLS[shellName];
  const line = read(typed);
  const found = await suggest(program, line.words, fetchNames);
  if (found === "files") return [found];
  const isOpen = found.some((each) => each.isOpen);
  return [isOpen ? "open" : "words", ...found.flatMap((each) => format(each, line) ?? [])];
}

const fetchFromCluster: FetchNames = async (which, options) => {
  const flags: Record<string, unknown> = {};
  for (const [option, value] of options) flags[option.attributeName()] = parsed(option, value);
  // With an invalid address, the credentials would go to the default one.
  if ("bootstrapServer" in flags && flags.bootstrapServer === undefined) return [];
  return (await loadClientCommands()).readClusterNames(which, flags as ClusterFlags);
};

/** Returns undefined if the value is invalid. */
function parsed(option: Option, value: string): unknown {
  if (option.isBoolean()) return true;
  try {
    return option.parseArg?.(value, undefined as never) ?? value;
  } catch {
    return undefined;
  }
}
