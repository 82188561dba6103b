import { crc32c } from "@chronik/crc32c";

/** Encodes one byte per character. With {@link asciiText}, it preserves text in any encoding. */
export function asciiBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

export function asciiText(bytes: Uint8Array): string {
  let text = "";
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}

/** Encodes JSON with all non-ASCII characters escaped. */
export function asciiJson(value: unknown): Uint8Array {
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return asciiBytes(JSON.stringify(value).replace(/[\u007f-\uffff]/g, escaped));
}

/** Prefixes ASCII text with a line that has its CRC-32C. */
export function withChecksum(text: string): string {
  return `${crc32c(asciiBytes(text))}\n${text}`;
}

/** Reverses {@link withChecksum}. Returns null if the checksum does not match. */
export function withoutChecksum(checked: string): string | null {
  const text = checked.slice(checked.indexOf("\n") + 1);
  return checked === withChecksum(text) ? text : null;
}
