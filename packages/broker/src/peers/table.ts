/**
 * The table of peer requests, which nodes can send without being Raft peers. A request is one kind byte and a body. A
 * node does not respond to a kind that it does not know.
 *
 * The messages of a request are declared with {@link peerRequest}, beside the code that sends and handles it.
 */
import { LEVELS } from "../metadata/index.ts";
import type { PeerMessage } from "./messages.ts";

type Row = {
  /** The first byte of the request. Never change one, and never reuse one that is missing, such as 4. */
  readonly kind: number;
  /** The request is not sent below this feature level. Omitted if the previous release handles it. */
  readonly level?: (typeof LEVELS)[keyof typeof LEVELS];
} & (
  | {
      readonly inParts: false;
      /** `"handshake"` is the network's default, its handshake timeout. With `"caller"`, the sender must set one. */
      readonly timeoutMs: number | "handshake" | "caller";
      /** Keeps the connection for further requests, and raises the size limit from 512 bytes to 1 MB. */
      readonly moreFollow: boolean;
    }
  // Messages of any size; see `transfers.ts`. The timeout applies to each part.
  | { readonly inParts: true; readonly timeoutMs: number; readonly moreFollow: true }
);

/** Makes a row a compile error if it is incomplete, or if another row has the same kind. */
type CheckedRows<Rows extends Record<string, { kind: number }>> = {
  [Name in keyof Rows]: Rows[Name]["kind"] extends Rows[Exclude<keyof Rows, Name>]["kind"] ? never : Row;
};

function table<const Rows extends Record<string, { kind: number }>>(rows: Rows & CheckedRows<Rows>): Rows {
  return rows;
}

export const PEER_REQUESTS = table({
  // controller/
  introduction: { kind: 1, timeoutMs: "handshake", moreFollow: false, inParts: false },
  introductionOfNode0: { kind: 5, timeoutMs: "handshake", moreFollow: false, inParts: false },
  quorum: { kind: 2, timeoutMs: "handshake", moreFollow: false, inParts: false },
  clock: { kind: 3, timeoutMs: "handshake", moreFollow: false, inParts: false },
  uncleanDefault: { kind: 24, timeoutMs: "handshake", moreFollow: false, inParts: false },
  stopDecision: { kind: 27, timeoutMs: 3000, moreFollow: false, inParts: false },
  stopClaim: { kind: 28, timeoutMs: 1000, moreFollow: false, inParts: false },
  reachableNodes: { kind: 30, timeoutMs: 1500, moreFollow: true, inParts: false },
  stallReport: { kind: 31, timeoutMs: 1000, moreFollow: true, inParts: false },
  diskProbe: { kind: 32, timeoutMs: "caller", moreFollow: true, inParts: false },

  // transactions/ and share/. A live peer responds within a second, with partial results if necessary. The network
  // layer detects a dead peer before the timeout.
  markers: { kind: 6, timeoutMs: 5000, moreFollow: true, inParts: false },
  partitions: { kind: 7, timeoutMs: 5000, moreFollow: true, inParts: false },
  transactionOutcomes: { kind: 9, timeoutMs: 5000, moreFollow: true, inParts: false },
  shareState: { kind: 13, timeoutMs: 5000, moreFollow: true, inParts: false },

  // groups/. A share group waits up to 10 seconds for its share coordinators.
  restoreGroup: { kind: 35, timeoutMs: 15_000, moreFollow: true, inParts: false },
  redrivePosition: { kind: 41, level: LEVELS.safeDefaults, timeoutMs: 5000, moreFollow: true, inParts: false },

  // partitions/
  verifyLog: { kind: 10, timeoutMs: "handshake", moreFollow: false, inParts: false },
  deadLetters: { kind: 14, timeoutMs: 5000, moreFollow: true, inParts: true },
  batchCopies: { kind: 20, timeoutMs: 5000, moreFollow: true, inParts: true },
  replicaConditions: { kind: 21, timeoutMs: 5000, moreFollow: true, inParts: true },
  earlierProducers: { kind: 36, level: LEVELS.safeDefaults, timeoutMs: 5000, moreFollow: true, inParts: true },
  forwardedProduce: { kind: 37, level: LEVELS.safeDefaults, timeoutMs: 5000, moreFollow: true, inParts: true },
  paceProducers: { kind: 39, level: LEVELS.safeDefaults, timeoutMs: 1000, moreFollow: true, inParts: false },
  ages: { kind: 38, level: LEVELS.safeDefaults, timeoutMs: 5000, moreFollow: true, inParts: true },

  // node/telemetry/
  highWatermarks: { kind: 8, timeoutMs: 1000, moreFollow: true, inParts: false },
  traffic: { kind: 11, timeoutMs: 2000, moreFollow: true, inParts: false },
  deliveryCounts: { kind: 15, timeoutMs: 2000, moreFollow: true, inParts: false },

  // schema-log/, backup/ and mirror/
  schemaLog: { kind: 12, timeoutMs: 5000, moreFollow: true, inParts: true },
  backup: { kind: 22, timeoutMs: "caller", moreFollow: true, inParts: false },
  mirrorProgress: { kind: 40, level: LEVELS.safeDefaults, timeoutMs: 2000, moreFollow: true, inParts: true },
});

/** A row of the table with its messages. The sender passes a `Body` and receives a `Response`. */
export type PeerRequest<Body = unknown, Response = unknown> = Row & {
  readonly name: string;
  readonly body: PeerMessage<unknown, Body>;
  readonly response: PeerMessage<Response, unknown>;
};

/** A request that takes one round trip and has a timeout. */
export type UnsplitPeerRequest<Body, Response> = PeerRequest<Body, Response> & {
  readonly inParts: false;
  readonly timeoutMs: number | "handshake";
};

/** Declares the messages of a request in the table. */
export function peerRequest<
  Name extends keyof typeof PEER_REQUESTS,
  Body extends PeerMessage,
  Response extends PeerMessage,
>(
  name: Name,
  body: Body,
  response: Response,
): (typeof PEER_REQUESTS)[Name] & { readonly name: Name; readonly body: Body; readonly response: Response } {
  return { ...PEER_REQUESTS[name], name, body, response };
}
