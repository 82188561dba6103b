import type { PartitionLog } from "@chronik/wal";
import type { Expiry } from "../history/index.ts";
import { epochAt, type LogShadow } from "./log-shadow.ts";
import {
  keyOf,
  nameOf,
  type ObservedImage,
  type ObservedNode,
  type ObservedPartition,
  type ObservedReplica,
  type ObservedTopic,
  type PartitionKey,
  storedTopics,
} from "./observed.ts";
import { clientText, type Election, PartitionLosses } from "./partition-losses.ts";
import { demand } from "./violation.ts";

const OFFSETS_TOPIC = "__consumer_offsets";
const TRANSACTIONS_TOPIC = "__transaction_state";
/** A coordinator remembers about this many changes between commit and abort. */
const OUTCOMES_REMEMBERED = 14;

export interface LossInvariantsInit {
  /** Whether the topic's records are tracked. The elections of all topics are. */
  readonly mayLose: (topic: string) => boolean;
  /** Whether a crash can shorten its logs. */
  readonly isRelaxed: (topic: string) => boolean;
  /** Returns the last observed process of a node, which may have exited. */
  readonly nodeOf: (node: number) => ObservedNode | undefined;
  readonly shadowOf: (log: PartitionLog) => LogShadow | undefined;
  readonly expiries: readonly Expiry[];
  readonly time: { readonly nowMs: number };
}

interface LogEnd {
  readonly lastEpoch: number;
  readonly endOffset: number;
}

/**
 * Observes each unclean election, from the logs and not from what the replicas report about them.
 *
 * - No live replica has a longer log than the elected one, by last epoch and then by end offset. That includes the
 *   intact prefix of a corrupt log.
 * - A leader fails to determine the outcome of a transaction only if its coordinator may have changed, its
 *   transactional id may have expired, or many later transactions were lost too.
 */
export class LossInvariants {
  readonly #init: LossInvariantsInit;
  readonly #partitions = new Map<string, PartitionLosses>();
  readonly #elections: Election[] = [];
  /** The offset up to which each replica's committed batches are recorded. */
  readonly #recordedEnds = new WeakMap<ObservedReplica, number>();
  /** By node and partition, until the partition's next leader. */
  readonly #intactPrefixes = new Map<string, LogEnd & { readonly leaderEpoch: number }>();
  /** The applied index of each node before its current step. */
  readonly #appliedIndexes = new Map<number, number>();
  #newest: ObservedImage | null = null;
  #coordinatorChangedAtMs = Number.NEGATIVE_INFINITY;

  constructor(init: LossInvariantsInit) {
    this.#init = init;
  }

  of(key: PartitionKey): PartitionLosses {
    return this.#partitions.getOrInsertComputed(keyOf(key), () => new PartitionLosses());
  }

  /** Records that the log of a node that is down is intact only below the offset. */
  corrupted(node: number, key: PartitionKey, endOffset: number): void {
    const log = this.#logOf(node, key)!;
    const lastEpoch = endOffset > log.logStartOffset ? epochAt(log.epochs(), endOffset - 1)! : -1;
    const leaderEpoch = this.of(key).elections.at(-1)?.leaderEpoch ?? -1;
    this.#intactPrefixes.set(`${node} ${keyOf(key)}`, { lastEpoch, endOffset, leaderEpoch });
  }

