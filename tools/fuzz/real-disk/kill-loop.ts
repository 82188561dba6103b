import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { check } from "./check.ts";
import { PARTITIONS } from "./records.ts";
import { WriterProcess } from "./writer-process.ts";

const RUN_MS_MAX = 400;
const PROGRESS_EVERY = 10;

/** Repeatedly kills a writer with SIGKILL under load and recovers the same directory. */
export async function killLoop(kills: number): Promise<void> {
  const parent = mkdtempSync(join(tmpdir(), "chronik-kill-"));
  const directory = join(parent, "data");
  let acked: readonly number[] = new Array(PARTITIONS).fill(0);
  let acks = 0;
  let unacked = 0;
  try {
    for (let kill = 1; kill <= kills; kill++) {
      const writer = new WriterProcess(directory);
      await writer.ready();
      await pause(Math.random() * RUN_MS_MAX);
      await writer.kill();
      if (writer.failure !== null) throw new Error(`the writer failed: ${writer.failure}`);
      acks += writer.acks;
      const promised = acked.map((endOffset, partition) => Math.max(endOffset, writer.acked[partition]!));
      const { endOffsets } = await check(directory, promised);
      unacked += endOffsets.reduce((sum, endOffset, partition) => sum + endOffset - promised[partition]!, 0);
      acked = endOffsets;
      if (kill % PROGRESS_EVERY === 0) console.log(`${kill} kills, ${acks} batches acknowledged, none lost`);
    }
  } finally {
    rmSync(parent, { recursive: true });
  }
  if (acks === 0) throw new Error("inconclusive: nothing was ever acknowledged");
  console.log(
    `kill -9: ${kills} times; none of ${acks} acknowledged batches was missing, and ${unacked} ` +
      "unacknowledged ones survived",
  );
}
