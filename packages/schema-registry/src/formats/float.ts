/** Returns the number with the fewest digits that rounds to the same 32-bit float, such as 0.1 for 0.10000000149. */
export function shortestFloat(value: number): number {
  for (let digits = 1; digits <= 9; digits++) {
    const rounded = Number(value.toPrecision(digits));
    if (Object.is(Math.fround(rounded), value)) return rounded;
  }
  return value;
}
