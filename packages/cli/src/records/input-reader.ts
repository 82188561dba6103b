import { isUtf8 } from "node:buffer";
import { BadInput, systemErrorCode, UsageError } from "@chronik/common";
import { unescapeBytes } from "./escapes.ts";
import { normalizeLineEndings } from "./line-endings.ts";
import { type Line, NEWLINE, splitLines } from "./lines.ts";
import { INVALID_DATA, toUtf8 } from "./to-utf8.ts";

export interface InputFlags {
  readonly delimiter?: string;
  readonly wholeFile?: true;
  readonly encoding?: string;
  readonly keepBlank?: true;
  readonly json?: true;
}

const BINARY = "binary";
const CR = 0x0d;
const WHITESPACE = Buffer.from(" \t\r\n");

/**
 * Splits the input of `chronik produce` into one piece per record. Text is converted to UTF-8, gets LF line endings, is
 * split and is validated. Binary input is only split.
 */
export class InputReader {
  readonly #flags: InputFlags;
  readonly #delimiter: Buffer | null;
  readonly #encoding: string;
  /** Number of blank lines that were skipped. */
  skipped = 0;
  /** The first line that contains a carriage return as data, which may be a sign of mixed line endings. */
  lineWithReturn: number | null = null;

  /** @throws UsageError */
  constructor(flags: InputFlags) {
    const { delimiter = "\n", wholeFile, json, encoding = wholeFile && !json ? BINARY : "utf-8" } = flags;
    if (delimiter === "") throw new UsageError("--delimiter is empty; to write one record, use --whole-file");
    this.#flags = flags;
    this.#delimiter = wholeFile ? null : unescapeBytes(delimiter);
    this.#encoding = encoding === BINARY ? BINARY : encodingNamed(encoding);
  }

  /** @throws BadInput if the input is not text, after yielding the lines before the one that it names. */
  async *read(input: AsyncIterable<Buffer>): AsyncGenerator<Line[]> {
    const delimiter = this.#delimiter;
    if (this.#encoding === BINARY) return yield* splitLines(input, delimiter);
    const { encoding, chunks } = await toUtf8(input, this.#encoding);
    const keepsLineEndings = delimiter === null || delimiter.includes(CR);
    let lastNumber = 0;
    try {
      for await (const lines of splitLines(keepsLineEndings ? chunks : normalizeLineEndings(chunks), delimiter)) {
        const invalid = lines.find(({ bytes }) => !this.#isText(bytes));
        const valid = invalid === undefined ? lines : lines.slice(0, lines.indexOf(invalid));
        yield delimiter === null ? valid : this.#withoutBlanks(valid);
        if (invalid !== undefined) throw notText(invalid);
        lastNumber = lines.at(-1)?.number ?? lastNumber;
      }
    } catch (error) {
      if (systemErrorCode(error) !== INVALID_DATA) throw error;
      // The decoder rejects a whole chunk, and does not report the position.
      throw new BadInput(
        `line ${lastNumber + 1} or a later one is not valid ${encoding.toUpperCase()}, so the input is truncated or ` +
          "has another encoding; save it as UTF-8, or keep the bytes with --encoding binary",
      );
    }
  }

  /** NUL is valid UTF-8, but almost always means that the input has another encoding. */
  #isText(bytes: Buffer): boolean {
    return isUtf8(bytes) && (this.#flags.encoding !== undefined || !bytes.includes(0));
  }

  #withoutBlanks(lines: readonly Line[]): Line[] {
    const kept: Line[] = [];
    for (const line of lines) {
      // With a custom delimiter, the newline that ends the file is not part of the last record.
      const endsFile = line.isUnterminated && line.bytes.at(-1) === NEWLINE[0];
      const bytes = endsFile ? line.bytes.subarray(0, -1) : line.bytes;
      if (endsFile && bytes.length === 0) continue;
      if (!this.#flags.keepBlank && bytes.every((byte) => WHITESPACE.includes(byte))) this.skipped++;
      else kept.push({ bytes, number: line.number });
      if (this.lineWithReturn === null && bytes.includes(CR)) this.lineWithReturn = line.number;
    }
    return kept;
  }
}

/** Returns the standard name of an encoding. Also accepts the name `utf16le`, which Node.js uses. */
function encodingNamed(label: string): string {
  try {
    return new TextDecoder(label.replace(/^utf16/i, "utf-16")).encoding;
  } catch {
    throw new UsageError(`unknown --encoding ${label}; use a name like utf-8, utf-16le or windows-1252, or binary`);
  }
}

function notText({ bytes, number }: Line): BadInput {
  const [cause, remedy] = bytes.includes(0)
    ? ["contains NUL bytes, so the input is binary, UTF-32, or UTF-16 without a byte order mark", "save it as UTF-8"]
    : ["is not valid UTF-8", "specify the encoding, such as --encoding windows-1252"];
  const advice = `${remedy}, or keep the bytes with --encoding binary`;
  return new BadInput(`line ${number} ${cause}; ${advice}`);
}
