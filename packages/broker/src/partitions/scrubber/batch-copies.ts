/** The peer request with which a replica fetches intact copies of its corrupt batches. Any replica may respond. */

import { int32, int64, uuid } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { OffsetOutOfRangeError, type PartitionKey, type PartitionLog, WalError } from "@chronik/wal";
import { type CorruptRange, isCorruptBatch, type LogCorruption, rethrowViolation } from "@chronik/wal/internal";
import {
  concat,
  type PeerHandler,
  peerHandler,
  peerMessage,
  peerRequest,
  RAW_BYTES,
  sendPeerRequest,
} from "../../peers/index.ts";
import type { Address, BrokerPorts } from "../../ports.ts";
import type { ReplicaManager } from "../replica/lifecycle/replica-manager.ts";
import { kafkaBatchFraming } from "../replica/log/batch-framing.ts";
import type { Partition } from "../replica/partition.ts";

/** Larger ranges are not copied, because a copy is held in memory. */
const COPY_BYTES_MAX = 128 * 1024 * 1024;
const READ_BYTES_MAX = 1024 * 1024;
const NOTHING = new Uint8Array(0);

/** The response is the batches from the offset on, or is empty if the replica cannot read that offset. */
const BATCH_COPIES = peerRequest(
  "batchCopies",
  peerMessage("CopyBatchesRequest", {
    topicId: uuid(),
    partition: int32(),
    source: int32(),
    offset: int64(),
    bytesMax: int32(),
  }),
  RAW_BYTES,
);

type CopyRequest = PartitionKey & { readonly source: NodeId; readonly offset: number; readonly bytesMax: number };

export interface BatchCopiesInit {
  readonly self: NodeId;
  readonly ports: Pick<BrokerPorts, "timers" | "random" | "network" | "logger">;
  readonly replicas: Pick<ReplicaManager, "partition">;
  readonly addressOf: (node: NodeId) => Address | undefined;
}

export interface CopyOutcome {
  /**
   * Batches that cover exactly the offsets and the size of the range, or null if none were found. If {@link isLost},
   * they are only some of the range.
   */
  readonly batches: Uint8Array | null;
  /** Where the batches start in the segment, if they are only some of the range. */
  readonly position?: number;
  /** The nodes that were asked for the first offset of the range and could read it. */
  readonly holders: readonly NodeId[];
  /** Whether all nodes have responded, and none can read one of the offsets. */
  readonly isLost: boolean;
}

export class BatchCopies {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #init: BatchCopiesInit;

