import { ProtocolError } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import {
  PeerBatcher,
  type PeerBatcherOptions,
  type PeerRequestPorts,
  type RequestSequence,
  takeUpTo,
} from "../../coordinator/index.ts";
import type { UnsplitPeerRequest } from "../../peers/index.ts";
import type { TransactionResponse } from "./peer-transaction-requests.ts";

/** Keeps a request well below the maximum peer request size, even with the longest topic names. */
export const PARTITIONS_MAX = 2000;

export type { PeerRequestPorts };

interface WithPartitions {
  readonly partitions: readonly unknown[];
}

type Done = (errors: readonly number[] | null, logEndOffsets: readonly number[]) => void;

/** Batches concurrent transaction requests for the same node. */
export class PeerRequestBatcher<Payload extends WithPartitions, Body = readonly Payload[]> {
  readonly #batcher: PeerBatcher<Payload, TransactionResponse>;

  constructor(
    options: PeerBatcherOptions,
    request: UnsplitPeerRequest<Body, TransactionResponse>,
    join: (asked: readonly Payload[], number: RequestSequence) => Body,
  ) {
    this.#batcher = new PeerBatcher<Payload, TransactionResponse>(options, {
      request,
      name: "transaction",
      sizeMax: PARTITIONS_MAX,
      sizeOf: ({ partitions }) => partitions.length,
      join,
      split: splitResponse,
    });
  }

  /**
   * Calls `done` once, asynchronously, with an error code per partition, or with null if no response arrived and the
   * outcome is unknown.
   *
   * @param asked At most {@link PARTITIONS_MAX} partitions.
   */
  ask(node: NodeId, asked: Payload, done: Done): void {
    this.#batcher.ask(node, asked, (response) => done(response?.errors ?? null, response?.logEndOffsets ?? []));
  }
}

/** Dequeues items with at most {@link PARTITIONS_MAX} partitions in total, but always at least one item. */
export function takeBatch<Waiting>(waiting: Waiting[], askedBy: (each: Waiting) => WithPartitions): readonly Waiting[] {
  return takeUpTo(waiting, PARTITIONS_MAX, (each) => askedBy(each).partitions.length);
}

/** Returns each item's slice of the response. */
function splitResponse(
  { errors, logEndOffsets }: TransactionResponse,
  asked: readonly WithPartitions[],
): TransactionResponse[] {
  let at = 0;
  const slices = asked.map(({ partitions }) => {
    const from = at;
    at += partitions.length;
    return { errors: errors.slice(from, at), logEndOffsets: logEndOffsets.slice(from, at) };
  });
  if (errors.length !== at) throw new ProtocolError("INVALID_LENGTH", `${errors.length} errors for ${at} partitions`);
  return slices;
}