  /** Call this after every step. */
  afterStep(node: number, { metadata: { image }, replicas }: ObservedNode): void {
    const appliedIndex = Math.min(image.appliedIndex, this.#appliedIndexes.get(node) ?? 0);
    this.#appliedIndexes.set(node, image.appliedIndex);
    if (image.appliedIndex > (this.#newest?.appliedIndex ?? -1)) this.#advance(image);
    if (appliedIndex >= (this.#elections.at(-1)?.appliedIndex ?? 0)) return;
    if (![...replicas.all()].some(({ topic, leadingEpoch }) => topic === OFFSETS_TOPIC && leadingEpoch !== undefined)) {
      return;
    }
    for (const election of this.#elections) {
      if (appliedIndex < election.appliedIndex) election.unnoticedUntilMs = this.#init.time.nowMs;
    }
  }

  /** Call this after a step that has changed the node's replicas, once they have shadows. */
  replicasChanged(node: number, replicas: Iterable<ObservedReplica>): void {
    for (const replica of replicas) {
      const shadow = this.#init.mayLose(replica.topic) ? this.#init.shadowOf(replica.replica.log) : undefined;
      if (shadow === undefined) continue;
      const fromOffset = this.#recordedEnds.get(replica);
      if (fromOffset === undefined) this.#watchOutcomes(node, replica, shadow);
      if (replica.leadingEpoch !== undefined) this.of(replica.key).appended(shadow, this.#init.time.nowMs);
      const endOffset = Math.min(replica.highWatermark, shadow.endOffset);
      this.of(replica.key).committed(shadow, fromOffset ?? 0, endOffset);
      this.#recordedEnds.set(replica, endOffset);
    }
  }

  #advance(image: ObservedImage): void {
    const before = this.#newest;
    this.#newest = image;
    const topicsBefore = before && storedTopics(before);
    for (const topic of storedTopics(image).values()) {
      const topicBefore = topicsBefore?.get(topic.topicId);
      if (topicBefore === topic) continue;
      for (const partition of topic.partitions) {
        const earlier = topicBefore?.partitions[partition.partition];
        const hasNewEpoch = partition.leaderEpoch !== (earlier?.leaderEpoch ?? partition.leaderEpoch);
        if (topic.name === TRANSACTIONS_TOPIC && hasNewEpoch) this.#coordinatorChangedAtMs = this.#init.time.nowMs;
        if ((partition.unclean?.last?.leaderEpoch ?? -1) <= (earlier?.unclean?.last?.leaderEpoch ?? -1)) continue;
        // A node that has registered in the same step may have come too late.
        const live = partition.replicas.filter((node) => {
          const [then, now] = [before?.nodes.get(node), image.nodes.get(node)];
          return then?.fenced === false && now?.fenced === false && then.nodeEpoch === now.nodeEpoch;
        });
        this.#elected(topic, partition, live);
      }
    }
  }

  #elected({ topicId, name }: ObservedTopic, partition: ObservedPartition, live: readonly number[]): void {
    const key = { topicId, partition: partition.partition };
    const { leaderEpoch, endOffset } = partition.unclean!.last!;
    // The winner may have been fenced in the same step.
    const winner = partition.isr[0]!;
    const log = this.#logOf(winner, key);
    const epochs = log?.epochs().filter(({ epoch }) => epoch < leaderEpoch) ?? [];
    const losses = this.of(key);
    const previousEpoch = losses.elections.at(-1)?.leaderEpoch ?? -1;
    const startOffset = Math.min(endOffset, log?.logStartOffset ?? 0);
    losses.elected({ leaderEpoch, startOffset, endOffset, epochs }, this.#newest!.appliedIndex, this.#init.time.nowMs);
    this.#elections.push(losses.elections.at(-1)!);
    // After a crash with early acknowledgments, only the in-sync replicas are compared.
    if (this.#init.isRelaxed(name) || log?.state !== "online") return;
    const at = `${name}-${key.partition}, epoch ${leaderEpoch}`;
    const own = endBefore(log, leaderEpoch);
    demand(
      own.endOffset <= endOffset,
      "an unclean election records the wrong offset",
      () => `${at}: ${endOffset}, but node ${winner} has ${JSON.stringify(own)}`,
    );
    const elected = own.endOffset === endOffset ? own : null;
    for (const node of elected === null ? [] : live) {
      const other = this.#logOf(node, key);
      const prefix = this.#intactPrefixes.get(`${node} ${keyOf(key)}`);
      const ends = [
        ...(other?.state === "online" ? [endBefore(other, leaderEpoch)] : []),
        ...(prefix?.leaderEpoch === previousEpoch && partition.failed?.includes(node) ? [prefix] : []),
      ];
      const longer = ends.find((end) => (end.lastEpoch - own.lastEpoch || end.endOffset - own.endOffset) > 0);
      demand(
        longer === undefined,
        "an unclean election passes over a longer log",
        () => `${at}: node ${winner} has ${JSON.stringify(own)}, and node ${node} has ${JSON.stringify(longer)}`,
      );
    }
  }

  #logOf(node: number, key: PartitionKey): PartitionLog | undefined {
    return [...(this.#init.nodeOf(node)?.wal.partitions() ?? [])].find((log) => keyOf(log) === keyOf(key));
  }

  #watchOutcomes(node: number, replica: ObservedReplica, shadow: LogShadow): void {
    const resolve = replica.resolveInDoubt?.bind(replica);
    if (resolve === undefined) return;
    replica.resolveInDoubt = (producerId, outcome) => {
      if (outcome === "unknown") this.#undecided(node, replica, shadow, producerId);
      resolve(producerId, outcome);
    };
  }

  /** A transaction that was still in progress ends normally, so only one that has lost its marker is excused. */
  #undecided(node: number, replica: ObservedReplica, { batches }: LogShadow, producerId: number): void {
    const losses = this.of(replica.key);
    const own = batches.filter((batch) => batch.producerId === producerId);
    const open = own.slice(own.findLastIndex(({ isControl }) => isControl) + 1);
    // Retention has deleted its records.
    if (open.length === 0) return;
    const sinceMs = losses.appendedAtMs(open[0]!);
    demand(
      this.#coordinatorChangedAtMs >= sinceMs ||
        this.#init.expiries.some(({ kind, committedAtMs }) => kind === "transactionalId" && committedAtMs >= sinceMs) ||
        losses.lostMarkersAfter(open[0]!).length >= OUTCOMES_REMEMBERED,
      "the outcome of a transaction is unknown without a reason",
      () => `${nameOf(node, replica)}: producer ${producerId} from offset ${open[0]!.baseOffset}`,
    );
    for (const batch of open.filter((each) => losses.lostMarkersAfter(each).length > 0)) {
      for (const { value } of batch.records) losses.undecidedValues.add(clientText(value));
    }
  }
}

/** Returns where the log ended before the leader epoch, in which it may have grown already. */
function endBefore(log: PartitionLog, leaderEpoch: number): LogEnd {
  const endOffset = log.epochs().find(({ epoch }) => epoch >= leaderEpoch)?.startOffset ?? log.logEndOffset;
  return { lastEpoch: epochAt(log.epochs(), endOffset - 1) ?? -1, endOffset };
}
