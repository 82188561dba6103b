/** The peer requests of the stop lease. */

import { bool, int32, int64, ProtocolError, string } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { mapMessage, NO_BODY, peerMessage, peerRequest } from "../../peers/index.ts";

/**
 * - `none`: the node will not stop without asking.
 * - `pending`: it has requested the lease, and may receive it at any time.
 * - `held`: it holds the lease.
 * - `inactive`: it is starting or stopping.
 */
const STATES = ["none", "pending", "held", "inactive"] as const;

/** What a process reports about its lease. */
export interface StopClaim {
  readonly incarnation: string;
  readonly state: (typeof STATES)[number];
  /** Time until a held lease expires. */
  readonly remainingMs: number;
  /** How long only the claims of other nodes have kept it from getting the lease; 0 if it is not waiting. */
  readonly waitingMs: number;
}

export interface StopRequest {
  readonly nodeId: NodeId;
  /** As in {@link StopClaim}. */
  readonly waitingMs: number;
  /** Whether it has left a lease unused, and so lets nodes that have waited longer go first. */
  readonly yields: boolean;
}

/**
 * - `granted`: the node may stop.
 * - `denied`: it may not, whatever the claims of other nodes are.
 * - `taken`: it may not, because another node holds the lease or is next in line.
 * - `contended`: it may not, because a node with a higher id is requesting the lease. It keeps its claim and retries.
 * - `preceded`: the same with a lower id. It withdraws its claim before it retries.
 */
const OUTCOMES = ["granted", "denied", "taken", "contended", "preceded"] as const;

export interface StopDecision {
  readonly outcome: (typeof OUTCOMES)[number];
  /** Empty if granted. */
  readonly reason: string;
}

/** A node sends its {@link StopRequest} to the controller, and receives a {@link StopDecision}. */
export const STOP_DECISION = peerRequest(
  "stopDecision",
  peerMessage("StopRequest", { nodeId: int32(), waitingMs: int64(), yields: bool() }),
  mapMessage(
    peerMessage("StopDecision", { outcome: string(), reason: string() }),
    (decision: StopDecision) => decision,
    (fields) => ({ ...fields, outcome: oneOf(OUTCOMES, fields.outcome) }),
  ),
);

/** The controller collects a node's {@link StopClaim}. */
export const STOP_CLAIM = peerRequest(
  "stopClaim",
  NO_BODY,
  mapMessage(
    peerMessage("StopClaim", { incarnation: string(), state: string(), remainingMs: int64(), waitingMs: int64() }),
    (claim: StopClaim) => claim,
    (fields) => ({ ...fields, state: oneOf(STATES, fields.state) }),
  ),
);

function oneOf<Name extends string>(names: readonly Name[], value: string): Name {
  const name = names.find((each) => each === value);
  if (name === undefined) throw new ProtocolError("OUT_OF_RANGE", `"${value}" is not one of ${names.join(", ")}`);
  return name;
}
