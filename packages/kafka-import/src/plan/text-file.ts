import { readFileSync } from "node:fs";
import { systemErrorCode, UsageError } from "@chronik/common";

/**
 * Reads a text file that an operator saved: UTF-8, or UTF-16 as Windows PowerShell writes redirected output.
 *
 * @throws UsageError if the file cannot be read.
 */
export function readTextFile(path: string): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (cause) {
    const code = systemErrorCode(cause);
    if (code === undefined) throw cause;
    throw new UsageError(`cannot read ${path} (${code}); check the path and its permissions`, { cause });
  }
  // The text starts with a byte order mark or with an ASCII character, which has a zero byte in UTF-16.
  const isBigEndian = bytes[0] === 0xfe || bytes[0] === 0;
  const isLittleEndian = bytes[0] === 0xff || bytes[1] === 0;
  if (!isBigEndian && !isLittleEndian) return new TextDecoder().decode(bytes);
  if (bytes.length % 2 !== 0) throw new UsageError(`${path} is not a UTF-8 or UTF-16 text file; save it as UTF-8`);
  return new TextDecoder("utf-16le").decode(isBigEndian ? bytes.swap16() : bytes);
}
