/** Returns the number with the fewest digits that rounds to the same 32-bit float, such as 0.1 for 0.10000000149. */
export function shortestFloat(value: number): number {
  for (let digits = 1; digits <= 9; digits++) {
    const rounded = Number(value.toPrecision(digits));
    // Some readers round the digits to a double first, and others directly to a float.
    if (Object.is(Math.fround(rounded), value) && parseFloat32(String(rounded)) === value) return rounded;
  }
  return value;
}

/** Rounds a decimal number to the nearest 32-bit float. Rounding to a double first can create a tie between two. */
export function parseFloat32(text: string): number {
  const double = Number(text);
  const size = Math.abs(double);
  const below = Math.fround(size * (1 - Number.EPSILON));
  const above = Math.fround(size * (1 + Number.EPSILON));
  if (below === above || size !== (below + Math.min(above, 2 ** 128)) / 2) return Math.fround(double);
  // A tie is a multiple of 2^-150 and never a power of ten, so the significant digits decide.
  const tie = String(BigInt(size * 2 ** 150) * 5n ** 150n);
  const digits = text.replace(/^[-0.]+|\.|e.*/gi, "").padEnd(tie.length, "0");
  if (digits === tie.padEnd(digits.length, "0")) return Math.fround(double);
  return Math.sign(double) * (digits < tie ? below : above);
}