  constructor(init: BatchCopiesInit) {
    this.#init = init;
    const { timers } = init.ports;
    this.peerHandlers = [
      peerHandler(BATCH_COPIES, { timers, handle: (request, respond) => this.#serve(request, respond) }),
    ];
  }

  /**
   * Collects the batches of a corrupt range, each from the first of the nodes that has it. `done` is called once,
   * possibly synchronously, unless the network is closed.
   */
  fetch(key: PartitionKey, range: LogCorruption, nodes: readonly NodeId[], done: (outcome: CopyOutcome) => void): void {
    this.#fetchForward(key, range, nodes, (whole) => {
      if (!whole.isLost || whole.batches !== null || nodes.length === 0) return done(whole);
      // The first batch is lost. A later one can be placed if it adjoins a known boundary.
      const tryParts = ([part, ...others]: readonly CorruptRange[]): void => {
        if (part === undefined) {
          return this.#fetchBackward(key, range.parts.at(-1)!, nodes, (end) => done({ ...whole, ...end }));
        }
        this.#fetchForward(key, part, nodes, ({ batches }) => {
          if (batches === null) tryParts(others);
          else done({ ...whole, batches, position: part.position });
        });
      };
      tryParts(range.parts.slice(1));
    });
  }

  /** Collects the last batches of a range whose first one is lost, back to one that no node has. */
  #fetchBackward(
    key: PartitionKey,
    range: CorruptRange,
    nodes: readonly NodeId[],
    done: (outcome: Pick<CopyOutcome, "batches" | "position">) => void,
  ): void {
    const lastFirst: Uint8Array[] = [];
    let position = range.endPosition;
    const request = (offset: number, [source, ...others]: readonly NodeId[]): void => {
      if (source === undefined || offset === range.offset || range.endPosition - position >= READ_BYTES_MAX) {
        return done(lastFirst.length === 0 ? { batches: null } : { batches: concat(lastFirst.reverse()), position });
      }
      this.#request({ ...key, source, offset, bytesMax: 1 }, (response) => {
        const frame = response && kafkaBatchFraming.frame(response, 0);
        if (response === null || frame?.lastOffset !== offset) return request(offset, others);
        const isInside = frame.baseOffset > range.offset && position - frame.sizeBytes > range.position;
        if (!isInside) return request(offset, others);
        lastFirst.push(response.slice(0, frame.sizeBytes));
        position -= frame.sizeBytes;
        request(frame.baseOffset - 1, nodes);
      });
    };
    request(range.endOffset - 1, nodes);
  }

  /** Collects the batches of a range up to the first one that no node has. */
  #fetchForward(
    key: PartitionKey,
    range: CorruptRange,
    nodes: readonly NodeId[],
    done: (outcome: CopyOutcome) => void,
  ): void {
    const sizeBytes = range.endPosition - range.position;
    const holders: NodeId[] = [];
    let isConclusive = true;
    let usable = nodes;
    let parts: Uint8Array[] = [];
    let leftBytes = sizeBytes;
    const request = (offset: number, [source, ...others]: readonly NodeId[]): void => {
      if (source === undefined) {
        const batches = isConclusive && parts.length > 0 ? concat(parts) : null;
        return done({ batches, position: range.position, holders, isLost: isConclusive });
      }
      this.#request({ ...key, source, offset, bytesMax: Math.min(leftBytes, READ_BYTES_MAX) }, (response) => {
        if (response === null) isConclusive = false;
        if (response === null || response.length === 0) return request(offset, others);
        if (offset === range.offset) holders.push(source);
        const part = batchesBetween(response, offset, range.endOffset);
        parts.push(part.bytes);
        leftBytes -= part.bytes.length;
        const isComplete = part.endOffset === range.endOffset;
        if (isComplete && leftBytes === 0) return done({ batches: concat(parts), holders, isLost: false });
        if (!isComplete && part.endOffset > offset && leftBytes > 0 && sizeBytes <= COPY_BYTES_MAX) {
          return request(part.endOffset, usable);
        }
        // This replica was compacted differently, or the range is too large.
        isConclusive = false;
        usable = usable.filter((node) => node !== source);
        parts = [];
        leftBytes = sizeBytes;
        request(range.offset, usable);
      });
    };
    request(range.offset, nodes);
  }

  /** `done` gets null if the node has not responded. */
  #request(request: CopyRequest, done: (response: Uint8Array | null) => void): void {
    const { ports, addressOf } = this.#init;
    const address = addressOf(request.source);
    if (address === undefined) return done(null);
    sendPeerRequest(BATCH_COPIES, ports, address, request, (response) => {
      done(response instanceof Error ? null : response);
    });
  }

  /** Does not respond if the replica cannot be read now, so that the caller does not take the batches as lost. */
  #serve(request: CopyRequest, respond: (bytes: Uint8Array) => void): void {
    const { self, replicas } = this.#init;
    const partition = request.source === self ? replicas.partition(request.topicId, request.partition) : undefined;
    if (partition === undefined) return;
    const { log } = partition.replica;
    // The log may start inside the batch.
    const offset = Math.max(request.offset, log.logStartOffset);
    const range = { offset, bytesMax: Math.min(request.bytesMax, READ_BYTES_MAX), staysOnline: true };
    log.readAhead(range, (loaded) => {
      const own = this.#read(partition, () => log.read(loaded === null ? range : { ...range, loaded }));
      const batches = own?.length ? own : this.#read(partition, () => readRetained(log, request.offset));
      if (batches !== null && (own !== null || batches.length > 0)) respond(batches);
    });
  }

  /** Returns null if the read has failed although the batches may be intact. */
  #read({ topic, key }: Partition, read: () => Uint8Array): Uint8Array | null {
    try {
      return read();
    } catch (error) {
      rethrowViolation(error);
      if (error instanceof OffsetOutOfRangeError || isCorruptBatch(error)) return NOTHING;
      const fields = { topic, partition: key.partition, reason: (error as Error).message };
      // The log reports its own faults.
      if (!(error instanceof WalError)) {
        this.#init.ports.logger.warn("cannot read batches that another replica needs for a repair", fields);
      }
      return null;
    }
  }
}

/** A replica that is being refilled may be waiting for the very batch that only its old log has. */
function readRetained(log: PartitionLog, offset: number): Uint8Array {
  for (const copy of log.retained?.copies ?? []) {
    const batches = copy.read(offset);
    if (batches.length > 0) return batches;
  }
  return NOTHING;
}

/** Returns the leading whole batches that continue from `offset` and end at or before `endOffset`. */
function batchesBetween(
  bytes: Uint8Array,
  offset: number,
  endOffset: number,
): { bytes: Uint8Array; endOffset: number } {
  let position = 0;
  let next = offset;
  for (;;) {
    const frame = kafkaBatchFraming.frame(bytes, position);
    if (frame?.baseOffset !== next || frame.lastOffset >= endOffset || position + frame.sizeBytes > bytes.length) break;
    position += frame.sizeBytes;
    next = frame.lastOffset + 1;
  }
  return { bytes: bytes.subarray(0, position), endOffset: next };
}
