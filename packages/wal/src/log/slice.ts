/** Returns bytes `[from, to)` of the concatenation of `buffers`, without copying. */
export function slice(buffers: readonly Uint8Array[], from: number, to: number): Uint8Array[] {
  const parts: Uint8Array[] = [];
  let start = 0;
  for (const bytes of buffers) {
    const end = start + bytes.length;
    // Buffers that are included whole keep their identity.
    if (start >= from && end <= to && bytes.length > 0) parts.push(bytes);
    else if (end > from && start < to)
      parts.push(bytes.subarray(Math.max(0, from - start), Math.min(bytes.length, to - start)));
    start = end;
  }
  return parts;
}
