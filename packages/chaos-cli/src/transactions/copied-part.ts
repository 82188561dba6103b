/**
 * One record of a transaction. Each transaction copies one input into `PART_COUNT` parts, and the last part goes to the
 * same partition as the first. Inputs are numbered from 0, and the transaction commits the next input as its offset.
 */
export interface CopiedPart {
  /** Producer index, from 0. */
  readonly producer: number;
  readonly input: number;
  /** Unique among a producer's transactions. */
  readonly attempt: number;
  /** From 0. */
  readonly part: number;
  /** Whether the transaction will be aborted. */
  readonly doomed: boolean;
}

export const PARTITION_COUNT = 6;
export const PART_COUNT = 4;

const VALUE = /^producer (\d+), input (\d+), attempt (\d+), part (\d+)(, doomed)?$/;

export function formatPart({ producer, input, attempt, part, doomed }: CopiedPart): string {
  return `producer ${producer}, input ${input}, attempt ${attempt}, part ${part}${doomed ? ", doomed" : ""}`;
}

/** Returns undefined for a value that no producer writes. */
export function parsePart(value: string): CopiedPart | undefined {
  const match = VALUE.exec(value);
  if (match === null) return undefined;
  const [producer, input, attempt, part] = match.slice(1, 5).map(Number) as [number, number, number, number];
  return { producer, input, attempt, part, doomed: match[5] !== undefined };
}

export function partitionOf({ producer, input, part }: Pick<CopiedPart, "producer" | "input" | "part">): number {
  return (producer + input + (part % (PART_COUNT - 1))) % PARTITION_COUNT;
}
