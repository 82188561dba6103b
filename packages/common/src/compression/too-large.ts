/** Returns the only RangeError that a decoder may throw. */
export function tooLarge(bytesMax: number): RangeError {
  return new RangeError(`the batch holds more than ${bytesMax} bytes`);
}
