/** The text of a file, or a problem that completes the sentence "<file> …". */
export type DecodedText = { readonly text: string } | { readonly problem: string };

/**
 * Decodes UTF-8, UTF-16 with a byte-order mark (Windows), or Latin-1, which Java assumes for properties files. Valid
 * UTF-8 is decoded as UTF-8, because the same bytes would be gibberish in Latin-1.
 */
export function decodeText(bytes: Buffer): DecodedText {
  const text = decoded(bytes);
  if (!text.includes("\0")) return { text };
  return {
    problem: "contains zero bytes, so it is binary or UTF-16 without a byte-order mark; save it as UTF-8",
  };
}

function decoded(bytes: Buffer): string {
  const afterMark = bytes.subarray(2, bytes.length & ~1);
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return afterMark.toString("utf16le");
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return Buffer.from(afterMark).swap16().toString("utf16le");
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return bytes.toString("latin1");
  }
}
