import { command, createFinding, type Finding, type Partition } from "@chronik/broker/internal";
import { type BackupError, hasCode, isDamage } from "../error.ts";
import { REPAIR_ADVICE } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { FollowerError } from "./store-probe.ts";

/** How long a failure is reported, and not logged again. */
const REPORTED_MS = 60_000;
/** Any store fails a request now and then. It has an outage once its requests have kept failing for this long. */
const OUTAGE_MS = 3000;

interface Failure {
  readonly error: Error;
  readonly message: string;
  /** The unreadable offsets that are not on disk, if they are known. */
  readonly lost: BackupError["offsets"];
  readonly isOutage: boolean;
  /** When the first of the consecutive failed requests ended. */
  readonly sinceMs: number;
  readonly atMs: number;
  /** The leadership with which the failure ends; undefined if a follower has found it. */
  readonly sinceEpoch: number | undefined;
  /** Whether a retention check has found it, so that the next one decides whether it has passed. */
  readonly isFromCheck: boolean;
}

/** Logs and reports the failed reads and retention checks of tiered partitions. */
export class TierFailures {
  readonly #node: BackupNode;
  readonly #failures = new Map<Partition, Failure>();
  /** Why a partition's last retention check failed. It is reported at most until the next check. */
  readonly #blocked = new Map<Partition, Failure>();
  #logged = { message: "", atMs: 0 };

  constructor(node: BackupNode) {
    this.#node = node;
  }

  /** Records a failed read. */
  add(partition: Partition, error: Error): void {
    this.#record(partition, error, false);
  }

  /** Records the outcome of a retention check. An outage is reported only briefly, because it may end at any time. */
  checked(partition: Partition, error: Error | null): void {
    if (error === null && this.#failures.get(partition)?.isFromCheck) this.#failures.delete(partition);
    // The partition has changed, or other findings report a cluster without a controller or a leader.
    const isFailure = error !== null && !hasCode(error, "CLUSTER_UNAVAILABLE");
    const failure = isFailure ? this.#record(partition, error, true) : null;
    if (failure === null) this.#blocked.delete(partition);
    else this.#blocked.set(partition, failure);
  }

  /**
   * Call this after a successful read. Damage remains a problem until the damaged records themselves are read.
   *
   * @param offset Omitted after a lookup.
   */
  succeeded(partition: Partition, offset = -1): void {
    for (const failures of [this.#failures, this.#blocked]) {
      const { isOutage, lost } = failures.get(partition) ?? {};
      // A read says nothing about the writes of the next check.
      const hasEnded = isOutage && failures === this.#failures;
      if (hasEnded || (lost && lost.baseOffset <= offset && offset < lost.endOffset)) failures.delete(partition);
    }
  }

  /** Call this when a repair has left nothing damaged. */
  repaired(partition: Partition): void {
    this.#failures.delete(partition);
    this.#blocked.delete(partition);
  }

  *findings(): Iterable<Finding> {
    this.#forgetOld();
    const reported = new Set<string>();
    const lasting = [...this.#blocked].filter(([, { isOutage }]) => !isOutage);
    const recent = [...this.#failures].filter(([, each]) => !each.isOutage || each.atMs - each.sinceMs >= OUTAGE_MS);
    for (const [{ topic, key }, { message, lost }] of new Map([...lasting, ...recent])) {
      // Unless it names offsets, the cause is the same for the topic's other partitions.
      if (lost === undefined && reported.has(topic)) continue;
      if (lost === undefined) reported.add(topic);
      const repair =
        lost === undefined
          ? ""
          : `; offsets ${lost.baseOffset} to ${lost.endOffset - 1} need it; if it is lost for good, ${REPAIR_ADVICE}`;
      yield createFinding("unreadableTier", {
        isLocal: true,
        topic,
        commands: lost === undefined ? [] : [command("backup", "repair", "--topic", topic)],
        advice: `restore access to the object store, or the object that is named${repair}`,
        message: `node ${this.#node.host.nodeId} cannot use remote storage for ${topic}-${key.partition}: ${message}`,
      });
    }
  }

  /** Returns null if the failure is already obsolete. */
  #record(partition: Partition, error: Error, isFromCheck: boolean): Failure | null {
    const { clock, logger } = this.#node.host.ports;
    const nowMs = clock.monotonicMs();
    const last = this.#failures.get(partition);
    const recent = last !== undefined && nowMs - last.atMs < REPORTED_MS ? last : undefined;
    // Checks are minutes apart.
    const previous = recent ?? (isFromCheck ? this.#blocked.get(partition) : undefined);
    const message = this.#node.describe(error);
    const failure: Failure = {
      error,
      message,
      lost: lostOffsets(partition, error),
      isOutage: hasCode(error, "STORE_FAILED"),
      sinceMs: previous?.isOutage ? previous.sinceMs : nowMs,
      atMs: nowMs,
      sinceEpoch: partition.leadingSinceEpoch,
      isFromCheck,
    };
    if (this.#isObsolete(partition, failure)) return null;
    this.#failures.set(partition, failure);
    const isKnown = recent !== undefined || message === this.#logged.message;
    if (isKnown && nowMs - this.#logged.atMs < REPORTED_MS) return failure;
    this.#logged = { message, atMs: nowMs };
    this.#forgetOld();
    const fields = { topic: partition.topic, partition: partition.key.partition, reason: message };
    logger.warn("cannot use remote storage for a tiered partition", fields);
    return failure;
  }

  /** Whether the partition, the role of this node, the records or the follower that a failure concerns are gone. */
  #isObsolete(partition: Partition, { error, lost, sinceEpoch, isFromCheck }: Failure): boolean {
    if (partition.state === "closed" || partition.config.isDeleted || !partition.logStart.isTiered) return true;
    if (sinceEpoch === undefined ? isFromCheck : partition.leadingSinceEpoch !== sinceEpoch) return true;
    if (lost !== undefined && lost.endOffset <= partition.startOffset) return true;
    if (!(error instanceof FollowerError)) return false;
    const { follower, incarnation } = error;
    const isSameProcess = this.#node.host.image().nodes.get(follower)?.incarnation === incarnation;
    return !isSameProcess || !partition.image.isr.includes(follower);
  }

  #forgetOld(): void {
    const nowMs = this.#node.host.ports.clock.monotonicMs();
    for (const failures of [this.#failures, this.#blocked]) {
      for (const [partition, failure] of failures) if (this.#isObsolete(partition, failure)) failures.delete(partition);
    }
    for (const [partition, { atMs }] of this.#failures) {
      if (nowMs - atMs > REPORTED_MS) this.#failures.delete(partition);
    }
  }
}

function lostOffsets({ replica: { logStartOffset } }: Partition, error: Error): Failure["lost"] {
  const offsets = isDamage(error) ? error.offsets : undefined;
  if (offsets === undefined || offsets.baseOffset >= logStartOffset) return undefined;
  return { baseOffset: offsets.baseOffset, endOffset: Math.min(offsets.endOffset, logStartOffset) };
}
