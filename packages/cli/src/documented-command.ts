import { Command, Help, type HelpContext, type Option } from "commander";

export interface Example {
  /** What the example does, starting with a verb. */
  readonly comment: string;
  /** A shell command line. */
  readonly line: string;
}

/** A paragraph of Markdown, in which only code spans are used, and the terms that it introduces. */
export interface Detail {
  readonly text: string;
  /** The meaning of each term. */
  readonly terms: Readonly<Record<string, string>>;
}

const DEFAULT_COLUMNS = 80;

/** A command with details and examples. Both `--help` and the CLI reference in the manual are made from them. */
export class DocumentedCommand extends Command {
  declare readonly commands: readonly DocumentedCommand[];
  readonly details: Detail[] = [];
  readonly examples: Example[] = [];

  /** Adds a paragraph, which is followed by a list if there are terms. */
  detail(text: string, terms: Detail["terms"] = {}): this {
    this.details.push({ text, terms });
    return this;
  }

  /** Adds an example. The first one also appears in the help of the command's group. */
  example(comment: string, line: string): this {
    this.examples.push({ comment, line });
    return this;
  }

  override createCommand(name?: string): DocumentedCommand {
    return new DocumentedCommand(name);
  }

  override createHelp(): Help {
    return new ChronikHelp();
  }

  override helpInformation(context?: HelpContext): string {
    const help = this.createHelp();
    help.helpWidth = this.configureOutput().getOutHelpWidth?.() ?? DEFAULT_COLUMNS;
    const blocks = [...this.details.map((detail) => formatDetail(detail, help)), ...this.#exampleBlocks()];
    return [super.helpInformation(context), ...blocks.map((block) => `${block}\n`)].join("\n");
  }

  #exampleBlocks(): string[] {
    const own = this.examples.map(({ comment, line }) => `  # ${comment}\n  ${line}`).join("\n\n");
    const text = own || this.commands.flatMap(({ examples: [first] }) => (first ? `  ${first.line}` : [])).join("\n");
    return text === "" ? [] : [`Examples:\n${text}`];
  }
}

class ChronikHelp extends Help {
  /** Omits the empty list that a repeatable option starts with. */
  override optionDescription(option: Option): string {
    return super.optionDescription(option).replace(" (default: [])", "");
  }
}

function formatDetail({ text, terms }: Detail, help: Help): string {
  const width = Math.max(0, ...Object.keys(terms).map((term) => term.length));
  const items = Object.entries(terms).map(([term, meaning]) => help.formatItem(term, width, meaning, help));
  return [help.boxWrap(text, help.helpWidth ?? DEFAULT_COLUMNS), ...items].join("\n");
}
