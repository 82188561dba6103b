import { ProtocolError } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import type { Address, Logger, PeerNetwork, Timers } from "../../ports.ts";
import {
  decodeTransactionResponse,
  encodeTransactionRequest,
  type PeerTransactionRequest,
  type TransactionResponse,
} from "./peer-transaction-requests.ts";

/** Keeps a request well below the maximum peer request size, even with the longest topic names. */
export const PARTITIONS_MAX = 2000;
/** With this many requests in flight to a node, further items are held until a response arrives. */
const IN_FLIGHT_MAX = 4;
/** Maximum hold time, so that a request waiting for a slow replica does not block others. */
const HELD_MS = 10;
/**
 * A live peer responds within a second, with partial results if necessary. The network layer detects a dead peer before
 * this timeout.
 */
const RESPONSE_TIMEOUT_MS = 5000;

export interface PeerRequestPorts {
  readonly timers: Timers;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly logger: Logger;
  /** Returns undefined if the address is unknown or the node's version does not support these requests. */
  readonly addressOf: (node: NodeId) => Address | undefined;
}

/**
 * Sequence number of a request in this process. `firstOpen` is the lowest number that is neither completed nor
 * abandoned.
 */
export interface RequestSequence {
  readonly number: number;
  readonly firstOpen: number;
}

type Done = (errors: readonly number[] | null, logEndOffsets: readonly number[]) => void;

interface Item<Payload> {
  readonly asked: Payload;
  readonly done: Done;
}

interface Recipient<Payload> {
  readonly waiting: Item<Payload>[];
  open: number;
  /** Set while queued items are held until a response arrives. */
  held: TimerHandle | null;
}

/** Batches concurrent items for the same node into one peer request. */
export class PeerRequestBatcher<Payload extends { readonly partitions: readonly unknown[] }> {
  readonly #peers: PeerRequestPorts;
  readonly #buildRequest: (asked: readonly Payload[], number: RequestSequence) => PeerTransactionRequest;
  readonly #recipients = new Map<NodeId, Recipient<Payload>>();
  /** Sequence numbers of in-flight requests, ascending. */
  readonly #open = new Set<number>();
  #number = 0;

  constructor(
    peers: PeerRequestPorts,
    buildRequest: (asked: readonly Payload[], number: RequestSequence) => PeerTransactionRequest,
  ) {
    this.#peers = peers;
    this.#buildRequest = buildRequest;
  }

  /**
   * Calls `done` once, asynchronously, with an error code per partition, or with null if no response arrived and the
   * outcome is unknown.
   *
   * @param asked At most {@link PARTITIONS_MAX} partitions.
   */
  ask(node: NodeId, asked: Payload, done: Done): void {
    const recipient: Recipient<Payload> = this.#recipients.get(node) ?? { waiting: [], open: 0, held: null };
    this.#recipients.set(node, recipient);
    recipient.waiting.push({ asked, done });
    if (recipient.waiting.length === 1) this.#peers.timers.defer(() => this.#flush(node, recipient));
  }

  #flush(node: NodeId, recipient: Recipient<Payload>): void {
    if (recipient.open < IN_FLIGHT_MAX) this.#send(node, recipient);
    else recipient.held ??= this.#peers.timers.set(HELD_MS, () => this.#send(node, recipient));
  }

  #send(node: NodeId, recipient: Recipient<Payload>): void {
    recipient.held?.cancel();
    recipient.held = null;
    while (recipient.waiting.length > 0) {
      this.#ask(
        node,
        recipient,
        takeBatch(recipient.waiting, ({ asked }) => asked),
      );
    }
  }

  #ask(node: NodeId, recipient: Recipient<Payload>, items: readonly Item<Payload>[]): void {
    const { addressOf, network, timers } = this.#peers;
    const number = ++this.#number;
    this.#open.add(number);
    recipient.open++;
    const onResponse = (response: TransactionResponse | null) => {
      this.#open.delete(number);
      recipient.open--;
      if (recipient.held !== null) this.#send(node, recipient);
      completeItems(items, response);
    };
    const address = addressOf(node);
    if (address === undefined) return timers.defer(() => onResponse(null));
    const firstOpen = this.#open.values().next().value!;
    const asked = items.map((item) => item.asked);
    const bytes = encodeTransactionRequest(this.#buildRequest(asked, { number, firstOpen }));
    const options = { moreFollow: true, timeoutMs: RESPONSE_TIMEOUT_MS };
    network.ask(address, bytes, (result) => onResponse(this.#read(node, items, result)), options);
  }

  #read(node: NodeId, items: readonly Item<Payload>[], result: Uint8Array | Error): TransactionResponse | null {
    if (result instanceof Error) {
      this.#peers.logger.debug("no response to a peer transaction request", { node, reason: result.message });
      return null;
    }
    try {
      const response = decodeTransactionResponse(result);
      const { errors } = response;
      const expected = items.reduce((sum, { asked }) => sum + asked.partitions.length, 0);
      if (errors.length === expected) return response;
      throw new ProtocolError("INVALID_LENGTH", `${errors.length} errors for ${expected} partitions`);
    } catch (error) {
      const reason = (error as Error).message;
      this.#peers.logger.warn("invalid response to a peer transaction request", { node, reason });
      return null;
    }
  }
}

/** Dequeues items with at most {@link PARTITIONS_MAX} partitions in total, but always at least one item. */
export function takeBatch<Waiting>(
  waiting: Waiting[],
  askedBy: (each: Waiting) => { readonly partitions: readonly unknown[] },
): readonly Waiting[] {
  let partitions = 0;
  const more = waiting.findIndex((each, at) => {
    partitions += askedBy(each).partitions.length;
    return at > 0 && partitions > PARTITIONS_MAX;
  });
  return waiting.splice(0, more < 0 ? waiting.length : more);
}

/** Passes each item its slice of the response. */
function completeItems<Payload extends { readonly partitions: readonly unknown[] }>(
  items: readonly Item<Payload>[],
  response: TransactionResponse | null,
): void {
  let at = 0;
  for (const { asked, done } of items) {
    const from = at;
    at += asked.partitions.length;
    done(response?.errors.slice(from, at) ?? null, response?.logEndOffsets.slice(from, at) ?? []);
  }
}
