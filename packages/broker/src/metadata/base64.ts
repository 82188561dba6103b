import protobuf from "./protobuf.ts";

const { base64 } = protobuf.util;

export function toBase64(bytes: Uint8Array): string {
  return base64.encode(bytes, 0, bytes.length);
}

/** Throws if the text is not valid base64. */
export function fromBase64(text: string): Uint8Array {
  const bytes = new Uint8Array(base64.length(text));
  base64.decode(text, bytes, 0);
  return bytes;
}
