import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { partitionOfKey } from "../../coordinator/index.ts";
import {
  isInternalTopic,
  type MetadataImage,
  NO_LEADER,
  TRANSACTIONS_TOPIC,
  topicNamed,
} from "../../metadata/index.ts";
import type { AddPartitions, AddPartitionsRequest } from "../../partitions/index.ts";
import { PeerRequestBatcher, type PeerRequestPorts, takeBatch } from "./peer-request-batcher.ts";
import { PARTITIONS } from "./peer-transaction-requests.ts";

export interface TransactionPartitionsOptions {
  readonly self: NodeId;
  readonly image: () => MetadataImage;
  /** The local transaction coordinators. */
  readonly local: AddPartitions;
  readonly peers: PeerRequestPorts;
}

interface Waiting {
  readonly request: AddPartitionsRequest;
  readonly done: (errors: readonly number[]) => void;
}

/**
 * Routes AddPartitions requests to the transaction's coordinator, local or remote.
 *
 * Invariant: at most one request per transaction is in flight, because a coordinator rejects concurrent additions.
 * Requests that arrive meanwhile are merged into the next one.
 */
export class TransactionPartitions implements AddPartitions {
  readonly #options: TransactionPartitionsOptions;
  readonly #batcher: PeerRequestBatcher<AddPartitionsRequest>;
  /** Queued requests by transaction. */
  readonly #waiting = new Map<string, Waiting[]>();

  constructor(options: TransactionPartitionsOptions) {
    this.#options = options;
    this.#batcher = new PeerRequestBatcher(options, PARTITIONS, (requests) => requests);
  }

  /**
   * Calls `done` once, asynchronously, with an error code per partition. COORDINATOR_NOT_AVAILABLE means there is no
   * coordinator. NETWORK_EXCEPTION means it did not respond, and may have applied the request.
   */
  addPartitions(request: AddPartitionsRequest, done: (errors: readonly number[]) => void): void {
    const key = transactionOf(request);
    const waiting = this.#waiting.get(key);
    if (waiting !== undefined) {
      waiting.push({ request, done });
      return;
    }
    this.#waiting.set(key, [{ request, done }]);
    // Deferred so that requests from the same event loop turn are merged.
    this.#options.peers.timers.defer(() => this.#next(key));
  }

  #next(key: string): void {
    const waiting = this.#waiting.get(key)!;
    if (waiting.length === 0) {
      this.#waiting.delete(key);
      return;
    }
    const together = takeBatch(waiting, ({ request }) => request);
    const partitions = together.flatMap(({ request }) => request.partitions);
    this.#ask({ ...together[0]!.request, partitions }, (errors) => {
      let at = 0;
      for (const { request, done } of together) {
        const from = at;
        at += request.partitions.length;
        done(errors.slice(from, at));
      }
      this.#next(key);
    });
  }

  #ask(request: AddPartitionsRequest, done: (errors: readonly number[]) => void): void {
    const { self, local } = this.#options;
    const coordinator = this.#coordinator(request.transactionalId);
    if (coordinator === self) return local.addPartitions(request, done);
    const failed = (error: number) => done(request.partitions.map(() => error));
    if (coordinator === NO_LEADER) return failed(errorCodes.COORDINATOR_NOT_AVAILABLE);
    this.#batcher.ask(coordinator, request, (errors) => {
      if (errors !== null) return done(errors);
      SIMULATION: globalThis.chronikSometimes?.("a transaction coordinator does not respond to a leader");
      failed(errorCodes.NETWORK_EXCEPTION);
    });
  }

  #coordinator(transactionalId: string): NodeId {
    const topic = topicNamed(this.#options.image(), TRANSACTIONS_TOPIC);
    // A client-created topic with this name is not the transaction log.
    if (topic === undefined || !isInternalTopic(topic)) return NO_LEADER;
    return topic.partitions[partitionOfKey(transactionalId, topic.partitions.length)]!.leader;
  }
}

/** Requests can be merged only if this key is equal. */
function transactionOf({ transactionalId, producerId, producerEpoch, ...how }: AddPartitionsRequest): string {
  return [producerId, producerEpoch, how.verifyOnly, how.transactionVersion, transactionalId].join();
}
