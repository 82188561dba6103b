import type { OpenWalOptions, PartitionLog, Wal } from "@chronik/wal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { fingerprint, openRaftLog } from "../../../broker/test/raft-log-world.ts";
import { type BatchSpec, makeBatch } from "../../../wal/test/kafka-batch.ts";
import { ModelLog } from "../../../wal/test/model-log.ts";
import { openWal } from "../../../wal/test/wal-rig.ts";

export const SAMPLE_BYTES = 64 * 1024;
const SEED = 1;
const PARTITIONS = 3;

/** Small limits, so that 64 KiB hold several segments, entries in all indexes and several journal files. */
const OPTIONS: OpenWalOptions["options"] & {} = {
  checkpointBytes: 1024 * 1024,
  checkpointIntervalMs: 3_600_000,
  journal: {
    fileBytes: 8192,
    firstFileBytes: 4096,
    nextFileBytesMin: 8192,
    readyFilesMax: 1,
    groupBytesMax: 4096,
    reserveBytes: 1024,
  },
  log: { segmentBytesMax: 1300, indexIntervalBytes: 150 },
};

/** The writes that produce the sample. */
export interface SampleHistory {
  /** Number of small batches per log before the checkpoint. */
  readonly rounds: number;
  /** Size of every second batch after the checkpoint. */
  readonly largeBytes: number;
  /** See `WalOptions`. */
  readonly inPlaceBytesMin: number;
  /** Size of one batch. Default: whatever gives the directory `SAMPLE_BYTES`, which depends on this version's files. */
  readonly paddingBytes?: number;
}

/** After the checkpoint, half of the batches exist only in their segments. */
const HISTORY: SampleHistory = { rounds: 10, largeBytes: 500, inPlaceBytesMin: 400 };

/** A data directory and its expected contents. */
export interface SampleDirectory {
  readonly disk: SimDisk;
  /** By partition. */
  readonly logs: readonly ModelLog[];
  readonly raft: string;
}

export function topicIdOf(partition: number): string {
  return String(partition + 1).repeat(32);
}

export function openSample(disk: SimDisk, scheduler: SimScheduler, { inPlaceBytesMin } = HISTORY): Wal {
  // Log faults are detected through the log's state. A failed journal throws when it is used.
  return openWal(disk, scheduler, { options: { ...OPTIONS, inPlaceBytesMin }, onPartitionFault: () => {} });
}

/**
 * Builds the data directory of a node that lost power, restarted, and was killed again before its first new checkpoint.
 * The whole journal after the old checkpoint must therefore be replayed. The last group in each journal is the restart
 * marker, so no acknowledged data is in a last group, where corruption is indistinguishable from a torn write.
 */
export function sampleDirectory(history = HISTORY): SampleDirectory {
  if (history.paddingBytes !== undefined) return build(history.paddingBytes, history);
  let paddingBytes = 100;
  for (let tries = 0; tries < 5; tries++) {
    const sample = build(paddingBytes, history);
    const missing = SAMPLE_BYTES - sample.disk.usedBytes;
    if (missing === 0) return sample;
    paddingBytes += missing;
    if (paddingBytes < 0) break;
  }
  throw new Error(`the sample directory cannot be padded to ${SAMPLE_BYTES} bytes`);
}

function build(paddingBytes: number, history: SampleHistory): SampleDirectory {
  const scheduler = new SimScheduler(new SeededRandom(SEED));
  const disk = new SimDisk(scheduler);
  disk.makeFolder("/data");
  disk.syncFolderNow("/");
  const logs = fillWal(disk, scheduler, paddingBytes, history);
  // The copy would hide every flip in the checkpoint.
  disk.remove("/data/wal/checkpoint.copy");
  const raft = fillRaftLog(disk, scheduler);
  for (let restart = 0; restart < 2; restart++) {
    scheduler.clear();
    disk.restart(SEED, "everything");
    if (restart > 0) break;
    openSample(disk, scheduler, history);
    openRaftLog(disk, scheduler);
  }
  return { disk, logs, raft };
}

function fillWal(
  disk: SimDisk,
  scheduler: SimScheduler,
  paddingBytes: number,
  history: SampleHistory,
): readonly ModelLog[] {
  const wal = openSample(disk, scheduler, history);
  const models: ModelLog[] = [];
  const logs: PartitionLog[] = [];
  for (let partition = 0; partition < PARTITIONS; partition++) {
    logs.push(wal.createPartition({ topicId: topicIdOf(partition), topic: "t", partition }));
    models.push(new ModelLog(0));
  }
  let timestamp = 0;
  const append = (partition: number, spec: Omit<BatchSpec, "baseOffset">) => {
    const log = logs[partition]!;
    const batch = makeBatch({
      maxTimestamp: ++timestamp * 10,
      fill: timestamp & 0xff,
      ...spec,
      baseOffset: log.logEndOffset,
    });
    log.appendAsLeader([batch], must);
    models[partition]!.append([batch]);
    scheduler.drain();
  };
  for (let round = 0; round < history.rounds; round++) {
    for (const [partition] of logs.entries()) {
      append(partition, {
        records: 1 + (round % 3),
        leaderEpoch: Math.floor(round / 5),
        payloadBytes: 30 + 40 * (round % 5),
      });
    }
  }
  append(0, { leaderEpoch: 3, payloadBytes: paddingBytes });
  const truncationOffset = logs[1]!.logEndOffset - 3;
  logs[1]!.truncateTo(truncationOffset, must);
  models[1]!.truncateTo(truncationOffset);
  logs[2]!.deleteBefore(5, must);
  models[2]!.deleteBefore(5);
  scheduler.drain();
  wal.checkpoint(must);
  scheduler.drain();
  for (let round = 0; round < 4; round++) {
    for (const [partition] of logs.entries()) {
      append(partition, { leaderEpoch: 4, payloadBytes: round % 2 === 0 ? 20 : history.largeBytes });
    }
  }
  return models;
}

function fillRaftLog(disk: SimDisk, scheduler: SimScheduler): string {
  const log = openRaftLog(disk, scheduler);
  const entry = (index: number, term: number, sizeBytes: number) => ({
    index,
    term,
    kind: "command" as const,
    data: new Uint8Array(sizeBytes).fill(index),
  });
  const hardState = { term: 2, vote: 1, commit: 3 };
  log.append({ entries: [entry(1, 1, 40), entry(2, 1, 40), entry(3, 1, 300)] }, must);
  scheduler.drain();
  log.append({ hardState, entries: [entry(4, 2, 100), entry(5, 2, 10)] }, must);
  const snapshot = { index: 3, term: 1, configuration: Uint8Array.of(1), data: new Uint8Array(200).fill(9) };
  log.append({ compaction: { snapshot, keepFrom: 3 }, entries: [], hardState }, must);
  scheduler.drain();
  log.append({ entries: [entry(5, 3, 50), entry(6, 3, 500)], hardState: { term: 3, vote: 2, commit: 4 } }, must);
  scheduler.drain();
  return fingerprint(log);
}

function must(error: Error | null): void {
  if (error) throw error;
}
