/* Compares `@chronik/crc32c` with `@node-rs/crc32`, in short alternating turns in this process. */
import { randomBytes } from "node:crypto";
import { crc32c as referenceCrc32c } from "@node-rs/crc32";
import { median } from "../../shared/statistics.ts";
import { CHRONIK, NODE_RS } from "./ceilings.ts";
import type { Measured } from "./clusters.ts";
import type { Turn } from "./summary.ts";

export const CHECKSUM_CASES = {
  medium: "CRC-32C of 64 KB",
  large: "CRC-32C of 1 MB",
  worst: "CRC-32C, the size from 6 KB to 1 MB with the lowest ratio",
} as const;

const KIB = 1024;
/** Folding starts at 6 KiB. Below that, the lowest ratio would mostly be noise between runs of identical code. */
const SIZES = [6 * KIB, 7 * KIB, 8 * KIB, 16 * KIB, 32 * KIB - 1, ...[32, 64, 128, 256, 512, 1024].map((n) => n * KIB)];
const WARM_UP_ROUNDS = 10;
const ROUNDS = 41;
const TURN_MS = 5;
/** Enough that reading the clock is negligible. */
const BYTES_PER_CLOCK_READ = 256 * KIB;

type Crc32c = (bytes: Buffer, seed: number) => number;

/** Median speeds in GB/s. */
interface Comparison {
  readonly size: number;
  readonly ours: number;
  readonly theirs: number;
}

/** @throws Error if the two implementations disagree. */
export async function measureChecksums(): Promise<Measured> {
  const { crc32c } = await import("../../../../packages/crc32c/src/index.ts");
  const results = SIZES.map((size) => compare(crc32c, size));
  const ratioOf = ({ ours, theirs }: Comparison): number => ours / theirs;
  const turnsOf = (name: string, { ours, theirs }: Comparison): Turn[] => {
    const shared = { case: name, cpuSPerGb: Number.NaN, stolen: Number.NaN };
    return [
      { ...shared, contender: CHRONIK, value: ours },
      { ...shared, contender: NODE_RS, value: theirs },
    ];
  };
  const turns = [
    ...turnsOf(CHECKSUM_CASES.medium, results[SIZES.indexOf(64 * KIB)]!),
    ...turnsOf(CHECKSUM_CASES.large, results[SIZES.indexOf(KIB * KIB)]!),
    ...turnsOf(CHECKSUM_CASES.worst, results.toSorted((a, b) => ratioOf(a) - ratioOf(b))[0]!),
  ];
  const ratios = results.map((each) => `${formatSize(each.size)} ${ratioOf(each).toFixed(2)}`);
  const notes = [`CRC-32C, ratio to ${NODE_RS} after a fixed warm-up: ${ratios.join(", ")}`];
  return { turns, warmUps: [], clusters: [], notes };
}

function compare(crc32c: Crc32c, size: number): Comparison {
  const bytes = randomBytes(size);
  if (crc32c(bytes, 0) !== referenceCrc32c(bytes, 0)) throw new Error(`the checksums of ${size} bytes differ`);
  const sides = [crc32c, referenceCrc32c].map((checksum) => ({ checksum, speeds: [] as number[] }));
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
    for (const { checksum, speeds } of round % 2 === 0 ? sides : sides.toReversed()) {
      const speed = measureSpeed(checksum, bytes);
      if (round >= 0) speeds.push(speed);
    }
  }
  return { size, ours: median(sides[0]!.speeds), theirs: median(sides[1]!.speeds) };
}

function measureSpeed(checksum: Crc32c, bytes: Buffer): number {
  const startMs = performance.now();
  let total = 0;
  // Each result seeds the next call, so that the compiler cannot drop any.
  let seed = 0;
  while (performance.now() - startMs < TURN_MS) {
    for (const end = total + BYTES_PER_CLOCK_READ; total < end; total += bytes.length) seed = checksum(bytes, seed);
  }
  return total / 1e6 / (performance.now() - startMs);
}

function formatSize(size: number): string {
  if (size % KIB !== 0) return `${size} B`;
  return size < KIB * KIB ? `${size / KIB} KB` : `${size / KIB / KIB} MB`;
}
