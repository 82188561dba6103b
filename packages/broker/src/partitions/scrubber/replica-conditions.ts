/** The peer request with which a node learns, before a reassignment deletes replicas, which of them are corrupt. */

import { array, type Infer, int32, int64, ProtocolError, uuid } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import type { ReplicaCondition, ReplicaConditionSource } from "../../controller/index.ts";
import { partitionId } from "../../metadata/index.ts";
import { type PeerHandler, peerHandler, peerMessage, peerRequest, sendPeerRequest } from "../../peers/index.ts";
import type { Partition } from "../replica/partition.ts";
import type { BatchCopiesInit } from "./batch-copies.ts";
import { VERIFY_LOG, type VerifyRequest, type VerifyResponse } from "./verify-request.ts";

/** Encodes an offset of null. */
const NONE = -1;
const KEY = { topicId: uuid(), partition: int32() } as const;
const reportFields = { replicas: array({ of: { ...KEY, corruptOffset: int64(), endOffset: int64() } }) };
type Report = Infer<typeof reportFields>;

/** `source` is the node that is asked. Another node may have taken over its address. */
const REPLICA_CONDITIONS = peerRequest(
  "replicaConditions",
  peerMessage("ReplicaConditionsRequest", { source: int32(), keys: array({ of: KEY }) }),
  peerMessage("ReplicaConditionsResponse", reportFields),
);

export interface ReplicaConditionsInit extends BatchCopiesInit {
  /** Returns the offsets of known or suspected corruption by partition id, or null if they have not been loaded yet. */
  readonly corruptOffsets: () => ReadonlyMap<string, number> | null;
  /** Handles a request to verify a log of this node. */
  readonly poll: (request: VerifyRequest) => VerifyResponse;
}

export class ReplicaConditions implements ReplicaConditionSource {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #init: ReplicaConditionsInit;

  constructor(init: ReplicaConditionsInit) {
    this.#init = init;
    this.peerHandlers = [
      peerHandler(REPLICA_CONDITIONS, {
        timers: init.ports.timers,
        handle: ({ source, keys }, respond) => respond(this.#report(source === init.self ? keys : [])),
        onMalformed: (_, respond) => respond({ replicas: [] }),
      }),
    ];
  }

  read(source: NodeId, keys: readonly PartitionKey[], done: Parameters<ReplicaConditionSource["read"]>[2]): void {
    const { self, ports, addressOf } = this.#init;
    if (source === self) return done(conditionsIn(this.#report(keys)));
    const address = addressOf(source);
    if (address === undefined) return done(new Map());
    sendPeerRequest(REPLICA_CONDITIONS, ports, address, { source, keys }, (response) => {
      done(response instanceof Error ? new Map() : conditionsIn(response));
    });
  }

  verify(source: NodeId, { topicId, partition }: PartitionKey, done: (state: VerifyResponse) => void): void {
    const { self, ports, addressOf, poll } = this.#init;
    const request = { topicId, partition, source, isSurvivor: true };
    if (source === self) return done(poll(request));
    const address = addressOf(source);
    if (address === undefined) return done("pending");
    sendPeerRequest(VERIFY_LOG, ports, address, request, (response) => {
      if (response instanceof ProtocolError) done("unusable");
      else done(response instanceof Error ? "pending" : response);
    });
  }

  #report(keys: readonly PartitionKey[]): Report {
    const corrupt = this.#init.corruptOffsets();
    const replicas = keys.flatMap((key) => {
      const partition = this.#init.replicas.partition(key.topicId, key.partition);
      if (partition === undefined || corrupt === null) return [];
      if (partition.fault !== null) return [{ ...key, corruptOffset: 0, endOffset: NONE }];
      return [{ ...key, corruptOffset: corrupt.get(partitionId(key)) ?? NONE, endOffset: endOffsetOf(partition) }];
    });
    return { replicas };
  }
}

function endOffsetOf({ replica: { log, logEndOffset } }: Partition): number {
  // A replica that is being refilled still has its old log, which can be longer.
  if (log.retained?.copies.length) return NONE;
  return logEndOffset > log.logStartOffset ? logEndOffset : 0;
}

function conditionsIn({ replicas }: Report): Map<string, ReplicaCondition> {
  const orNull = (offset: number) => (offset === NONE ? null : offset);
  return new Map(
    replicas.map((replica) => [
      partitionId(replica),
      { corruptOffset: orNull(replica.corruptOffset), endOffset: orNull(replica.endOffset) },
    ]),
  );
}
