import type { Argument, Command, Option } from "commander";
import { findCommand } from "../conventions.ts";

/** The parsed command line up to the cursor. */
export interface Typed {
  /** The innermost subcommand so far. */
  readonly command: Command;
  /** The option or argument that the last word is a value of. Null if the word is an option or command name. */
  readonly target: Option | Argument | null;
  /** The last word, or its part after `--option=`. */
  readonly current: string;
  /** The `--option=` part of the last word, if any. */
  readonly prefix: string;
  /** The options already given, with their values. */
  readonly options: ReadonlyMap<Option, string>;
}

/** @param words The words after `chronik`. The last one is incomplete and may be empty. */
export function readTyped(program: Command, words: readonly string[]): Typed {
  const line = new Line(program);
  for (const word of words.slice(0, -1)) line.read(word);
  return line.end(words.at(-1) ?? "");
}

/** Parses words like commander, but never reports an error. */
class Line {
  #command: Command;
  readonly #options = new Map<Option, string>();
  /** Number of positional arguments so far. */
  #arguments = 0;
  /** The option whose value comes next, or may come. */
  #awaiting: Option | null = null;
  /** Whether `--` has ended the options. */
  #optionsEnded = false;

  constructor(program: Command) {
    this.#command = program;
  }

  read(word: string): void {
    const awaiting = this.#awaiting;
    this.#awaiting = null;
    if (awaiting !== null && (awaiting.required || !word.startsWith("-"))) this.#options.set(awaiting, word);
    else if (!this.#isOption(word)) this.#readName(word);
    else if (word === "--") this.#optionsEnded = true;
    else this.#readOption(word);
  }

  end(last: string): Typed {
    const typed = { command: this.#command, options: this.#options, current: last, prefix: "" };
    if (this.#awaiting?.required) return { ...typed, target: this.#awaiting };
    if (!this.#isOption(last)) return { ...typed, target: argumentAt(this.#command, this.#arguments) };
    const { option, value } = optionOf(this.#command, last);
    if (option === undefined || value === undefined) return { ...typed, target: null };
    return { ...typed, target: option, current: value, prefix: last.slice(0, last.length - value.length) };
  }

  /** A lone `-` is a file argument. */
  #isOption(word: string): boolean {
    return !this.#optionsEnded && word.startsWith("-") && word !== "-";
  }

  #readName(word: string): void {
    const inner = this.#arguments === 0 ? findCommand(this.#command, word) : undefined;
    if (inner === undefined) this.#arguments++;
    else this.#command = inner;
  }

  #readOption(word: string): void {
    const { option, value } = optionOf(this.#command, word);
    if (option === undefined) return;
    this.#options.set(option, value ?? "");
    if (value === undefined && (option.required || option.optional)) this.#awaiting = option;
  }
}

function optionOf(command: Command, word: string): { readonly option?: Option; readonly value?: string } {
  const [, name, value] = /^(--[^=]+)=(.*)$/s.exec(word) ?? [];
  const option = command.options.find((each) => [each.long, each.short].includes(name ?? word));
  return { ...(option && { option }), ...(value !== undefined && { value }) };
}

function argumentAt({ registeredArguments: all }: Command, position: number): Argument | null {
  const last = all.at(-1);
  return all[position] ?? (last?.variadic ? last : null);
}
