import { fileURLToPath } from "node:url";
import { runTasks } from "../command/run-tasks.ts";
import { type BitRange, type BitRangeResult, SAMPLE_BITS, type SilentBit } from "./bitflip-run.ts";
import type { BitflipFlags } from "./flags.ts";

const WORKER = fileURLToPath(new URL("bitflip-worker.ts", import.meta.url));
/** Number of bit flips per worker task. */
const BITS_PER_TASK = 1000;
const TASK_MS_MAX = 300_000;
const SILENT_SHOWN_MAX = 20;
const OUTCOMES = ["same", "refused", "quarantined", "SILENT"] as const;

/** Flips the bits of one slice. Returns the exit code. */
export async function runBitflip({ slice, slices, jobs }: BitflipFlags): Promise<number> {
  const counts = new Map<string, number>();
  const silent: SilentBit[] = [];
  const lost: string[] = [];
  const startedMs = performance.now();
  let next = slice - 1;
  let flipped = 0;
  const seconds = () => (performance.now() - startedMs) / 1000;
  const interrupted = await runTasks<BitRange, BitRangeResult>(WORKER, {
    isInterruptible: true,
    jobs,
    taskMsMax: TASK_MS_MAX,
    next() {
      if (next >= SAMPLE_BITS) return undefined;
      const range = { from: next, to: Math.min(next + BITS_PER_TASK * slices, SAMPLE_BITS), step: slices };
      next += BITS_PER_TASK * slices;
      return range;
    },
    onResult(_, result) {
      silent.push(...result.silent);
      for (const [key, count] of result.counts) {
        counts.set(key, (counts.get(key) ?? 0) + count);
        flipped += count;
      }
    },
    onLost: ({ from, to }, why) => lost.push(`bits ${from} to ${to - 1}: ${why}`),
    progress: () => `${flipped} bits, ${silent.length} silent, ${seconds().toFixed(0)} s`,
  });
  for (const line of lost) console.log(line);
  for (const { bit, path, position, message } of silent.slice(0, SILENT_SHOWN_MAX)) {
    console.log(`bit ${bit}, byte ${position} of ${path}: ${message}`);
  }
  console.log(tableOf(counts).join("\n"));
  const verdict = silent.length + lost.length === 0 ? "none was silent" : `${silent.length} were silent`;
  console.log(`\n${flipped} bits of ${SAMPLE_BITS} flipped in ${seconds().toFixed(1)} s: ${verdict}`);
  if (silent.length + lost.length > 0) return 1;
  return interrupted ? 130 : 0;
}

/** Formats the outcome counts per file kind. */
function tableOf(counts: ReadonlyMap<string, number>): string[] {
  const kinds = [...new Set([...counts.keys()].map((key) => key.slice(0, key.lastIndexOf("/"))))].sort();
  const row = (name: string, cells: readonly string[]) =>
    name.padEnd(26) + cells.map((cell) => cell.padStart(13)).join("");
  return [
    row("", ["same", "refused", "quarantined", "silent"]),
    ...kinds.map((kind) =>
      row(
        kind,
        OUTCOMES.map((outcome) => String(counts.get(`${kind}/${outcome}`) ?? 0)),
      ),
    ),
  ];
}
