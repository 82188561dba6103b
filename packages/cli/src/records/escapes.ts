const ESCAPES: Readonly<Record<string, string>> = { t: "\t", n: "\n", r: "\r", 0: "\0", "\\": "\\" };

/**
 * Returns the bytes of a separator or template, in which `\t`, `\n`, `\r`, `\0`, `\\` and `\xNN` are escapes. Any other
 * backslash stands for itself.
 */
export function unescapeBytes(text: string): Buffer {
  const parts = text.split(/\\(x[\da-fA-F]{2}|[tnr0\\])/).map((part, index) => {
    if (index % 2 === 0) return Buffer.from(part);
    return part.startsWith("x") ? Buffer.from(part.slice(1), "hex") : Buffer.from(ESCAPES[part]!);
  });
  return Buffer.concat(parts);
}
