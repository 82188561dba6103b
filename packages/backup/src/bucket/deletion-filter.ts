/**
 * A Bloom filter of the names and the deletion times of a final point's topics, as hexadecimal digits. It is a part of
 * the point's key, so that a listing tells a restore which of thousands of final points it has to read.
 */
import { crc32c } from "@chronik/crc32c";
import type { DeletedTopic } from "./point.ts";

const DIGITS_PER_TOPIC = 16;
/** In a directory, the whole key must fit into a file name of 255 bytes. */
const DIGITS_MAX = 128;
const HASHES = 4;

export function deletionFilter(topics: readonly DeletedTopic[]): string {
  const digits = new Uint8Array(Math.min(DIGITS_MAX, DIGITS_PER_TOPIC * topics.length));
  for (const entry of topics.flatMap(({ name, timeMs }) => [name, timeMs])) {
    for (const bit of bitsOf(entry, digits.length)) digits[bit >>> 2]! |= 1 << (bit & 3);
  }
  return Array.from(digits, (digit) => digit.toString(16)).join("");
}

/** Returns false only if no topic of the filter has this name, or this deletion time. */
export function mayContain(filter: string, entry: string | number): boolean {
  return bitsOf(entry, filter.length).every((bit) => Number.parseInt(filter[bit >>> 2]!, 16) & (1 << (bit & 3)));
}

function bitsOf(entry: string | number, digitCount: number): number[] {
  let hash = crc32c(new TextEncoder().encode(JSON.stringify(entry)));
  return Array.from({ length: HASHES }, () => {
    hash = Math.imul(hash ^ (hash >>> 15), 0x9e3779b1) + 1;
    return (hash >>> 16) % (4 * digitCount);
  });
}
