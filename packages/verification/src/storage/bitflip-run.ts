import { checkCorruption, type FlipOutcome } from "./bitflip-check.ts";
import { SAMPLE_BYTES, type SampleDirectory, sampleDirectory } from "./bitflip-sample.ts";

export const SAMPLE_BITS = SAMPLE_BYTES * 8;

/** A range of bits in the sample directory, numbered across all files in path order. */
export interface BitRange {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
  readonly step: number;
}

/** A bit flip that went unreported. */
export interface SilentBit {
  readonly bit: number;
  readonly path: string;
  readonly position: number;
  readonly message: string;
}

export interface BitRangeResult {
  /** Keyed by `<file kind>/<outcome>`. */
  readonly counts: ReadonlyMap<string, number>;
  readonly silent: readonly SilentBit[];
}

let sample: SampleDirectory | null = null;

/** Flips bits one at a time. */
export function runBits({ from, to, step }: BitRange): BitRangeResult {
  sample ??= sampleDirectory();
  const counts = new Map<string, number>();
  const silent: SilentBit[] = [];
  let start = 0;
  for (const [path, bytes] of sample.disk.files()) {
    const end = start + bytes.length * 8;
    const first = start > from ? from + Math.ceil((start - from) / step) * step : from;
    for (let bit = first; bit < Math.min(to, end); bit += step) {
      const position = (bit - start) >>> 3;
      const outcome = flip(sample, { path, position, mask: 1 << ((bit - start) & 7) });
      if (typeof outcome !== "string") silent.push({ bit, path, position, message: outcome.message });
      const key = `${kindOf(path)}/${typeof outcome === "string" ? outcome : "SILENT"}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
    start = end;
  }
  return { counts, silent };
}

function flip(directory: SampleDirectory, at: { path: string; position: number; mask: number }): FlipOutcome | Error {
  try {
    return checkCorruption(directory, at.path, (disk) => disk.rot(at.path, at.position, at.mask));
  } catch (error) {
    return error as Error;
  }
}

function kindOf(path: string): string {
  const name = path.slice(path.lastIndexOf("/") + 1);
  if (path.startsWith("/data/raft/")) return "Raft journal";
  if (/^\d+\./.test(name)) return `.${name.slice(name.indexOf(".") + 1)}`;
  return name;
}
