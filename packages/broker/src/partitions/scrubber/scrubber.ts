import type { NodeId } from "@chronik/raft-core";
import type { Wal } from "@chronik/wal";
import {
  type LogCorruption,
  type LogVerdict,
  nextTurn,
  rethrowViolation,
  type ScanPosition,
  Scope,
  type Task,
} from "@chronik/wal/internal";
import type { DurableRaftLog } from "@chronik/wal/raft";
import type { ScrubberOptions } from "../../config/index.ts";
import type { Metadata } from "../../metadata/index.ts";
import { partitionId } from "../../metadata/index.ts";
import { type PeerHandler, peerHandler } from "../../peers/index.ts";
import type { Address, BrokerPorts, LogFields } from "../../ports.ts";
import { isIncoming } from "../replica/isr/isr-membership.ts";
import type { ReplicaManager } from "../replica/lifecycle/replica-manager.ts";
import { fieldsOf, type Partition } from "../replica/partition.ts";
import { BatchCopies } from "./batch-copies.ts";
import type { StorageFinding } from "./findings.ts";
import { readPositions, type ScrubPosition, writePositions } from "./position-file.ts";
import { RemovalVerifier } from "./removal-verifier.ts";
import { RepairedSegments } from "./repaired-segments.ts";
import { Repairs } from "./repairs.ts";
import { ReplicaConditions } from "./replica-conditions.ts";
import { REPAIR_STEPS_PER_SECOND, ScanRunner } from "./scan-runner.ts";
import { SourceVerifier } from "./source-verifier.ts";
import { type RewritableFile, StartupFiles } from "./startup-files.ts";
import { SurvivorVerifier } from "./survivor-verifier.ts";
import { Suspects } from "./suspects.ts";
import { VERIFY_LOG, type VerifyRequest, type VerifyResponse } from "./verify-request.ts";

/** The default pause between two passes. */
export const SCRUB_INTERVAL_MS = 3_600_000;
/** A read of this size takes about a millisecond. */
const STEP_BYTES = 128 * 1024;
/** Maximum delay of the first pass, which lets a restarted node catch up first. */
const START_DELAY_MS_MAX = 10_000;
const SAVE_INTERVAL_MS = 30_000;
/** Stands for the journals and the checkpoint in a position. It sorts after every partition id. */
const NODE_FILES = "node";

export interface ScrubberInit {
  readonly self: NodeId;
  readonly incarnation: string;
  readonly dataDir: string;
  readonly options: ScrubberOptions;
  /** The current rate, which may differ from the one in `options`. 0 pauses the scrubber. */
  readonly bytesPerSecond: () => number;
  readonly ports: Pick<BrokerPorts, "clock" | "timers" | "random" | "disk" | "network" | "logger">;
  readonly wal: Wal;
  readonly raftLog: DurableRaftLog;
  /** `meta.properties`. */
  readonly format: RewritableFile;
  readonly metadata: Metadata;
  readonly replicas: Pick<ReplicaManager, "all" | "partition" | "fitsRefill" | "repairChanged">;
  readonly addressOf: (node: NodeId) => Address | undefined;
}

/**
 * Verifies all stored data in the background, reports corruption, and has it repaired (ADR 47).
 *
 * A pass visits the logs in the order of their partition ids and then the node's own files, as a ring. It starts where
 * the previous process stopped, or at a random place, so that the copies of a record are verified at different times.
 */
export class Scrubber {
  /** Counted since the process started. */
  readonly totals = { readBytes: 0, passes: 0, corruptions: 0, repairs: 0 };
  readonly startupFiles: StartupFiles;
  readonly conditions: ReplicaConditions;
  readonly removals: RemovalVerifier;
  /** Serve the repairs and reassignments of other nodes, even while the rate is 0. */
  readonly peerHandlers: readonly PeerHandler[];
  readonly #init: ScrubberInit;
  readonly #scope: Scope;
  readonly #stepBytes: number;
  readonly #runner: ScanRunner;
  readonly #repairRunner: ScanRunner;
  readonly #repairs: Repairs;
  readonly #verifier: SourceVerifier;
  readonly #survivors: SurvivorVerifier;
  readonly #suspects: Suspects;
  readonly #repaired: RepairedSegments;
  #isStarted = false;
  /** The rate at which the current pass was started. */
  #bytesPerSecond = 0;
  #position: ScrubPosition | null = null;
  #savedMs = 0;
  #cannotSave = false;

