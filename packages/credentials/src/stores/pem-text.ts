import { decodeText, withLineFeeds } from "@chronik/common";

const BEGIN = "-----BEGIN ";

/**
 * Returns the text of a PEM file, or a problem that completes the sentence "<file> …". Returns null if the file has no
 * PEM block in any encoding.
 */
export function decodePem(bytes: Buffer): { readonly text: string } | { readonly problem: string } | null {
  const decoded = decodeText(bytes);
  const raw = bytes.toString("latin1");
  // The blocks are ASCII, so other bytes between them are harmless, unless they are blocks in another encoding.
  // Skipping those would silently drop a CA or a revocation list that was appended to the file.
  const text = "text" in decoded ? decoded.text : raw;
  if (countBlocks(raw.replaceAll("\0", "")) > countBlocks(text)) {
    return "problem" in decoded ? decoded : { problem: "mixes UTF-16 with another encoding; save it as UTF-8" };
  }
  return countBlocks(text) > 0 ? { text: withLineFeeds(text) } : null;
}

function countBlocks(text: string): number {
  return text.split(BEGIN).length - 1;
}
