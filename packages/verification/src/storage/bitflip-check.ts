import { CorruptionError, type PartitionLog, type Wal, WalError } from "@chronik/wal";
import { SeededRandom, type SimDisk, SimScheduler } from "@chronik/wal/testing";
import { fingerprint, openRaftLog, RAFT_DIRECTORY } from "../../../broker/test/raft-log-world.ts";
import type { ModelLog } from "../../../wal/test/model-log.ts";
import { readAll } from "../../../wal/test/wal-rig.ts";
import { openSample, type SampleDirectory, topicIdOf } from "./bitflip-sample.ts";

/**
 * The valid outcomes of a bit flip:
 *
 * - `same`: all data reads back unchanged.
 * - `refused`: the node does not start, and reports the corrupt file and position.
 * - `quarantined`: one log is offline, with its file and position reported, and the others read back unchanged.
 */
export type FlipOutcome = "same" | "refused" | "quarantined";

/** Thrown if corruption went unreported. */
export class SilentCorruption extends Error {
  override readonly name = "SilentCorruption";
}

/**
 * Opens a copy of the data directory with one corrupt file and reads everything.
 *
 * @param corrupt Modifies the file.
 * @throws {SilentCorruption}
 */
export function checkCorruption(sample: SampleDirectory, path: string, corrupt: (disk: SimDisk) => void): FlipOutcome {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const corrupted = sample.disk.fork(scheduler);
  corrupt(corrupted);
  return path.startsWith(`${RAFT_DIRECTORY}/`)
    ? checkRaftLog(sample, corrupted, { scheduler, path })
    : checkWal(sample, corrupted, { scheduler, path });
}

interface Flip {
  readonly scheduler: SimScheduler;
  readonly path: string;
}

function checkRaftLog({ raft }: SampleDirectory, disk: SimDisk, { scheduler, path }: Flip): FlipOutcome {
  const log = reported(() => openRaftLog(disk, scheduler), path);
  if (log === null) return "refused";
  require(fingerprint(log) === raft, "the Raft log has changed");
  return "same";
}

function checkWal(sample: SampleDirectory, disk: SimDisk, flip: Flip): FlipOutcome {
  const wal = reported(() => openSample(disk, flip.scheduler), flip.path);
  if (wal === null) return "refused";
  const before = readLogs(sample, wal, { path: flip.path, lookUps: true });
  // Neither the next checkpoint nor a restart may hide the detected corruption.
  flip.scheduler.drain();
  flip.scheduler.clear();
  disk.restartProcess();
  const again = reported(() => openSample(disk, flip.scheduler), flip.path);
  if (again === null) return "refused";
  const after = readLogs(sample, again, { path: flip.path, lookUps: false });
  require(before.every((ok, at) => ok || !after[at]), "a quarantined log is online after a restart");
  return after.includes(false) ? "quarantined" : "same";
}

/** Returns for each log whether it read back unchanged. A log that did not must be quarantined. */
function readLogs(
  { logs }: SampleDirectory,
  wal: Wal,
  { path, lookUps }: { readonly path: string; readonly lookUps: boolean },
): boolean[] {
  const intact = logs.map((model, partition) => {
    const log = wal.partition({ topicId: topicIdOf(partition), partition });
    require(log !== undefined, `partition ${partition} is missing`);
    const read = reported(() => {
      if (log.state === "online") {
        if (lookUps) lookUp(log, model);
        readLog(log, model);
      }
      if (log.fault) throw log.fault;
    }, path);
    if (read !== null && log.state === "online") return true;
    require(log.state === "quarantined", `partition ${partition} is ${log.state}`);
    return false;
  });
  require(intact.filter((ok) => !ok).length <= 1, "one bit flip quarantined more than one log");
  return intact;
}

function readLog(log: PartitionLog, model: ModelLog): void {
  require(log.logStartOffset === model.startOffset, `the log starts at ${log.logStartOffset}`);
  require(log.logEndOffset === model.endOffset, `the log ends at ${log.logEndOffset}`);
  require(JSON.stringify(log.epochs()) === JSON.stringify(model.epochs), "the leader epochs have changed");
  const all = readAll(log, 700);
  require(all.length === model.batches.length, `there are ${all.length} batches`);
  for (const [at, { bytes, baseOffset }] of all.entries()) requireBytes(bytes, model.batches[at]!.bytes, baseOffset);
}

/** Looks up every batch through the indexes, from last to first. */
function lookUp(log: PartitionLog, model: ModelLog): void {
  for (const batch of model.batches.toReversed()) {
    // Look up the first offset first. In a lookup of the last offset, a batch whose base offset has decreased would
    // appear to end too early.
    for (const offset of [Math.max(batch.baseOffset, model.startOffset), batch.lastOffset]) {
      requireBytes(log.read({ offset, bytesMax: 1 }), batch.bytes, offset);
    }
    const found = log.offsetForTimestamp(batch.maxTimestamp);
    require(found?.baseOffset === batch.baseOffset, `timestamp ${batch.maxTimestamp} is at ${found?.baseOffset}`);
  }
}

/** Returns the result of `work`, or null if it correctly reports corruption of this file. */
function reported<Result>(work: () => Result, path: string): Result | null {
  try {
    return work();
  } catch (error) {
    if (error instanceof SilentCorruption) throw error;
    if (error instanceof CorruptionError && error.position >= 0 && error.file === path) return null;
    const { message, stack } = error as Error;
    const what = error instanceof WalError ? `${error.code}: ${message}` : (stack ?? message);
    throw new SilentCorruption(`the error does not report corruption of this file: ${what}`, { cause: error });
  }
}

function requireBytes(found: Uint8Array, expected: Uint8Array, offset: number): void {
  require(Buffer.compare(found, expected) === 0, `the data read at offset ${offset} differs from what was written`);
}

function require(condition: boolean, wrong: string): asserts condition {
  if (!condition) throw new SilentCorruption(wrong);
}