  constructor(init: ScrubberInit) {
    this.#init = init;
    const { ports, wal, bytesPerSecond } = init;
    const stepBytes = init.options.stepBytes ?? STEP_BYTES;
    this.#stepBytes = stepBytes;
    this.#scope = new Scope(ports.timers);
    const onRead = (sizeBytes: number) => {
      this.totals.readBytes += sizeBytes;
    };
    const shared = { ...ports, wal, stepBytes, onRead };
    this.#runner = new ScanRunner({ ...shared, bytesPerSecond });
    const urgent = { ...shared, bytesPerSecond: () => Math.max(bytesPerSecond(), REPAIR_STEPS_PER_SECOND * stepBytes) };
    this.#repairRunner = new ScanRunner(urgent);
    const copies = new BatchCopies(init);
    this.conditions = new ReplicaConditions({
      ...init,
      corruptOffsets: () => this.#corruptOffsets(),
      poll: (request) => this.#poll(request),
    });
    this.peerHandlers = [
      peerHandler(VERIFY_LOG, { handle: (request, respond) => respond(this.#poll(request)) }),
      ...copies.peerHandlers,
      ...this.conditions.peerHandlers,
    ];
    this.#suspects = new Suspects({
      wal: wal.scrubber,
      stepBytes,
      runner: new ScanRunner(urgent),
      onOutcome: ({ partition, isRead, isRetry }, outcome) => {
        if (outcome instanceof Error) {
          if (!isRetry) this.#skipped(outcome, fieldsOf(partition));
        } else if (typeof outcome !== "string" && this.#repairs.add(partition, outcome, { isRead })) {
          this.#reportLog(partition, outcome);
        }
        init.replicas.repairChanged(partition.key);
      },
    });
    this.#repaired = new RepairedSegments(
      new ScanRunner(urgent),
      ({ partition, baseOffset: offset, endOffset }) =>
        this.#scanLog(partition, { from: { offset, position: 0 }, toOffset: endOffset - 1 }, { reportsKnown: false }),
      ({ partition }) => {
        this.#save();
        init.replicas.repairChanged(partition.key);
      },
    );
    this.#repairs = new Repairs({
      ...init,
      ...ports,
      wal: wal.scrubber,
      copies,
      fitsRefill: (partition) => init.replicas.fitsRefill(partition),
      verify: (partition, corruption, done) => this.#verifyOverwritten(partition, corruption, done),
      onRepair: () => this.totals.repairs++,
    });
    this.startupFiles = new StartupFiles({
      ...init,
      ...shared,
      report: (what, fields) => this.#report(what, fields),
      onRepair: () => this.totals.repairs++,
    });
    this.#survivors = new SurvivorVerifier(urgent, (partition) =>
      this.#scanLog(partition, {}, { reportsKnown: false }),
    );
    this.removals = new RemovalVerifier({
      ...init,
      ...urgent,
      scope: this.#scope,
      scanSegment: (partition, offset) =>
        this.#scanLog(partition, { from: { offset, position: 0 }, toOffset: offset }, { reportsKnown: false }),
      awaitsRepair: (partition) => this.awaitsRepair(partition),
    });
    this.#verifier = new SourceVerifier({
      clock: ports.clock,
      runner: this.#repairRunner,
      scan: (partition) => this.#scanLog(partition, {}),
      isCorrupt: (partition) => this.#repairs.has(partition),
    });
  }

  /** The logs and journals that are known to be corrupt and are still in use. */
  get findings(): readonly StorageFinding[] {
    const { findings } = this.#repairs;
    return [...findings, ...this.#repaired.findings(findings), ...this.startupFiles.findings];
  }

  /** Whether the offset is in a range that is known to be corrupt. */
  isCorruptAt(partition: Partition, offset: number): boolean {
    return this.#repairs.pending.some(
      (repair) =>
        repair.partition === partition && repair.corruption.offset <= offset && offset < repair.corruption.endOffset,
    );
  }

  get unrepaired(): number {
    const logs = new Set([...this.#repairs.pending, ...this.#repaired.pending].map(({ partition }) => partition));
    return logs.size + this.startupFiles.findings.length;
  }

  /** Whether the replica has known or suspected corruption. Before the start, any replica may have. */
  awaitsRepair(partition: Partition): boolean {
    if (!this.#isStarted || this.#repairs.has(partition)) return true;
    const unverified = [...this.#suspects.pending, ...this.#repaired.pending];
    return unverified.some((each) => partitionId(each.partition.key) === partitionId(partition.key));
  }

  /** Call it once the replicas are open. */
  start(): void {
    const { ports, dataDir, replicas } = this.#init;
    this.#isStarted = true;
    const [position = null, ...unrepaired] = readPositions(ports.disk, dataDir);
    this.#position = position;
    const partitions = new Map(replicas.all().map((partition) => [partitionId(partition.key), partition]));
    for (const { log, ...location } of unrepaired) {
      const partition = partitions.get(log);
      if (partition === undefined) continue;
      this.#suspects.add({ ...location, partition, isRead: false });
      // The previous process may have stopped between the repairs of two batches.
      if (partition.fault === null) this.#repaired.add(partition, location.offset);
    }
    for (const { key } of partitions.values()) replicas.repairChanged(key);
    this.removals.start();
    this.#restart(Math.min(this.#init.options.intervalMs, START_DELAY_MS_MAX));
  }

  /** Called when the dynamic configuration may have changed. A new rate starts a pass at the current position. */
  reconfigured(): void {
    if (this.#isStarted && this.#init.bytesPerSecond() !== this.#bytesPerSecond) this.#restart(0);
  }

  stop(): void {
    this.#isStarted = false;
    this.#runner.stop();
    this.#repairRunner.stop();
    this.#survivors.stop();
    this.#scope.close();
    this.#save();
    this.#suspects.stop();
    this.#repaired.stop();
    this.#repairs.stop();
    for (const handler of this.peerHandlers) handler.stop();
  }

  /** Called when a read has met a corrupt batch. See `OpenWalOptions.onCorruptRead`. */
  readFailed(partition: Partition, location: ScanPosition): void {
    if (!this.#isStarted || this.#repairs.readFailed(partition, location.offset)) return;
    this.#suspects.add({ ...location, partition, isRead: true });
  }

  /** A partial copy can split the range, so the check continues after each range that remains. */
  #verifyOverwritten(partition: Partition, { offset, endOffset, position }: LogCorruption, done: () => void): void {
    this.#repaired.add(partition, offset);
    const checkFrom = (from: number): void => {
      const onChecked = (outcome: LogVerdict | Error): void => {
        const isRange = typeof outcome !== "string" && !(outcome instanceof Error);
        if (isRange && outcome.endOffset < endOffset && outcome.endPosition > from) checkFrom(outcome.endPosition);
        else done();
      };
      this.#suspects.add({
        partition,
        offset: endOffset - 1,
        position: Math.max(from, position),
        isRead: false,
        done: onChecked,
      });
    };
    // A check starts at an index entry, so it can also end at corruption before the range.
    checkFrom(0);
  }

  #poll({ source, topicId, partition, isSurvivor }: VerifyRequest): VerifyResponse {
    const { self, replicas } = this.#init;
    const isServed = this.#isStarted && source === self;
    const served = isServed ? replicas.partition(topicId, partition) : undefined;
    return (isSurvivor ? this.#survivors : this.#verifier).poll(served);
  }

  /** Returns each log's first known or suspected corrupt offset. Before the start, any log may have one. */
  #corruptOffsets(): Map<string, number> | null {
    if (!this.#isStarted) return null;
    const ranges = this.#repairs.pending.map(({ partition, corruption: { offset } }) => ({ partition, offset }));
    const segments = this.#repaired.pending.map(({ partition, baseOffset: offset }) => ({ partition, offset }));
    const lastFirst = [...ranges, ...segments, ...this.#suspects.pending].sort(
      (left, right) => right.offset - left.offset,
    );
    return new Map(lastFirst.map(({ partition, offset }) => [partitionId(partition.key), offset]));
  }

  #restart(delayMs: number): void {
    this.#bytesPerSecond = this.#init.bytesPerSecond();
    if (this.#bytesPerSecond === 0) return this.#runner.stop();
    this.#runner.run(this.#pass(), delayMs, (outcome) => {
      if (outcome instanceof Error) this.#skipped(outcome, {});
      else this.totals.passes++;
      this.#save();
      this.#restart(this.#init.options.intervalMs);
    });
  }

  *#pass(): Task {
    const { replicas } = this.#init;
    const keys = new Map(replicas.all().map(({ key }) => [partitionId(key), key]));
    this.#position ??= this.#randomPosition();
    const origin = this.#position;
    const servedPartition = (log: string) => {
      const key = keys.get(log);
      const partition = key && replicas.partition(key.topicId, key.partition);
      return partition?.fault === null ? partition : undefined;
    };
    const logs = [...keys.keys(), NODE_FILES].sort();
    const visits: { log: string; from?: ScanPosition; toOffset?: number }[] = [
      ...logs.filter((log) => log >= origin.log).map((log) => (log === origin.log ? { log, from: origin } : { log })),
      ...logs.filter((log) => log < origin.log).map((log) => ({ log })),
      ...(origin.offset > 0 && keys.has(origin.log) ? [{ log: origin.log, toOffset: origin.offset }] : []),
    ];
    for (const [at, { log, ...range }] of visits.entries()) {
      // Otherwise many empty logs would all be handled in one event loop turn.
      yield* nextTurn();
      if (log === NODE_FILES) {
        // These files have no position of their own. If the node stops now, it continues after them.
        this.#moveTo({ log: visits[at + 1]?.log ?? log, offset: 0, position: 0 });
        yield* this.startupFiles.scan();
        continue;
      }
      const partition = servedPartition(log);
      const onProgress = (offset: number, position: number) => this.#moveTo({ log, offset, position });
      if (partition !== undefined) yield* this.#scanLog(partition, { ...range, onProgress });
    }
    // The next pass, also after a restart, starts with a whole log.
    this.#position = { log: origin.log, offset: 0, position: 0 };
  }

  #randomPosition(): ScrubPosition {
    const { replicas, ports } = this.#init;
    const pick = <Item>(items: readonly Item[]) => items[ports.random.below(Math.max(1, items.length))];
    const partition = pick(replicas.all());
    if (partition === undefined) return { log: NODE_FILES, offset: 0, position: 0 };
    const offset = pick(partition.replica.log.segments())?.baseOffset ?? 0;
    return { log: partitionId(partition.key), offset, position: 0 };
  }

  /** Returns the error if the log cannot be scanned now, for example for lack of file descriptors. */
  *#scanLog(
    partition: Partition,
    part: { from?: ScanPosition; toOffset?: number; onProgress?: (offset: number, position: number) => void },
    { reportsKnown = true } = {},
  ): Task<LogVerdict | Error> {
    const { wal, ports } = this.#init;
    let first: LogCorruption | undefined;
    try {
      for (let { from } = part; ;) {
        const verdict = yield* wal.scrubber.scrubLog(partition.key, {
          ...part,
          ...(from && { from }),
          stepBytes: this.#stepBytes,
          onRestored: (file) => {
            ports.logger.warn("the scrubber restored a segment that was deleted", { ...fieldsOf(partition), file });
          },
          onIndexRebuilt: (mismatch) => {
            ports.logger.warn("the scrubber rebuilt an incorrect index", { ...fieldsOf(partition), ...mismatch });
          },
        });
        if (typeof verdict === "string") return first ?? verdict;
        first ??= verdict;
        if (this.#repairs.add(partition, verdict, { isRead: false }) || reportsKnown)
          this.#reportLog(partition, verdict);
        from = { offset: verdict.endOffset, position: verdict.endPosition };
      }
    } catch (error) {
      rethrowViolation(error);
      this.#skipped(error as Error, fieldsOf(partition));
      return error as Error;
    }
  }

  #reportLog(partition: Partition, { file, position, offset, endOffset, reason }: LogCorruption): void {
    const location = { offset, lastOffset: endOffset - 1, file, position };
    this.#report("a partition log", { ...fieldsOf(partition), ...location, reason });
    this.#save();
  }

  #report(what: string, fields: LogFields): void {
    SIMULATION: globalThis.chronikSometimes?.("the scrubber finds corruption");
    this.totals.corruptions++;
    this.#init.ports.logger.error(`the scrubber found corruption in ${what}`, fields);
  }

  #skipped({ message: reason }: Error, fields: { topic?: string; partition?: number }): void {
    this.#init.ports.logger.warn("the scrubber skips data that it cannot read now", { ...fields, reason });
  }

  #moveTo(position: ScrubPosition): void {
    this.#position = position;
    if (this.#init.ports.clock.monotonicMs() - this.#savedMs >= SAVE_INTERVAL_MS) this.#save();
  }

  #save(): void {
    const { ports, dataDir } = this.#init;
    // The file has a size limit, and a move relies on the entries of its target.
    const isFirst = ({ partition }: { partition: Partition }) => Number(isIncoming(partition.image, this.#init.self));
    const unrepaired = [
      ...this.#repairs.pending.map(({ partition, corruption }) => ({ ...corruption, partition })),
      ...this.#suspects.pending,
      ...this.#repaired.pending.map((segment) => ({ ...segment, position: 0 })),
    ]
      .sort((left, right) => isFirst(right) - isFirst(left))
      .map(({ partition, offset, position }) => ({ log: partitionId(partition.key), offset, position }));
    if (this.#position === null && unrepaired.length === 0) return;
    this.#position ??= this.#randomPosition();
    this.#savedMs = ports.clock.monotonicMs();
    try {
      writePositions(ports.disk, dataDir, [this.#position, ...unrepaired]);
      this.#cannotSave = false;
    } catch (error) {
      const { message: reason } = error as Error;
      if (!this.#cannotSave) ports.logger.warn("cannot save the position of the scrubber", { reason });
      this.#cannotSave = true;
    }
  }
}
