import { quoteForBash, readBashWords, readWords, type ShellLine } from "./shell-words.ts";
import type { Suggestion } from "./suggest.ts";

/** The completion script of a shell, and the input and output formats that it uses. */
export interface Shell {
  /** Sourced when the shell starts. */
  readonly script: string;
  readonly read: (typed: readonly string[]) => ShellLine;
  /** Returns the line that the script receives for a suggestion, or null to omit it. */
  readonly format: (suggestion: Suggestion, line: ShellLine) => string | null;
}

export const SHELL_NAMES = ["bash", "zsh", "fish"] as const;
export type ShellName = (typeof SHELL_NAMES)[number];

const BASH = `# Completion of chronik for bash. In ~/.bashrc: source <(chronik completion bash)
_chronik() {
  local line program=\${1/#\\~/$HOME} kind=""
  COMPREPLY=()
  while IFS= read -r line; do
    if [ -z "$kind" ]; then kind=$line; else COMPREPLY+=("$line"); fi
  done < <("$program" complete bash -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
  if [ "$kind" = files ]; then
    compopt -o filenames 2>/dev/null
    while IFS= read -r line; do COMPREPLY+=("$line"); done < <(compgen -f -- "$2")
  elif [ "$kind" = open ]; then
    compopt -o nospace 2>/dev/null
  fi
}
complete -F _chronik chronik
`;

const ZSH = `#compdef chronik
# Completion of chronik for zsh. In ~/.zshrc, after compinit: source <(chronik completion zsh)
_chronik() {
  local -a suggestions
  suggestions=("\${(@f)$(\${~words[1]} complete zsh -- "\${(@)words[2,CURRENT]}" 2>/dev/null)}")
  local kind=$suggestions[1]
  shift suggestions
  case $kind in
    files) _files ;;
    open) _describe chronik suggestions -S '' ;;
    words) _describe chronik suggestions ;;
  esac
}
if [ "$funcstack[1]" = _chronik ]; then _chronik "$@"; else compdef _chronik chronik; fi
`;

const FISH = `# Completion of chronik for fish. In ~/.config/fish/config.fish: chronik completion fish | source
function __chronik_complete
    set -l typed (commandline -opc)
    set -l current (commandline -ct)
    set -l suggestions ($typed[1] complete fish -- $typed[2..-1] "$current" 2>/dev/null)
    if test "$suggestions[1]" = files
        __fish_complete_path "$current"
    else
        printf '%s\\n' $suggestions[2..-1]
    end
end
complete -c chronik -f -a '(__chronik_complete)'
`;

export const SHELLS: Readonly<Record<ShellName, Shell>> = {
  bash: { script: BASH, read: readBashWords, format: quoteForBash },
  zsh: {
    script: ZSH,
    read: readWords,
    format({ word, description }) {
      const escaped = word.replace(/[:\\]/g, "\\$&");
      return description === "" ? escaped : `${escaped}:${inOneLine(description)}`;
    },
  },
  fish: { script: FISH, read: readWords, format: ({ word, description }) => `${word}\t${inOneLine(description)}` },
};

function inOneLine(text: string): string {
  return text.replaceAll(/\s+/g, " ");
}
