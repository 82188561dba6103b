const SEGMENT = /^\d{20}\.log$/;

/** Returns Kafka's file name for the segment with this base offset. */
export function segmentName(baseOffset: number): string {
  return `${String(baseOffset).padStart(20, "0")}.log`;
}

export function isSegmentName(name: string): boolean {
  return SEGMENT.test(name);
}
