/** Number of hexadecimal digits that fit exactly in a number: 52 bits. */
const DIGITS = 13;

/**
 * Converts an incarnation UUID to the number used on peer connections: its first 52 bits. Two incarnations of a node
 * collide with a probability of 1 in 2^52.
 */
export function connectionIncarnation(incarnation: string): number {
  return Number.parseInt(incarnation.slice(0, DIGITS), 16);
}
