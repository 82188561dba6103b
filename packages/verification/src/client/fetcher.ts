import { errorCodes, fetch, offsetForLeaderEpoch, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import type { PolledRecord, SeekReason } from "../history/operation.ts";
import type { ClusterClient } from "./cluster-client.ts";
import { FetchedRecords } from "./fetched-records.ts";
import { EARLIEST, listOffset } from "./list-offset.ts";
import type { PartitionLeader } from "./metadata-view.ts";

/** How a consumer fetches. Times are milliseconds of simulated time. */
export interface FetchOptions {
  /** Long poll timeout, after which an empty response is returned. Default 500. */
  readonly maxWaitMs?: number;
  /** Size limits per response and per partition. Default 1 MiB each. */
  readonly maxBytes?: number;
  readonly partitionMaxBytes?: number;
  /** Default false. */
  readonly readCommitted?: boolean;
  /** Pause after an empty response. After other responses, the next fetch is sent immediately. Default 0. */
  readonly pollIntervalMs?: number;
  /**
   * Whether to rely on the diverging epoch in fetch responses (KIP-595) after a leader change, instead of validating
   * the position with OffsetForLeaderEpoch first. Default false.
   */
  readonly validatesByFetch?: boolean;
}

export interface FetcherOptions extends FetchOptions {
  readonly cluster: ClusterClient;
  readonly topic: string;
  /** The consumer's group, if any. */
  readonly group: string | null;
  /** Receives all records in order. The list is empty if the response contained only hidden batches. */
  readonly onRecords?: (partition: number, records: readonly PolledRecord[]) => void;
}

/** The position in one partition. Each assignment creates a new object, so responses for an older object are stale. */
interface Position {
  readonly partition: number;
  /** The next offset to read; null while it must be looked up. */
  offset: number | null;
  /** Epoch of the last record read, or −1. */
  lastEpoch: number;
  /** The leader epoch in which the position was last validated. */
  checkedEpoch: number;
  /** Whether an offset lookup is in flight or the partition is backing off after an error. */
  busy: boolean;
}

/** One partition of an in-flight fetch, as of when the request was sent. */
interface RequestedPartition {
  readonly position: Position;
  readonly offset: number;
  readonly leaderEpoch: number;
}

type FetchPartition = NonNullable<NonNullable<RequestInputOf<typeof fetch>["topics"]>[number]["partitions"]>[number];
type FetchedPartition = ResponseOf<typeof fetch>["responses"][number]["partitions"][number];

const BYTES_MAX = 1024 * 1024;
/** The first Fetch version that reports log divergence to a consumer (KIP-595). */
const LAST_EPOCH_VERSION = 12;

/**
 * Reads partitions from their leaders, with one long poll per node that covers all partitions it leads.
 *
 * Invariant: whenever a position moves other than by reading, the history records a `seek` with the reason.
 */
export class Fetcher {
  readonly #options: FetcherOptions;
  readonly #cluster: ClusterClient;
  /** In fetch order. As in Kafka's clients, a partition that returned records moves to the end. */
  readonly #positions = new Map<number, Position>();
  readonly #fetchingNodes = new Set<number>();
  readonly #records: FetchedRecords;
  readonly #pumpIn: (delayMs: number) => void;

  constructor(options: FetcherOptions) {
    this.#options = options;
    this.#cluster = options.cluster;
    const { cluster, topic, readCommitted = false } = options;
    const report = (name: string, detail: string) => cluster.report(name, `${topic}${detail}`);
    this.#records = new FetchedRecords(readCommitted, report);
    this.#pumpIn = cluster.lifecycle.coalesced(() => this.pump());
    cluster.onMetadata(() => this.pump());
  }

  /** Returns the next offset to read, or undefined if it is unknown or the partition is not assigned. */
  position(partition: number): number | undefined {
    return this.#positions.get(partition)?.offset ?? undefined;
  }

  /** Returns the known positions of the given partitions. */
  positionsOf(partitions: readonly number[]): Map<number, number> {
    const positions = new Map<number, number>();
    for (const partition of partitions) {
      const position = this.position(partition);
      if (position !== undefined) positions.set(partition, position);
    }
    return positions;
  }

  /** Starts reading the partition. If `offset` is null, it starts at the beginning of the log. */
  assign(partition: number, offset: number | null, reason: SeekReason = "assigned"): void {
    this.#positions.set(partition, { partition, offset: null, lastEpoch: -1, checkedEpoch: -1, busy: false });
    if (offset !== null) this.#seek(this.#positions.get(partition)!, offset, reason);
    this.pump();
  }

  revoke(partition: number): void {
    this.#positions.delete(partition);
  }

  revokeAll(): void {
    this.#positions.clear();
  }

  /** Sends every request that can be sent now. */
  pump(): void {
    if (this.#cluster.lifecycle.ended) return;
    const ready: { readonly node: number; readonly position: Position }[] = [];
    let waiting = false;
    for (const position of this.#positions.values()) {
      if (position.busy) continue;
      const leader = this.#cluster.reachableLeader(this.#options.topic, position.partition);
      if (leader === undefined) waiting = true;
      else if (position.offset === null) this.#reset(position, leader);
      else if (this.#needsCheck(position, leader)) this.#check(position, leader);
      else if (!this.#fetchingNodes.has(leader.nodeId)) ready.push({ node: leader.nodeId, position });
    }
    for (const [node, partitions] of Map.groupBy(ready, (each) => each.node)) this.#fetch(node, partitions);
    if (waiting) this.#pumpIn(this.#cluster.retryBackoffMs);
  }

  #fetch(node: number, partitions: readonly { readonly position: Position }[]): void {
    const { topic, maxWaitMs, maxBytes, readCommitted, pollIntervalMs } = this.#options;
    const { metadata } = this.#cluster;
    this.#fetchingNodes.add(node);
    const requested: RequestedPartition[] = partitions.map(({ position }) => ({
      position,
      offset: position.offset!,
      leaderEpoch: metadata.leader(topic, position.partition)?.epoch ?? -1,
    }));
    this.#cluster.send(node, {
      api: fetch,
      timeoutMs: (maxWaitMs ?? 500) + this.#cluster.requestTimeoutMs,
      body: (version) => ({
        maxWaitMs: maxWaitMs ?? 500,
        minBytes: 1,
        maxBytes: maxBytes ?? BYTES_MAX,
        isolationLevel: readCommitted === true ? 1 : 0,
        sessionEpoch: 0,
        topics: [
          {
            topic,
            topicId: metadata.topicId(topic),
            partitions: requested.map((one) => this.#wanted(one, version)),
          },
        ],
      }),
      done: (reply) => {
        this.#fetchingNodes.delete(node);
        if (this.#cluster.lifecycle.ended) return;
        if (reply.kind === "responded") this.#fetched(node, requested, reply.body);
        else for (const { position } of partitions) this.#backOff(position);
        const hasMoved = requested.some(({ position, offset }) => position.offset !== offset);
        if (hasMoved || (pollIntervalMs ?? 0) === 0) this.pump();
        else this.#pumpIn(pollIntervalMs!);
      },
    });
  }

  #wanted({ position, offset, leaderEpoch }: RequestedPartition, version: number): FetchPartition {
    return {
      partition: position.partition,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset: offset,
      ...(version >= LAST_EPOCH_VERSION && { lastFetchedEpoch: position.lastEpoch }),
      partitionMaxBytes: this.#options.partitionMaxBytes ?? BYTES_MAX,
    };
  }

  #fetched(node: number, requested: readonly RequestedPartition[], response: ResponseOf<typeof fetch>): void {
    const { metadata } = this.#cluster;
    for (const { nodeId, host, port } of response.nodeEndpoints) metadata.addBroker(nodeId, { host, port });
    const partitionResponses = response.errorCode === errorCodes.NONE ? (response.responses[0]?.partitions ?? []) : [];
    for (const { position, offset, leaderEpoch } of requested) {
      if (this.#positions.get(position.partition) !== position || position.offset !== offset) continue;
      const reply = partitionResponses.find(({ partitionIndex }) => partitionIndex === position.partition);
      if (reply === undefined) this.#backOff(position);
      else this.#partitionFetched(node, position, { ...reply, leaderEpoch });
    }
  }

  #partitionFetched(node: number, position: Position, reply: FetchedPartition & { leaderEpoch: number }): void {
    const { topic } = this.#options;
    const { metadata } = this.#cluster;
    const { leaderId: nodeId, leaderEpoch: epoch } = reply.currentLeader;
    if (nodeId >= 0) metadata.hint(topic, position.partition, { nodeId, epoch });
    if (reply.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) return this.#invalidate(position);
    if (reply.errorCode !== errorCodes.NONE) return this.#backOff(position);
    if (reply.divergingEpoch.endOffset >= 0) return this.#truncated(position, reply.divergingEpoch);
    const from = position.offset!;
    const fetched = this.#records.decode(reply, from);
    this.#records.checkEmptyBatches(reply, fetched);
    if (fetched.nextOffset === from) {
      // The unreadable bytes have been reported. An immediate retry would return the same bytes.
      if ((reply.records?.length ?? 0) > 0) this.#backOff(position);
      return;
    }
    position.offset = fetched.nextOffset;
    position.lastEpoch = fetched.lastEpoch;
    // The leader of this epoch served the records, so they are in its log.
    position.checkedEpoch = reply.leaderEpoch;
    this.#positions.delete(position.partition);
    this.#positions.set(position.partition, position);
    metadata.epochSeen(topic, position.partition, fetched.lastEpoch);
    this.#polled(node, position.partition, from, fetched.records);
  }

  #polled(node: number, partition: number, position: number, records: readonly PolledRecord[]): void {
    const { topic, group, onRecords, readCommitted = false } = this.#options;
    const { history, id } = this.#cluster;
    const isolation = readCommitted && { readCommitted };
    if (records.length > 0) {
      history.done(id, { f: "poll", topic, partition, position, records, group, node, ...isolation });
    }
    onRecords?.(partition, records);
  }

  /** Looks up the start of the log. */
  #reset(position: Position, leader: PartitionLeader): void {
    const { topic, readCommitted } = this.#options;
    const query = { topic, partition: position.partition, readCommitted, timestamp: EARLIEST };
    position.busy = true;
    listOffset(this.#cluster, leader, query, (found) => {
      this.#endLookup(position, found !== null, () => this.#seek(position, found!.offset, "reset"));
    });
  }

  #needsCheck({ lastEpoch, checkedEpoch }: Position, leader: PartitionLeader): boolean {
    return this.#options.validatesByFetch !== true && lastEpoch >= 0 && checkedEpoch < leader.epoch;
  }

  /** Validates the position with a new leader (KIP-320). */
  #check(position: Position, leader: PartitionLeader): void {
    const { topic } = this.#options;
    const { partition, lastEpoch: leaderEpoch } = position;
    position.busy = true;
    this.#cluster.send(leader.nodeId, {
      api: offsetForLeaderEpoch,
      body: () => ({
        replicaId: -1,
        topics: [{ topic, partitions: [{ partition, currentLeaderEpoch: leader.epoch, leaderEpoch }] }],
      }),
      done: (reply) => {
        const found = reply.body?.topics[0]?.partitions[0];
        this.#endLookup(position, found?.errorCode === errorCodes.NONE, () => {
          position.checkedEpoch = leader.epoch;
          const { leaderEpoch: epoch, endOffset } = found!;
          if (endOffset < 0) this.#invalidate(position);
          else if (endOffset < position.offset!) this.#truncated(position, { epoch, endOffset });
        });
      },
    });
  }

  /** Discards a position that is invalid in the leader's log, which triggers a reset. */
  #invalidate(position: Position): void {
    position.offset = null;
    position.lastEpoch = -1;
  }

  /** Seeks back because records that were already read are no longer in the leader's log. */
  #truncated(position: Position, { epoch, endOffset }: { epoch: number; endOffset: number }): void {
    position.lastEpoch = epoch;
    this.#seek(position, Math.min(endOffset, position.offset!), "truncated");
  }

  #seek(position: Position, offset: number, reason: SeekReason): void {
    const { topic, group } = this.#options;
    const { history, id } = this.#cluster;
    position.offset = offset;
    history.done(id, { f: "seek", topic, partition: position.partition, offset, reason, group });
  }

  #endLookup(position: Position, known: boolean, use: () => void): void {
    position.busy = false;
    if (this.#positions.get(position.partition) !== position) return;
    if (known) use();
    else this.#backOff(position);
    this.pump();
  }

  #backOff(position: Position): void {
    this.#cluster.refresh();
    if (position.busy) return;
    position.busy = true;
    this.#cluster.retryLater(() => {
      position.busy = false;
      this.pump();
    });
  }
}
