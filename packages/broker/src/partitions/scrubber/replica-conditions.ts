/** The peer request with which a node learns, before a reassignment deletes replicas, which of them are corrupt. */

import { array, Codec, int32, int64, uuid } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import type { ReplicaCondition, ReplicaConditionSource } from "../../controller/index.ts";
import { decoded, KINDS, sendTransfer, TransferReceiver } from "../../controller/index.ts";
import { partitionId } from "../../metadata/index.ts";
import type { Partition } from "../replica/partition.ts";
import type { BatchCopiesInit } from "./batch-copies.ts";
import {
  decodeVerifyResponse,
  encodeVerifyRequest,
  type VerifyRequest,
  type VerifyResponse,
} from "./verify-request.ts";

const VERSION = 0;
const ONLY = { versions: "0", flexible: "0+" } as const;
/** Encodes an offset of null. */
const NONE = -1;
const KEY = { topicId: uuid(), partition: int32() } as const;

/** `source` is the node that is asked. Another node may have taken over its address. */
const requestCodec = new Codec({
  name: "ReplicaConditionsRequest",
  ...ONLY,
  fields: { source: int32(), keys: array({ of: KEY }) },
});
const responseCodec = new Codec({
  name: "ReplicaConditionsResponse",
  ...ONLY,
  fields: { replicas: array({ of: { ...KEY, corruptOffset: int64(), endOffset: int64() } }) },
});

export interface ReplicaConditionsInit extends BatchCopiesInit {
  /** Returns the offsets of known or suspected corruption by partition id, or null if they have not been loaded yet. */
  readonly corruptOffsets: () => ReadonlyMap<string, number> | null;
  /** Handles a request to verify a log of this node. */
  readonly poll: (request: VerifyRequest) => VerifyResponse;
}

export class ReplicaConditions implements ReplicaConditionSource {
  readonly #init: ReplicaConditionsInit;
  readonly #receiver: TransferReceiver;

  constructor(init: ReplicaConditionsInit) {
    this.#init = init;
    this.#receiver = new TransferReceiver(KINDS.replicaConditions, init.ports.timers, (bytes, respond) => {
      const request = decoded(() => requestCodec.decode(bytes, VERSION));
      respond(this.#report(request?.source === init.self ? request.keys : []));
    });
  }

  /** Handles the peer request, or returns false if it is of another kind. */
  asked(bytes: Uint8Array, respond: (bytes: Uint8Array) => void): boolean {
    return this.#receiver.asked(bytes, respond);
  }

  stop(): void {
    this.#receiver.stop();
  }

  read(source: NodeId, keys: readonly PartitionKey[], done: Parameters<ReplicaConditionSource["read"]>[2]): void {
    const { self, ports, addressOf } = this.#init;
    if (source === self) return done(decodeReport(this.#report(keys)));
    const address = addressOf(source);
    if (address === undefined) return done(new Map());
    const request = requestCodec.encode({ source, keys }, VERSION);
    sendTransfer(KINDS.replicaConditions, ports, address, request, (response) => {
      done(response instanceof Error ? new Map() : decodeReport(response));
    });
  }

  verify(source: NodeId, { topicId, partition }: PartitionKey, done: (state: VerifyResponse) => void): void {
    const { self, ports, addressOf, poll } = this.#init;
    const request = { topicId, partition, source, isSurvivor: true };
    if (source === self) return done(poll(request));
    const address = addressOf(source);
    if (address === undefined) return done("pending");
    ports.network.ask(address, encodeVerifyRequest(request), (response) => {
      done(response instanceof Error ? "pending" : decodeVerifyResponse(response));
    });
  }

  #report(keys: readonly PartitionKey[]): Uint8Array {
    const corrupt = this.#init.corruptOffsets();
    const replicas = keys.flatMap((key) => {
      const partition = this.#init.replicas.partition(key.topicId, key.partition);
      if (partition === undefined || corrupt === null) return [];
      if (partition.fault !== null) return [{ ...key, corruptOffset: 0, endOffset: NONE }];
      return [{ ...key, corruptOffset: corrupt.get(partitionId(key)) ?? NONE, endOffset: endOffsetOf(partition) }];
    });
    return responseCodec.encode({ replicas }, VERSION);
  }
}

function endOffsetOf({ replica: { log, logEndOffset } }: Partition): number {
  // A replica that is being refilled still has its old log, which can be longer.
  if (log.retained?.copies.length) return NONE;
  return logEndOffset > log.logStartOffset ? logEndOffset : 0;
}

function decodeReport(bytes: Uint8Array): Map<string, ReplicaCondition> {
  const orNull = (offset: number) => (offset === NONE ? null : offset);
  return new Map(
    decoded(() => responseCodec.decode(bytes, VERSION))?.replicas.map((replica) => [
      partitionId(replica),
      { corruptOffset: orNull(replica.corruptOffset), endOffset: orNull(replica.endOffset) },
    ]),
  );
}
