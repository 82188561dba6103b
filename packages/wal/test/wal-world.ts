import { sameBytes } from "../src/bytes.ts";
import type { WalError } from "../src/errors.ts";
import type { JournaledLog } from "../src/log/journaled-log.ts";
import type { PartitionLog } from "../src/log/partition-log.ts";
import type { Done, LogBatch } from "../src/log/types.ts";
import { keyOf } from "../src/replication/message.ts";
import {
  CrashExplorer,
  type CrashPolicy,
  type CrashRecovery,
  type CrashSubject,
} from "../src/testing/crash-explorer.ts";
import { SeededRandom } from "../src/testing/random.ts";
import { SimDisk } from "../src/testing/sim-disk.ts";
import { SimScheduler } from "../src/testing/sim-scheduler.ts";
import type { OpenWalOptions, Wal } from "../src/wal.ts";
import { inspectIntact, requirePredicted } from "./inspection.ts";
import { concatenated, emptyBatch, framing, makeBatch } from "./kafka-batch.ts";
import { ModelLog } from "./model-log.ts";
import { checkSnapshots, isKept, TailState } from "./tail-state.ts";
import { digestOfLog, openWal, readAll, SMALL, WAL_DIRECTORY } from "./wal-rig.ts";

/** A kind of step in a history. The log, offset and size are chosen randomly. */
export type WalStep =
  | "create"
  | "append"
  /** Writes a log's next batch ahead. It is usually appended later. */
  | "ahead"
  | "truncate"
  | "reset"
  | "deleteBefore"
  | "delete"
  /** Rewrites sealed segments with fewer records, like compaction. */
  | "replace"
  | "checkpoint"
  /** Run one callback; run all callbacks; advance time a little; advance it past the disk-full retry. */
  | "step"
  | "settle"
  | "wait"
  | "rest"
  /** Fill the disk; free it again. */
  | "fill"
  | "free"
  /** Restart after a clean shutdown, a kill, or a power failure. */
  | "close"
  | "kill"
  | "powerCut";

/** Relative frequency of each step in a random history. */
const WEIGHTS: readonly (readonly [WalStep, number])[] = [
  ["create", 3],
  ["append", 30],
  ["ahead", 8],
  ["truncate", 6],
  ["reset", 2],
  ["deleteBefore", 6],
  ["delete", 3],
  ["replace", 6],
  ["step", 41],
  ["wait", 3],
  ["checkpoint", 2],
  ["fill", 1],
  ["free", 1],
  ["close", 1],
  ["kill", 1],
  ["powerCut", 1],
];
const TOTAL = WEIGHTS.reduce((sum, [, weight]) => sum + weight, 0);
const LOGS_MAX = 3;

/** Coverage counters for the cases that a run should reach. */
export interface WalReached {
  roll: number;
  truncate: number;
  reset: number;
  delete: number;
  checkpoint: number;
  recycle: number;
  full: number;
  blocked: number;
  snapshot: number;
  replace: number;
  ahead: number;
}

export function nothingReached(): WalReached {
  const storage = { roll: 0, checkpoint: 0, recycle: 0, full: 0, blocked: 0, snapshot: 0 };
  return { ...storage, truncate: 0, reset: 0, delete: 0, replace: 0, ahead: 0 };
}

/**
 * A WAL on a simulated disk, with a model of its contents after each operation. It is crashed at every disk boundary,
 * and the recovered logs together must match a prefix of the operations that includes all acknowledged ones.
 */
export class WalWorld implements CrashSubject {
  readonly explorer: CrashExplorer;
  readonly disk: SimDisk;
  readonly reached: WalReached;
  readonly #random: SeededRandom;
  readonly #scheduler: SimScheduler;
  readonly #options: OpenWalOptions["options"] & {};
  #wal: Wal;
  #models = new Map<string, ModelLog>();
  /** What all logs should hold after each operation. */
  #history: string[] = [""];
  /** Index into the history: everything up to here was acknowledged. */
  #acknowledged = 0;
  /** Incremented on each restart, so that `done` callbacks of earlier incarnations are ignored. */
  #incarnation = 0;
  #counter = 0;
  #failure: Error | null = null;
  /** Written, and not known to be in the journal yet. */
  readonly #replacing = new Map<PartitionLog, Replacing>();
  readonly #ahead = new WeakMap<PartitionLog, LogBatch>();
  /** Whether the disk was full in this incarnation, so that work may still be waiting. */
  #wasFull = false;

