import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { type LogVerdict, type Scope, sleep, type Task, TaskSlot, wait } from "@chronik/wal/internal";
import type { ImageDelta, Metadata, PartitionImage, TopicImage } from "../../metadata/index.ts";
import { awaitsVerification, partitionId, propose, targetReplicas } from "../../metadata/index.ts";
import { isUnproven } from "../replica/isr/isr-membership.ts";
import type { ReplicaManager } from "../replica/lifecycle/replica-manager.ts";
import type { Partition } from "../replica/partition.ts";
import { SCAN_RETRY_MS, ScanRunner, type ScanRunnerOptions } from "./scan-runner.ts";

/** Number of logs that are verified at once. Those that cannot be read now do not count. */
const CONCURRENCY = 8;
/** Interval at which a replica that waits for its turn or for a repair is checked again. */
const WAIT_MS = 250;

export interface RemovalVerifierOptions extends ScanRunnerOptions {
  readonly scope: Scope;
  readonly self: NodeId;
  readonly metadata: Metadata;
  readonly replicas: Pick<ReplicaManager, "partition">;
  /** Verifies the segment that contains the offset, and reports any corruption. */
  readonly scanSegment: (partition: Partition, offset: number) => Task<LogVerdict | Error>;
  readonly awaitsRepair: (partition: Partition) => boolean;
}

interface Verification {
  readonly partition: Partition;
  readonly task: TaskSlot;
  /**
   * Later records are verified when they arrive. Each batch is verified only once, so corruption that arises afterward
   * is not noticed before the old replica is deleted.
   */
  readonly endOffset: number;
  hasFoundCorruption: boolean;
  /** Whether the last scan ended without a verdict. */
  isRetrying: boolean;
}

/**
 * Completes the reassignments that wait for a remaining replica to verify its log. Corruption that is found after the
 * other replicas are removed may be beyond repair. The request does not wait, because a large log would time it out.
 *
 * Invariants:
 * - A completion is proposed only after a pass over the whole log has found nothing, and while no corruption is known.
 * - A pass continues after corruption, so that all of it is repaired while the other replicas exist.
 */
export class RemovalVerifier {
  readonly #options: RemovalVerifierOptions;
  /** Both are keyed by partition id. A partition is in at most one of them. */
  readonly #waiting = new Map<string, PartitionKey>();
  readonly #running = new Map<string, Verification>();
  readonly #recheck: TaskSlot;
  #isStarted = false;

  constructor(options: RemovalVerifierOptions) {
    this.#options = options;
    this.#recheck = new TaskSlot(options.scope);
  }

  start(): void {
    this.#isStarted = true;
    for (const topic of this.#options.metadata.image.topics.values()) this.#updateTopic(topic);
    this.#startWaiting();
  }

  imageChanged({ topicsCreated, topicsDeleted, partitionsChanged }: ImageDelta): void {
    if (!this.#isStarted) return;
    for (const topic of [...topicsCreated, ...topicsDeleted]) this.#updateTopic(topic);
    for (const { topic, before, after } of partitionsChanged) {
      if (before?.reassignment ?? after.reassignment)
        this.#update({ topicId: topic.topicId, partition: after.partition });
    }
    this.#startWaiting();
  }

  /** Whether a reassignment waits for this replica, which is corrupt or cannot be read. */
  isBlocked(key: PartitionKey): boolean {
    const id = partitionId(key);
    return this.#running.get(id)?.isRetrying ?? (this.#waiting.has(id) && this.#usable(key) === undefined);
  }

  #updateTopic({ topicId, partitions }: TopicImage): void {
    for (const { partition, reassignment } of partitions) {
      if (reassignment !== undefined) this.#update({ topicId, partition });
    }
  }

  #update(key: PartitionKey): void {
    const id = partitionId(key);
    const image = this.#candidateImage(key);
    // A running pass continues while another remaining replica is out of sync.
    if (image !== undefined && this.#running.has(id)) return;
    if (image !== undefined && awaitsVerification(image)) this.#waiting.set(id, key);
    else this.#forget(id);
  }

  #forget(id: string): void {
    this.#running.get(id)?.task.cancel();
    this.#running.delete(id);
    this.#waiting.delete(id);
  }

