/**
 * Carries a request and its response between nodes in parts, because a peer request is limited to 1 MB and records are
 * not. The caller drives the transfer: it sends the parts of the request in order, receives the first part of the
 * response for the last of them, and then requests the remaining parts. Most transfers take one round trip.
 *
 * The receiver keeps an unfinished transfer for a limited time and within a memory limit. If it has dropped one, the
 * transfer fails and the caller starts again.
 */

import { bool, bytes, type Infer, int32, ProtocolError, uuid } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import { concatenate } from "@chronik/wal/internal";
import type { Timers } from "../ports.ts";
import { decodeMessage, EMPTY, peerMessage } from "./messages.ts";

const PART_BYTES = 1_000_000;
/** Maximum total size of the unfinished transfers that a node keeps. Beyond it, the least recently used are dropped. */
const KEPT_BYTES_MAX = 128 * 1024 * 1024;

const transferRequest = peerMessage("TransferRequest", {
  transferId: uuid(),
  /** Whether this asks for the part of the response at `position`, instead of carrying a part of the request. */
  isDownload: bool(),
  position: int32(),
  isLast: bool(),
  part: bytes(),
});

const responseFields = { isDropped: bool(), isLast: bool(), part: bytes() } as const;
const transferResponse = peerMessage("TransferResponse", responseFields);

const DROPPED = { isDropped: true, isLast: true, part: EMPTY };

export type Respond = (bytes: Uint8Array) => void;

/** Sends a request of any size through `ask`. Calls `done` once, asynchronously, unless the network is closed. */
export function sendTransfer(
  ask: (body: Uint8Array, done: (result: Uint8Array | Error) => void) => void,
  transferId: string,
  request: Uint8Array,
  done: (response: Uint8Array | Error) => void,
): void {
  const received: Uint8Array[] = [];
  const exchange = (isDownload: boolean, position: number) => {
    const sent = isDownload ? { isLast: true, part: EMPTY } : partAt(request, position);
    ask(transferRequest.encode({ transferId, isDownload, position, ...sent }), (result) => {
      if (result instanceof Error) return done(result);
      const response = decodeMessage(transferResponse, result);
      if (response instanceof ProtocolError || response.isDropped) {
        return done(new Error("the transfer was interrupted"));
      }
      if (!sent.isLast) return exchange(false, position + PART_BYTES);
      received.push(response.part);
      if (response.isLast) done(concat(received));
      else exchange(true, received.length * PART_BYTES);
    });
  };
  exchange(false, 0);
}

/** The receiving side of {@link sendTransfer}. */
export class TransferReceiver {
  readonly #timers: Timers;
  readonly #timeoutMs: number;
  readonly #handle: (request: Uint8Array, respond: Respond) => void;
  /** By transfer id, least recently used first: the parts of a request so far, or a whole response. */
  readonly #kept = new Map<string, { readonly parts: readonly Uint8Array[]; readonly expiry: TimerHandle }>();
  #keptBytes = 0;

  constructor(timers: Timers, timeoutMs: number, handle: (request: Uint8Array, respond: Respond) => void) {
    this.#timers = timers;
    this.#timeoutMs = timeoutMs;
    this.#handle = handle;
  }

  /** Handles one peer request of a transfer, including its kind byte. A malformed one gets no response. */
  receive(bytes: Uint8Array, respond: Respond): void {
    const request = decodeMessage(transferRequest, bytes, 1);
    if (request instanceof ProtocolError) return;
    const { transferId, isDownload, position, isLast, part } = request;
    const reply = (response: Infer<typeof responseFields>) => respond(transferResponse.encode(response));
    const download = (response: Uint8Array, from: number) => {
      const next = partAt(response, from);
      if (!next.isLast) this.#keep(transferId, [response]);
      reply({ isDropped: false, ...next });
    };
    const parts = this.#take(transferId);
    if (isDownload ? parts.length !== 1 : sizeOf(parts) !== position) reply(DROPPED);
    else if (isDownload) download(parts[0]!, position);
    else if (isLast) this.#handle(concat([...parts, part]), (response) => download(response, 0));
    else {
      this.#keep(transferId, [...parts, part]);
      reply({ isDropped: false, isLast: false, part: EMPTY });
    }
  }

  stop(): void {
    for (const transferId of [...this.#kept.keys()]) this.#take(transferId);
  }

  #keep(transferId: string, parts: readonly Uint8Array[]): void {
    this.#take(transferId);
    this.#kept.set(transferId, { parts, expiry: this.#timers.set(this.#timeoutMs, () => this.#take(transferId)) });
    this.#keptBytes += sizeOf(parts);
    for (const oldest of this.#kept.keys()) {
      if (this.#keptBytes <= KEPT_BYTES_MAX) return;
      this.#take(oldest);
    }
  }

  /** Removes and returns what is kept of a transfer. */
  #take(transferId: string): readonly Uint8Array[] {
    const kept = this.#kept.get(transferId);
    if (kept === undefined) return [];
    this.#kept.delete(transferId);
    this.#keptBytes -= sizeOf(kept.parts);
    kept.expiry.cancel();
    return kept.parts;
  }
}

function partAt(whole: Uint8Array, position: number): { isLast: boolean; part: Uint8Array } {
  const end = position + PART_BYTES;
  return { isLast: end >= whole.length, part: whole.subarray(position, end) };
}

function sizeOf(parts: readonly Uint8Array[]): number {
  return parts.reduce((sum, part) => sum + part.length, 0);
}

/** Returns a single part without a copy. */
export function concat(parts: readonly Uint8Array[]): Uint8Array {
  return parts.length === 1 ? parts[0]! : concatenate(parts);
}
