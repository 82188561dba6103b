/** The text of a file, or a problem that completes the sentence "<file> …" and never quotes the file. */
export type DecodedText = { readonly text: string; readonly encoding: string } | { readonly problem: string };

export interface DecodeOptions {
  /**
   * Reads a file that is not UTF-8 and has no byte order mark as `iso-8859-1`, as Java reads properties files. Check
   * the parts that matter with {@link latin1Problem}. Default: such a file is a problem.
   */
  readonly allowLatin1?: boolean;
}

/** The bytes of a UTF-8 character outside ASCII, read as ISO-8859-1. */
const UTF8_SEQUENCE = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}/;

/** Returns the encoding that a byte order mark declares, or undefined if the bytes do not start with one. */
export function markedEncoding(bytes: Buffer): string | undefined {
  if (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf) return "utf-8";
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  return undefined;
}

/**
 * Whether UTF-16LE ends in a line of single bytes, which a decoder accepts as CJK characters. PowerShell's `>` writes
 * UTF-16LE, and other programs append to such a file. Real text does not end in five ASCII bytes and a line feed byte.
 */
export function endsInAppendedLine(encoding: string, bytes: Buffer): boolean {
  return encoding === "utf-16le" && /[ -~]{4}[ -~\r]\n$/.test(bytes.subarray(-6).toString("latin1"));
}

/** Decodes UTF-8, or UTF-16 with a byte order mark. Removes the mark, and keeps the line endings. */
export function decodeText(bytes: Buffer, { allowLatin1 = false }: DecodeOptions = {}): DecodedText {
  const marked = markedEncoding(bytes);
  const encoding = marked ?? "utf-8";
  const text = new TextDecoder(encoding).decode(bytes);
  if (text.includes("\0")) {
    const cause = "so it is binary, UTF-32, or UTF-16 without a byte order mark";
    return { problem: `contains zero bytes in line ${lineOf(text, "\0")}, ${cause}; save it as UTF-8` };
  }
  if (endsInAppendedLine(encoding, bytes)) {
    return { problem: "begins as UTF-16LE, but its last line has another encoding; save it as UTF-8" };
  }
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes), encoding };
  } catch {
    if (marked === undefined && allowLatin1) return { text: bytes.toString("latin1"), encoding: "iso-8859-1" };
    const cause = marked === undefined ? "may be in Windows-1252" : "may be truncated or mix two encodings";
    const line = lineOf(text, "\ufffd");
    return { problem: `is not valid ${encoding.toUpperCase()} in line ${line}, and ${cause}; save it as UTF-8` };
  }
}

/**
 * Checks a part of a file that was read as ISO-8859-1 for signs of another encoding.
 *
 * @returns A problem that completes the sentence "<part> …", or undefined if there is none.
 */
export function latin1Problem({ encoding }: { readonly encoding: string }, part: string): string | undefined {
  if (encoding !== "iso-8859-1") return undefined;
  if (UTF8_SEQUENCE.test(part)) return "has UTF-8 characters, but other bytes make the file ISO-8859-1";
  // Windows-1252 differs from ISO-8859-1 only here, where the latter has control characters.
  if (/[\x80-\x9f]/.test(part)) return "has Windows-1252 characters that ISO-8859-1 lacks, such as the euro sign";
  return undefined;
}

/** Returns the warning for a secret that keeps a doubtful reading, because other nodes and clients may use it. */
export function misreadSecretWarning(problem: string): string {
  return (
    `${problem}, so the secret in use may differ from what an editor shows; replace it with a new one in a UTF-8 ` +
    "file, because converting the file changes the secret"
  );
}

/** Converts CRLF and CR to LF. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r\n?/g, "\n");
}

/** Returns the number of the first line that contains a character. */
function lineOf(text: string, character: string): number {
  return withLineFeeds(text.slice(0, text.indexOf(character))).split("\n").length;
}