  #startWaiting(): void {
    let active = [...this.#running.values()].filter(({ isRetrying }) => !isRetrying).length;
    for (const [id, key] of this.#waiting) {
      if (active >= CONCURRENCY) break;
      const partition = this.#usable(key);
      if (partition === undefined) continue;
      const { logEndOffset: endOffset } = partition.replica;
      const task = new TaskSlot(this.#options.scope);
      const verification = { partition, task, endOffset, hasFoundCorruption: false, isRetrying: false };
      this.#waiting.delete(id);
      this.#running.set(id, verification);
      active++;
      // After a success, the reassignment is gone from the image.
      task.start(this.#verify(verification), () => this.#startOver(key));
    }
    if (this.#waiting.size > 0) this.#recheck.startIfIdle(sleep(WAIT_MS), () => this.#startWaiting());
  }

  /** Each segment is scanned separately, so that frequent compaction cannot make a pass start over forever. */
  *#verify(verification: Verification): Task {
    const { partition, endOffset } = verification;
    const runner = new ScanRunner(this.#options);
    let offset = partition.replica.log.logStartOffset;
    do {
      const next = yield* wait<number | null>((done) => {
        const delayMs = verification.isRetrying ? SCAN_RETRY_MS : 0;
        runner.run(this.#scan(verification, offset), delayMs, (end) => done(typeof end === "number" ? end : null));
        return () => runner.stop();
      });
      if (this.#served(partition.key) !== partition) return;
      verification.isRetrying = next === null;
      offset = next ?? offset;
    } while (verification.isRetrying || offset < endOffset);
    yield* this.#complete(verification);
  }

  /** Returns the base offset of the next segment, or null if the scan must be repeated. */
  *#scan(verification: Verification, offset: number): Task<number | null> {
    const { partition, endOffset } = verification;
    const { log } = partition.replica;
    const from = Math.max(offset, log.logStartOffset);
    const next = log.segments().find(({ baseOffset }) => baseOffset > from)?.baseOffset ?? endOffset;
    const verdict = yield* this.#options.scanSegment(partition, from);
    if (verdict === "changed" || verdict instanceof Error) return null;
    verification.hasFoundCorruption ||= verdict !== "intact";
    return next;
  }

  *#complete({ partition, hasFoundCorruption }: Verification): Task {
    const { key } = partition;
    const image = this.#candidateImage(key);
    const isIntact = !hasFoundCorruption && this.#usable(key) === partition;
    if (image === undefined || !awaitsVerification(image) || !isIntact) return;
    const command = { kind: "completeReassignment", ...key, partitionEpoch: image.partitionEpoch } as const;
    const { metadata } = this.#options;
    yield* propose(metadata, command, { timeoutMs: Number.POSITIVE_INFINITY });
  }

  #startOver(key: PartitionKey): void {
    this.#forget(partitionId(key));
    this.#update(key);
    this.#startWaiting();
  }

  /** Returns the partition's image if its reassignment needs a verification that this node can provide. */
  #candidateImage({ topicId, partition }: PartitionKey): PartitionImage | undefined {
    const { self, metadata } = this.#options;
    const image = metadata.image.topics.get(topicId)?.partitions[partition];
    if (!image?.reassignment?.needsVerification || !image.isr.includes(self)) return undefined;
    return targetReplicas(image).includes(self) && !isUnproven(image, self) ? image : undefined;
  }

  #served(key: PartitionKey): Partition | undefined {
    const partition = this.#options.replicas.partition(key.topicId, key.partition);
    return partition?.fault === null ? partition : undefined;
  }

  #usable(key: PartitionKey): Partition | undefined {
    const partition = this.#served(key);
    return partition === undefined || this.#options.awaitsRepair(partition) ? undefined : partition;
  }
}
