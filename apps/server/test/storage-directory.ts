import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kafkaBatchFraming } from "@chronik/broker";
import { writeMetaProperties } from "@chronik/broker/internal";
import { type MetadataCommand, storeMetadata } from "@chronik/broker/testing";
import type { Output } from "@chronik/cli";
import { nodeClock } from "@chronik/common";
import { encodeBatch } from "@chronik/kafka-protocol";
import { Journal, type JournalAppend, type PartitionLog, Wal } from "@chronik/wal";
import { nodeDisk, nodeTimers } from "@chronik/wal/node";

export const TOPIC_ID = "0123456789abcdef0123456789abcdef";

const MIB = 1024 * 1024;
const REMOVED = new Error("the data directory was removed");
const { defer, set } = nodeTimers;

/** A data directory on the real disk with a journal, metadata, and a log of ten batches in two segments. */
export class StorageDirectory {
  readonly path: string;
  readonly #opened: Wal[] = [];

  private constructor(path: string) {
    this.path = path;
  }

  /**
   * Creates the directory of a cleanly stopped node 1. `orders-0` has the given replicas, all in the ISR unless fenced.
   */
  static async make({ replicas = [1], fenced = [] as readonly number[] } = {}): Promise<StorageDirectory> {
    const parent = mkdtempSync(join(tmpdir(), "chronik-storage-"));
    const directory = new StorageDirectory(join(parent, "data"));
    mkdirSync(directory.path);
    writeMetaProperties(directory.path, { clusterId: "c", nodeId: 1, directoryId: "d" });
    await directory.#storeMetadata(replicas, fenced);
    await directory.withWal((wal) => {
      const log = wal.createPartition({ topicId: TOPIC_ID, topic: "orders", partition: 0 });
      log.configure({ segmentBytesMax: 700 });
      for (let count = 0; count < 10; count++) append(log, count);
    });
    return directory;
  }

  /** Also halts logs that were left open to simulate a kill, whose next checkpoint would fail in another test. */
  remove(): void {
    for (const wal of this.#opened.splice(0)) wal.halt(REMOVED);
    rmSync(join(this.path, ".."), { recursive: true });
  }

  /** Runs `work` on the logs, waits until it is durable, and closes them cleanly. */
  async withWal(work: (wal: Wal) => void): Promise<void> {
    const wal = await this.openWal();
    work(wal);
    await new Promise<void>((resolve, reject) => wal.close((error) => (error ? reject(error) : resolve())));
  }

  /**
   * Opens the logs as a node does. Appends start reaching the disk after one event loop turn. With `inPlace`, large
   * appends skip the journal.
   */
  async openWal({ inPlace = false } = {}): Promise<Wal> {
    // Tests leave it open to simulate a kill, which would release the lock.
    const { lock: _, ...disk } = nodeDisk;
    const wal = await Wal.open({
      disk,
      directory: this.path,
      framing: kafkaBatchFraming,
      timers: nodeTimers,
      wallClock: nodeClock,
      defer,
      ...(inPlace && { beforeInPlace: (done) => done(null) }),
      options: { journal: { fileBytes: MIB, firstFileBytes: MIB / 4, readyFilesMax: 1 } },
      onFailure: (error) => {
        if (error.cause !== REMOVED) throw error;
      },
    });
    this.#opened.push(wal);
    return wal;
  }

  /** Creates a journal with these frames and closes it cleanly. */
  writeJournal(directory: string, frames: readonly JournalAppend[]): Promise<void> {
    return new Promise((resolve, reject) => {
      const options = { fileBytes: MIB, firstFileBytes: MIB / 4 };
      const journal = Journal.open(
        { disk: nodeDisk, directory, defer, timers: nodeTimers, options, onFailure: reject },
        () => {},
      );
      for (const frame of frames) journal.append(frame, () => {});
      journal.close((error) => (error ? reject(error) : resolve()));
    });
  }

  /** Path of a segment of `orders-0`. */
  segment(baseOffset: number): string {
    return join(this.path, "orders-0", `${String(baseOffset).padStart(20, "0")}.log`);
  }

  journal(name: "journal" | "raft"): string {
    return join(this.path, name, "00000000000000000001.journal");
  }

  /** Inverts one byte. */
  rot(file: string, position: number): void {
    const bytes = readFileSync(file);
    bytes[position]! ^= 0xff;
    writeFileSync(file, bytes);
  }

  #storeMetadata(replicas: readonly number[], fenced: readonly number[]): Promise<void> {
    const commands: MetadataCommand[] = replicas.map((nodeId) => {
      const identity = { nodeId, incarnation: `run-${nodeId}`, directoryId: `dir-${nodeId}`, previousNodeEpoch: 0 };
      return { kind: "registerNode", ...identity, endpoints: [], rack: null, failed: [] };
    });
    const counts = { partitionCount: -1, replicationFactor: -1, placementSeed: 0 };
    const assignments = [replicas];
    commands.push({ kind: "createTopic", name: "orders", topicId: TOPIC_ID, ...counts, assignments, configs: [] });
    for (const nodeId of fenced) commands.push({ kind: "fenceNode", nodeId, nodeEpoch: nodeId });
    return new Promise((resolve, reject) => {
      const at = { disk: nodeDisk, dataDir: this.path, defer, timers: { set } };
      storeMetadata(at, { commands, commit: commands.length }, (error) => (error ? reject(error) : resolve()));
    });
  }
}

/** Appends a batch of one record, 100 bytes by default. */
export function append(log: PartitionLog, number: number, valueBytes = 29): void {
  const baseOffset = log.logEndOffset;
  const value = Buffer.from(`value ${number}`.padEnd(valueBytes));
  const timestamp = 1_700_000_000_000 + number;
  const bytes = encodeBatch({
    baseOffset,
    partitionLeaderEpoch: 0,
    records: [{ timestamp, key: Buffer.from("key"), value }],
  });
  log.appendAsLeader(
    [{ bytes, baseOffset, lastOffset: baseOffset, leaderEpoch: 0, maxTimestamp: timestamp }],
    () => {},
  );
}

/** Records the output of a command. */
export class RecordedOutput implements Output {
  readonly lines: string[] = [];

  get text(): string {
    return this.lines.join("\n");
  }

  get objects(): Record<string, unknown>[] {
    return this.lines.map((line) => JSON.parse(line) as Record<string, unknown>);
  }

  line(text: string): void {
    this.lines.push(text);
  }

  json(value: object): void {
    this.line(JSON.stringify(value));
  }
}
