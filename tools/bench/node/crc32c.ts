/* Compares `@chronik/crc32c` with `@node-rs/crc32`, in alternating turns in this process. */
import { randomBytes } from "node:crypto";
import { crc32c as referenceCrc32c } from "@node-rs/crc32";
import { crc32c } from "../../../packages/crc32c/src/index.ts";
import { parseFlags } from "../../command.ts";
import { ENVIRONMENT_TEXT, formatNumber } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";

const HELP = `npm run bench -- crc32c

Compare the speed of @chronik/crc32c with that of @node-rs/crc32, on 64 KB and on 1 MB.`;

const ROUNDS = 9;
const TURN_MS = 50;
const SIDES = [
  { name: "@chronik/crc32c", checksum: crc32c },
  { name: "@node-rs/crc32", checksum: referenceCrc32c },
];

/** Returns GB/s. */
function measureSpeed(checksum: (bytes: Buffer, seed: number) => number, bytes: Buffer): number {
  const startMs = performance.now();
  let total = 0;
  // Each result seeds the next call, so that the compiler cannot drop any.
  for (let seed = 0; performance.now() - startMs < TURN_MS; total += bytes.length) seed = checksum(bytes, seed);
  return total / 1e6 / (performance.now() - startMs);
}

parseFlags(HELP, { options: {} });
console.log(ENVIRONMENT_TEXT);
for (const kilobytes of [64, 1024]) {
  const bytes = randomBytes(kilobytes * 1024);
  if (crc32c(bytes, 0) !== referenceCrc32c(bytes, 0)) throw new Error(`the checksums of ${kilobytes} KB differ`);
  const schedule = { rounds: ROUNDS, unit: "GB/s" };
  const [ours, theirs] = await takeTurns(SIDES, schedule, async ({ checksum }) => measureSpeed(checksum, bytes));
  console.log(`${kilobytes} KB: ${formatNumber(ours!)} GB/s, ${(ours! / theirs!).toFixed(2)} times @node-rs/crc32`);
}
