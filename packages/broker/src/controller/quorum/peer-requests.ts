/** The peer requests that `Quorum` handles. */

import { array, bool, int32, int64, ProtocolError, string, uint16 } from "@chronik/kafka-protocol";
import type { LogEnd, NodeId } from "@chronik/raft-core";
import { mapMessage, NO_BODY, peerMessage, peerRequest, sendPeerRequest } from "../../peers/index.ts";
import type { Address, PeerNetwork } from "../../ports.ts";

export interface Introduction {
  readonly nodeId: NodeId;
  readonly directoryId: string;
  /** The address at which other nodes reach the sender. */
  readonly address: Address;
  /** Whether the sender is an initial voter with an empty log that is looking for an existing cluster. */
  readonly bootstraps: boolean;
  /** Whether the sender has `BrokerOptions.clusterEvidence`. */
  readonly hasEvidence: boolean;
  /** Whether the sender's client listeners all require credentials: 1 or −1. It is 0 if that need not match. */
  readonly clientSecurity: number;
  /** The sender's cluster instance id (`other-cluster.ts`); 0 for none. */
  readonly clusterInstanceId: number;
  /** As in the connection handshake; see `PeerIdentity`. */
  readonly incarnation: number;
  readonly directoryStarts: number;
}

/**
 * What the responder knows about the cluster that the sender would bootstrap:
 *
 * - `nothing`: it has no cluster either
 * - `evidence`: it has no cluster either, but evidence that one exists. Version 0.5 reads this as `closed`.
 * - `mismatch`: it has no cluster either, but only one of the two requires credentials from its clients
 * - `open`: a cluster exists, but has not recorded a data directory for the sender yet
 * - `closed`: a cluster exists in which the sender had another data directory, or is not a voter
 */
export type Knowledge = "nothing" | "evidence" | "mismatch" | "open" | "closed";

/**
 * Why an introduction is rejected:
 *
 * - `removed`: the node was removed, and needs an empty data directory to return
 * - `taken`: another process with its node id is running
 * - `apart`: it belongs to another cluster that was bootstrapped with the same id
 * - `outdated`: its data directory is an older copy of the one that the cluster knows
 */
export type Rejection = "removed" | "taken" | "apart" | "outdated";

/** A node's Raft term and last log entry. */
export interface RaftEnd extends LogEnd {
  readonly term: number;
}

export interface IntroductionResponse {
  readonly rejection: Rejection | null;
  /** The responder. */
  readonly nodeId: NodeId;
  /** The addresses of the cluster's nodes, including the responder. */
  readonly nodes: ReadonlyMap<NodeId, Address>;
  /** Null if not requested. */
  readonly knowledge: Knowledge | null;
  readonly raft: RaftEnd;
  /** Whether the responder's cluster has a data directory on record for the sender's node id. False in 0.5. */
  readonly knowsSender: boolean;
  /** Whether the responder's cluster rejects writes in favor of another; see `instance-comparison.ts`. */
  readonly isSuperseded: boolean;
  /** The feature level of the responder's metadata; 0 if it runs 0.5 or an earlier version. */
  readonly featureLevel: number;
}

const REJECTIONS: readonly Rejection[] = ["removed", "taken", "apart", "outdated"];
const KNOWLEDGE: readonly Knowledge[] = ["nothing", "evidence", "mismatch", "open", "closed"];

const address = { nodeId: int32(), host: string(), port: uint16() } as const;

/** Later fields are tagged, so that older versions skip them. */
const introduction = mapMessage(
  peerMessage("Introduction", {
    ...address,
    directoryId: string(),
    bootstraps: bool({ tag: 0 }),
    clusterInstanceId: int64({ tag: 1 }),
    incarnation: int64({ tag: 2 }),
    directoryStarts: int64({ tag: 3 }),
    hasEvidence: bool({ tag: 4 }),
    clientSecurity: int32({ tag: 5 }),
  }),
  ({ address, ...fields }: Introduction) => ({ ...fields, ...address }),
  ({ host, port, ...fields }) => ({ ...fields, address: { host, port } }),
);

const introductionResponse = mapMessage(
  peerMessage("IntroductionResponse", {
    rejection: string({ nullable: true }),
    nodeId: int32(),
    nodes: array({ of: address }),
    knowledge: string({ nullable: true, default: null, tag: 0 }),
    term: int64({ tag: 1 }),
    lastTerm: int64({ tag: 2 }),
    lastIndex: int64({ tag: 3 }),
    knowsSender: bool({ tag: 4 }),
    isSuperseded: bool({ tag: 5 }),
    featureLevel: int32({ tag: 6 }),
  }),
  ({ nodes, raft, ...fields }: IntroductionResponse) => {
    return { ...fields, ...raft, nodes: Array.from(nodes, ([nodeId, { host, port }]) => ({ nodeId, host, port })) };
  },
  ({ rejection: reason, nodeId, nodes, knowledge, knowsSender, isSuperseded, featureLevel, ...raft }) => {
    const rejection = REJECTIONS.find((known) => known === reason) ?? null;
    if (rejection !== reason) {
      throw new ProtocolError("UNSUPPORTED_VERSION", `rejected with the unknown reason "${reason}"`);
    }
    return {
      rejection,
      nodeId,
      nodes: new Map(nodes.map(({ nodeId, host, port }) => [nodeId, { host, port }])),
      knowledge: KNOWLEDGE.find((known) => known === knowledge) ?? null,
      raft,
      knowsSender,
      isSuperseded,
      featureLevel,
    };
  },
);

/**
 * A joining or moved node announces its address and learns the others', so that the leader can send it the metadata
 * log. An initial voter with an empty log also uses it to look for an existing cluster (see `cluster-bootstrap.ts`).
 */
export const INTRODUCTION = peerRequest("introduction", introduction, introductionResponse);

/** Node 0 has its own kind, which the previous release also sends. */
export const INTRODUCTION_OF_NODE_0 = peerRequest("introductionOfNode0", introduction, introductionResponse);

/** Sends the kind of introduction that fits the node id. */
export function sendIntroduction(
  network: Pick<PeerNetwork, "ask">,
  to: Address,
  body: Introduction,
  done: (result: IntroductionResponse | Error) => void,
): void {
  sendPeerRequest(body.nodeId === 0 ? INTRODUCTION_OF_NODE_0 : INTRODUCTION, { network }, to, body, done);
}

/** Gets the replication progress of each member. Only the leader responds. */
export const QUORUM = peerRequest(
  "quorum",
  NO_BODY,
  peerMessage("QuorumResponse", {
    leader: int32(),
    term: int64(),
    highWatermark: int64(),
    members: array({ of: { nodeId: int32(), logEndOffset: int64(), lastHeardMs: int64(), lastCaughtUpMs: int64() } }),
  }),
);

/** Gets the machine's wall clock, in milliseconds since the Unix epoch. */
export const CLOCK = peerRequest("clock", NO_BODY, peerMessage("ClockResponse", { wallMs: int64() }));

/** Returns what an initial voter without a cluster means for another one. */
export function knowledgeOfEmpty(voter: Introduction, other: Introduction): Knowledge {
  if (voter.hasEvidence) return "evidence";
  return voter.clientSecurity * other.clientSecurity < 0 ? "mismatch" : "nothing";
}