  constructor(seed: number, policy: CrashPolicy, reached = nothingReached()) {
    this.#random = new SeededRandom(seed);
    this.reached = reached;
    this.explorer = new CrashExplorer(this, policy, new SeededRandom(this.#random.seed()));
    const writeBehindBytes = seed % 7 < 3 ? 1024 : 16 * 1024;
    const tailBytes = seed % 2 === 0 ? 4096 : 64 * 1024;
    this.#options = { ...someOptions(new SeededRandom(this.#random.seed())), writeBehindBytes, tailBytes };
    this.#scheduler = new SimScheduler(this.#random);
    this.disk = new SimDisk(this.#scheduler);
    this.disk.copiesOnWrite = seed % 4 === 3;
    this.disk.writesLater = seed % 3 !== 0;
    this.disk.renamesFolders = seed % 8 !== 5;
    this.disk.makeFolder("/data");
    this.disk.syncFolderNow("/");
    this.disk.onBoundary = () => {
      // Rethrown later, so that the code under test cannot mistake it for a disk error.
      try {
        this.#noteReplacements();
        if (!this.#failure) this.#crashHere();
      } catch (error) {
        this.#failure = error as Error;
      }
    };
    this.#wal = this.#open(this.disk, this.#scheduler);
  }

  /** Runs a random history. */
  run(steps: number): void {
    for (let step = 0; step < steps; step++) this.take(this.#draw());
  }

  take(step: WalStep): void {
    this.#take(step);
    if (this.#failure) throw this.#failure;
    this.#checkLive();
  }

  recover(disk: SimDisk, scheduler: SimScheduler): CrashRecovery {
    const predicted = disk.capacityBytes === Number.POSITIVE_INFINITY ? inspectIntact(disk) : null;
    const wal = this.#open(disk, scheduler);
    if (predicted !== null) requirePredicted(predicted, wal);
    for (const log of wal.partitions()) if (log.state === "online") this.reached.snapshot += checkSnapshots(disk, log);
    return { digest: digestOfWal(wal), goOn: () => resumeWork(wal) };
  }

  requireAllowed(digest: string): void {
    this.#indexOf(digest);
  }

  #draw(): WalStep {
    let roll = this.#random.below(TOTAL);
    const found = WEIGHTS.find(([, weight]) => {
      roll -= weight;
      return roll < 0;
    });
    return found![0];
  }

  #take(step: WalStep): void {
    this.#noteReplacements();
    const logs = [...this.#wal.partitions()];
    switch (step) {
      case "step":
        this.#scheduler.step();
        return;
      case "settle":
        this.#scheduler.drain();
        return;
      case "wait":
        this.#scheduler.advance(60);
        return;
      case "rest":
        this.#scheduler.advance(1100);
        return;
      case "checkpoint":
        this.#wal.checkpoint((error) => this.#requireShortage(error));
        return;
      case "fill":
        this.#fill();
        return;
      case "free":
        this.disk.capacityBytes = Number.POSITIVE_INFINITY;
        return;
      case "close":
      case "kill":
      case "powerCut":
        this.#restart(step);
        return;
      case "create":
        if (logs.length < LOGS_MAX) this.#create();
        return;
      default:
        if (logs.length === 0) this.#create();
        else this.#change(step, this.#random.pick(logs));
    }
  }

  #change(step: LogChange, log: PartitionLog): void {
    const model = this.#model(log);
    if (step === "append") this.#append(log, model);
    else if (step === "ahead") this.#writeAhead(log);
    else if (step === "truncate") this.#truncate(log, model);
    else if (step === "reset") this.#reset(log, model);
    else if (step === "deleteBefore") this.#deleteBefore(log, model);
    else if (step === "replace") this.#replace(log, model);
    else this.#delete(log);
  }

  #create(): void {
    const number = this.#random.below(LOGS_MAX);
    const topicId = String(++this.#counter).padStart(32, "0");
    if ([...this.#wal.partitions()].some((log) => log.partition === number)) return;
    const logStartOffset = this.#random.pick([0, 0, 40]);
    const done = this.#happens(() => this.#models.set(`${topicId}/${number}`, new ModelLog(logStartOffset)));
    this.#keepStateOf(this.#wal.createPartition({ topicId, topic: "t", partition: number, logStartOffset }, done));
  }

  #keepStateOf(log: PartitionLog): void {
    log.keepState(new TailState(() => this.#model(log)));
  }

  #writeAhead(log: PartitionLog): void {
    const fill = ++this.#counter & 0xff;
    const of = { baseOffset: log.logEndOffset, leaderEpoch: Math.max(0, log.lastEpoch), maxTimestamp: this.#counter };
    const batch = makeBatch({ ...of, payloadBytes: this.#random.pick([100, 600, 900]), fill });
    this.#ahead.set(log, batch);
    log.ahead!.verify(batch.bytes, (isIntact) => {
      if (!isIntact) this.#failure = new Error("an intact batch was reported as corrupt");
    });
    log.ahead!.write(batch.bytes, () => {});
  }

  #append(log: PartitionLog, model: ModelLog): void {
    const ahead = this.#ahead.get(log);
    const fits = ahead?.baseOffset === log.logEndOffset && ahead.leaderEpoch >= log.lastEpoch;
    if (!fits || this.#random.chance(0.2)) return this.#appendAll(log, model, this.#someBatches(log));
    this.reached.ahead++;
    this.#appendAll(log, model, [ahead]);
  }

  #someBatches(log: PartitionLog): LogBatch[] {
    const epoch = Math.max(0, log.lastEpoch) + (this.#random.chance(0.2) ? 1 : 0);
    const batches: LogBatch[] = [];
    let baseOffset = log.logEndOffset;
    for (let count = 1 + this.#random.below(3); count > 0; count--) {
      const records = 1 + this.#random.below(3);
      const payloadBytes = this.#random.pick([0, 10, 100, 600]);
      const fill = ++this.#counter & 0xff;
      batches.push(
        makeBatch({ baseOffset, records, leaderEpoch: epoch, payloadBytes, fill, maxTimestamp: this.#counter }),
      );
      baseOffset += records;
    }
    return batches;
  }

  #appendAll(log: PartitionLog, model: ModelLog, batches: readonly LogBatch[]): void {
    const done = this.#acknowledges(this.#history.length);
    let rejection: unknown = null;
    try {
      if (this.#wasFull || this.#random.chance(0.5)) log.appendAsLeader(batches, done);
      else log.appendAsFollower(batches.length === 1 ? batches[0]!.bytes : concatenated(batches), done);
    } catch (error) {
      rejection = error;
    }
    if (rejection) this.#requireShortage(rejection);
    else this.#note(() => model.append(batches));
  }

  #truncate(log: PartitionLog, model: ModelLog): void {
    const spread = log.logEndOffset - log.logStartOffset;
    if (spread === 0) return;
    const offset = this.#random.chance(0.3)
      ? log.logStartOffset + this.#random.below(spread)
      : log.logEndOffset - 1 - this.#random.below(Math.min(spread, 6));
    const awaits = isReplacing(log);
    const first = model.read(awaits).find((batch) => batch.lastOffset >= offset)!;
    const end = awaits ? (log as JournaledLog).replaceable.truncateAt(first.baseOffset) : first.baseOffset;
    log.truncateTo(
      offset,
      this.#happens(() => model.truncateTo(end)),
    );
    this.reached.truncate++;
  }

  #reset(log: PartitionLog, model: ModelLog): void {
    const offset = this.#random.pick([0, log.logEndOffset, log.logEndOffset + 7, log.logStartOffset]);
    log.resetTo(
      offset,
      this.#happens(() => model.resetTo(offset)),
    );
    this.reached.reset++;
  }

  #deleteBefore(log: PartitionLog, model: ModelLog): void {
    const spread = log.logEndOffset - log.logStartOffset;
    if (spread === 0) return;
    const offset = log.logStartOffset + 1 + this.#random.below(spread);
    log.deleteBefore(
      offset,
      this.#happens(() => model.deleteBefore(offset)),
    );
  }

  #replace(log: PartitionLog, model: ModelLog): void {
    const { endOffset } = log.replaceable;
    const segments = log.segments().filter((segment) => segment.endOffset <= endOffset);
    if (segments.length === 0 || isReplacing(log)) return;
    const from = this.#random.below(segments.length);
    const to = from + this.#random.below(segments.length - from);
    const range = { baseOffset: segments[from]!.baseOffset, endOffset: segments[to]!.endOffset };
    const batches = compacted(model.batches, range, () => this.#random.chance(0.7));
    try {
      const replacement = log.replaceable.begin(range);
      for (const { bytes } of batches) replacement.append(bytes);
      if (this.#random.chance(0.1)) return;
      const replacing: Replacing = { model, batches, acknowledge: null };
      this.#replacing.set(log, replacing);
      const incarnation = this.#incarnation;
      replacement.commit((error) => {
        if (incarnation !== this.#incarnation) return;
        if (error === null) {
          this.#noteReplacements();
          replacing.acknowledge!(null);
        } else if (!["closed", "segmentsChanged"].includes((error as WalError).code)) this.#requireShortage(error);
        if (this.#replacing.get(log) === replacing) this.#replacing.delete(log);
      });
    } catch (error) {
      if ((error as WalError).code !== "segmentsChanged") this.#requireShortage(error);
    }
  }

  /** Records replacements that reached the journal. They take effect before any later disk change or operation. */
  #noteReplacements(): void {
    for (const [log, replacing] of this.#replacing) {
      if (!isReplacing(log) || replacing.acknowledge) continue;
      this.reached.replace++;
      replacing.acknowledge = this.#happens(() => replacing.model.replace(replacing.batches));
    }
  }

  #delete(log: PartitionLog): void {
    const key = keyOf(log);
    this.#wal.deletePartition(
      log,
      this.#happens(() => this.#models.delete(key)),
    );
    this.reached.delete++;
  }

  #fill(): void {
    // On a copy-on-write disk, removing spare files may free space.
    this.disk.capacityBytes = this.disk.copiesOnWrite ? this.disk.usedBytes : 0;
    this.#wasFull = true;
    this.reached.full++;
  }

  /** Only a full disk may cause a rejection. */
  #requireShortage(error: unknown): void {
    if (error !== null && this.disk.capacityBytes === Number.POSITIVE_INFINITY && !this.#wasFull) throw error;
  }

  /** Records an operation in the history. Its `done` acknowledges it and all earlier ones. */
  #happens(change: () => void): Done {
    const done = this.#acknowledges(this.#history.length);
    this.#note(change);
    return done;
  }

  #note(change: () => void): void {
    change();
    this.#history.push(digestOfModels(this.#models));
  }

  #acknowledges(index: number): Done {
    const incarnation = this.#incarnation;
    return (error) => {
      if (incarnation !== this.#incarnation) return;
      if (error) throw error;
      if (index <= this.#acknowledged) throw new Error("acknowledged twice or out of order");
      this.#acknowledged = index;
    };
  }

  #restart(how: "close" | "kill" | "powerCut"): void {
    this.disk.capacityBytes = Number.POSITIVE_INFINITY;
    this.#wasFull = false;
    if (how === "close") {
      let closed = false;
      this.#wal.close((error) => {
        if (error) throw error;
        closed = true;
      });
      this.#scheduler.advance(2000); // The close may have to wait for the next disk-full retry.
      if (!closed) throw new Error("the WAL did not close");
      if (this.disk.openFiles > 0) throw new Error(`${this.disk.openFiles} files are still open after close`);
    } else if (how === "powerCut") {
      this.disk.restart(this.#random.seed());
    }
    this.#incarnation++;
    this.#replacing.clear();
    this.#scheduler.clear();
    this.disk.restartProcess();
    this.#wal = this.#open(this.disk, this.#scheduler);
    const index = this.#indexOf(digestOfWal(this.#wal));
    this.#history.length = index + 1;
    this.#acknowledged = index;
    this.#models = rebuilt(this.#wal);
    for (const log of this.#wal.partitions()) this.#keepStateOf(log);
  }

  #checkLive(): void {
    if (this.#wal.stats().blockedPartitions > 0) this.reached.blocked++;
    for (const log of this.#wal.partitions()) {
      const model = this.#model(log);
      if (log.logStartOffset !== model.startOffset || log.logEndOffset !== model.endOffset) {
        throw new Error(`[${log.logStartOffset},${log.logEndOffset}) is not [${model.startOffset},${model.endOffset})`);
      }
      if (log.durableEndOffset > log.logEndOffset) throw new Error("the durable end is past the log end");
      for (const isShared of [false, true]) {
        const readable = readAll(log, 1000, isShared);
        const expected = model.read(isReplacing(log)).filter((batch) => batch.lastOffset < log.readableEndOffset);
        if (readable.length !== expected.length) throw new Error(`${readable.length} batches, not ${expected.length}`);
        readable.forEach(({ bytes }, at) => {
          if (!sameBytes(bytes, expected[at]!.bytes)) throw new Error(`batch ${at} of ${keyOf(log)} differs`);
        });
      }
      if (log.segments().length > 1) this.reached.roll++;
    }
  }

  #crashHere(): void {
    if (this.disk.exists(`${WAL_DIRECTORY}/checkpoint`)) this.reached.checkpoint++;
    if (this.disk.list(`${WAL_DIRECTORY}/journal`).some((name) => Number.parseInt(name, 10) > 5))
      this.reached.recycle++;
    this.explorer.explore(this.disk);
  }

  /** Finds this digest in the history, at or after the last acknowledged state. */
  #indexOf(digest: string): number {
    const index = this.#history.indexOf(digest, this.#acknowledged);
    if (index >= 0) return index;
    const expected = this.#history.slice(this.#acknowledged).join("\n--\n");
    throw new Error(`recovered:\n${digest}\nbut expected one of:\n${expected}`);
  }

  #open(disk: SimDisk, scheduler: SimScheduler): Wal {
    return openWal(disk, scheduler, { options: this.#options });
  }

  #model(log: PartitionLog): ModelLog {
    return this.#models.get(keyOf(log))!;
  }
}

/** A segment replacement in progress. */
interface Replacing {
  readonly model: ModelLog;
  readonly batches: readonly LogBatch[];
  /** Null until the journal has it. */
  acknowledge: Done | null;
}

type LogChange = "append" | "ahead" | "truncate" | "reset" | "deleteBefore" | "delete" | "replace";

function isReplacing(log: PartitionLog): boolean {
  return (log as JournaledLog).replaceable.awaits;
}

/** Compacts a range: randomly chosen batches become empty, and adjacent empty batches of one epoch are merged. */
function compacted(
  all: readonly LogBatch[],
  range: { baseOffset: number; endOffset: number },
  taken: () => boolean,
): LogBatch[] {
  const batches: LogBatch[] = [];
  let removed = { baseOffset: range.baseOffset, lastOffset: range.baseOffset - 1, leaderEpoch: 0 };
  const flush = () => {
    if (removed.lastOffset < removed.baseOffset) return;
    batches.push({ ...removed, bytes: emptyBatch(removed), maxTimestamp: -1 });
  };
  for (const batch of all) {
    if (batch.baseOffset < range.baseOffset || batch.baseOffset >= range.endOffset) continue;
    const { leaderEpoch } = framing.frame(batch.bytes, 0)!;
    // The first batch may start after its segment does, if earlier ones were deleted.
    const isFirst =
      batches.length === 0 && removed.baseOffset === range.baseOffset && removed.lastOffset < removed.baseOffset;
    if (isFirst && batch.baseOffset > range.baseOffset) {
      removed = { baseOffset: range.baseOffset, lastOffset: batch.baseOffset - 1, leaderEpoch };
    }
    const drop = !isKept(batch) && taken();
    if (!drop || removed.leaderEpoch !== leaderEpoch) {
      flush();
      removed = { baseOffset: batch.baseOffset, lastOffset: batch.baseOffset - 1, leaderEpoch };
    }
    if (drop) removed.lastOffset = batch.lastOffset;
    else {
      batches.push(batch);
      removed = { baseOffset: batch.lastOffset + 1, lastOffset: batch.lastOffset, leaderEpoch };
    }
  }
  flush();
  return batches;
}

/** Random options with small files, so that rolls and checkpoints happen early. */
function someOptions(random: SeededRandom): OpenWalOptions["options"] & {} {
  return {
    ...SMALL,
    checkpointBytes: random.pick([3000, 6000, 6000, 20_000]),
    filesOpenMax: random.pick([2, 6]),
    journal: {
      ...SMALL.journal,
      fileBytes: random.pick([4096, 8192]),
      readyFilesMax: random.pick([1, 2, 3]),
      groupBytesMax: random.pick([2048, 4096]),
      writeBytesMax: random.pick([700, 4096]),
    },
    log: { segmentBytesMax: random.pick([700, 700, 2000]), indexIntervalBytes: random.pick([60, 150]) },
  };
}

/** Appends one more batch to every log and creates a new log. */
function resumeWork(wal: Wal): () => string {
  const models = rebuilt(wal);
  let waiting = 0;
  const done: Done = (error) => {
    if (error) throw error;
    waiting--;
  };
  const topicId = "f".repeat(32);
  const key = { topicId, partition: 0 };
  if (wal.partition(key) === undefined) {
    waiting++;
    wal.createPartition({ ...key, topic: "after" }, done);
    models.set(`${topicId}/0`, new ModelLog(0));
  }
  for (const log of wal.partitions()) {
    const batch = makeBatch({
      baseOffset: log.logEndOffset,
      leaderEpoch: Math.max(0, log.lastEpoch) + 1,
      payloadBytes: 200,
      fill: 0xee,
    });
    waiting++;
    log.appendAsLeader([batch], done);
    models.get(keyOf(log))!.append([batch]);
  }
  return () => {
    if (waiting > 0) throw new Error(`${waiting} operations were not acknowledged`);
    const digest = digestOfWal(wal);
    const expected = digestOfModels(models);
    if (digest !== expected) throw new Error(`the WAL holds\n${digest}\nbut should hold\n${expected}`);
    return digest;
  };
}

function digestOfWal(wal: Wal): string {
  return textOf([...wal.partitions()].map((log) => [keyOf(log), digestOfLog(log)]));
}

function digestOfModels(models: ReadonlyMap<string, ModelLog>): string {
  return textOf([...models].map(([key, model]) => [key, model.digest()]));
}

function textOf(logs: readonly (readonly [key: string, digest: string])[]): string {
  return logs
    .map(([key, digest]) => `${key} ${digest}`)
    .sort()
    .join("\n");
}

/** Builds models from the WAL's current contents. */
function rebuilt(wal: Wal): Map<string, ModelLog> {
  const models = new Map<string, ModelLog>();
  for (const log of wal.partitions()) {
    const model = new ModelLog(log.logEndOffset);
    model.startOffset = log.logStartOffset;
    model.epochs = [...log.epochs()];
    model.batches = readAll(log).map((batch) => ({ ...batch, leaderEpoch: 0, maxTimestamp: 0 }));
    models.set(keyOf(log), model);
  }
  return models;
}
