import { ProtocolError } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import { sendPeerRequest, type UnsplitPeerRequest } from "../peers/index.ts";
import type { Address, Logger, PeerNetwork, Timers } from "../ports.ts";

/** With this many requests in flight to a node, further items are held until a response arrives. */
const IN_FLIGHT_MAX = 4;
/** Maximum hold time, so that a request waiting for a slow replica does not block others. */
const HELD_MS = 10;

export interface PeerRequestPorts {
  readonly timers: Timers;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly logger: Logger;
  /** Returns undefined if the address is unknown. */
  readonly addressOf: (node: NodeId) => Address | undefined;
}

export interface PeerBatcherOptions {
  readonly peers: PeerRequestPorts;
}

/**
 * Sequence number of a request in this process. `firstOpen` is the lowest number that is neither completed nor
 * abandoned.
 */
export interface RequestSequence {
  readonly number: number;
  readonly firstOpen: number;
}

/** Maps batches to one kind of peer request. */
export interface PeerBatchProtocol<Payload, Result, Body = unknown, Response = unknown> {
  readonly request: UnsplitPeerRequest<Body, Response>;
  /** Names the requests in log messages. */
  readonly name: string;
  /** Limits the sum of {@link sizeOf} in one request. */
  readonly sizeMax: number;
  sizeOf(payload: Payload): number;
  join(batch: readonly Payload[], sequence: RequestSequence): Body;
  /** Returns one result for each payload. Throws if the response is malformed. */
  split(response: Response, batch: readonly Payload[]): readonly Result[];
}

interface Item<Payload, Result> {
  readonly asked: Payload;
  readonly done: (result: Result | null) => void;
}

interface Recipient<Payload, Result> {
  readonly waiting: Item<Payload, Result>[];
  open: number;
  /** Set while queued items are held until a response arrives. */
  held: TimerHandle | null;
}

/** Batches concurrent items for the same node into one peer request. */
export class PeerBatcher<Payload, Result> {
  readonly #peers: PeerRequestPorts;
  readonly #protocol: PeerBatchProtocol<Payload, Result>;
  readonly #recipients = new Map<NodeId, Recipient<Payload, Result>>();
  /** Sequence numbers of in-flight requests, ascending. */
  readonly #open = new Set<number>();
  #number = 0;

  constructor({ peers }: PeerBatcherOptions, protocol: PeerBatchProtocol<Payload, Result>) {
    this.#peers = peers;
    this.#protocol = protocol;
  }

  /** Calls `done` once, asynchronously: with null if no response arrived and the outcome is unknown. */
  ask(node: NodeId, asked: Payload, done: (result: Result | null) => void): void {
    const recipient: Recipient<Payload, Result> = this.#recipients.getOrInsertComputed(node, () => ({
      waiting: [],
      open: 0,
      held: null,
    }));
    recipient.waiting.push({ asked, done });
    if (recipient.waiting.length === 1) this.#peers.timers.defer(() => this.#flush(node, recipient));
  }

  #flush(node: NodeId, recipient: Recipient<Payload, Result>): void {
    if (recipient.open < IN_FLIGHT_MAX) this.#send(node, recipient);
    else recipient.held ??= this.#peers.timers.set(HELD_MS, () => this.#send(node, recipient));
  }

  #send(node: NodeId, recipient: Recipient<Payload, Result>): void {
    recipient.held?.cancel();
    recipient.held = null;
    const sizeOf = ({ asked }: Item<Payload, Result>) => this.#protocol.sizeOf(asked);
    while (recipient.waiting.length > 0) {
      this.#ask(node, recipient, takeUpTo(recipient.waiting, this.#protocol.sizeMax, sizeOf));
    }
  }

  #ask(node: NodeId, recipient: Recipient<Payload, Result>, items: readonly Item<Payload, Result>[]): void {
    const { addressOf, network, timers } = this.#peers;
    const number = ++this.#number;
    this.#open.add(number);
    recipient.open++;
    const onResponse = (results: readonly Result[] | null) => {
      this.#open.delete(number);
      recipient.open--;
      if (recipient.held !== null) this.#send(node, recipient);
      for (const [index, { done }] of items.entries()) done(results?.[index] ?? null);
    };
    const { request } = this.#protocol;
    const address = addressOf(node);
    if (address === undefined) return timers.defer(() => onResponse(null));
    const firstOpen = this.#open.values().next().value!;
    const asked = items.map((item) => item.asked);
    const body = this.#protocol.join(asked, { number, firstOpen });
    sendPeerRequest(request, { network }, address, body, (result) => onResponse(this.#read(node, asked, result)));
  }

  #read(node: NodeId, asked: readonly Payload[], response: unknown): readonly Result[] | null {
    const { logger } = this.#peers;
    const { name } = this.#protocol;
    if (response instanceof Error && !(response instanceof ProtocolError)) {
      logger.debug(`no response to a peer ${name} request`, { node, reason: response.message });
      return null;
    }
    try {
      if (response instanceof ProtocolError) throw response;
      return this.#protocol.split(response, asked);
    } catch (error) {
      logger.warn(`invalid response to a peer ${name} request`, { node, reason: (error as Error).message });
      return null;
    }
  }
}

/** Dequeues items with a total size of at most `sizeMax`, but always at least one item. */
export function takeUpTo<Waiting>(waiting: Waiting[], sizeMax: number, sizeOf: (each: Waiting) => number): Waiting[] {
  let size = 0;
  const more = waiting.findIndex((each, at) => {
    size += sizeOf(each);
    return at > 0 && size > sizeMax;
  });
  return waiting.splice(0, more < 0 ? waiting.length : more);
}
