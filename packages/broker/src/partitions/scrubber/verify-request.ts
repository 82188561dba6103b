/** The peer request with which a node asks another to verify its log. It is repeated until that is done. */

import { bool, int8, int32, uuid } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { mapMessage, peerMessage, peerRequest } from "../../peers/index.ts";

export interface VerifyRequest extends PartitionKey {
  /** The node that is asked. Another node may have taken over its address. */
  readonly source: NodeId;
  /** Whether the request is for `SurvivorVerifier`. */
  readonly isSurvivor?: boolean;
}

/** `unusable` means that the log is corrupt, failed or missing. */
export type VerifyResponse = (typeof RESPONSES)[number];

const RESPONSES = ["unusable", "pending", "intact"] as const;

export const VERIFY_LOG = peerRequest(
  "verifyLog",
  peerMessage("VerifyLogRequest", {
    topicId: uuid(),
    partition: int32(),
    source: int32(),
    isSurvivor: bool({ tag: 0 }),
  }),
  mapMessage(
    peerMessage("VerifyLogResponse", { state: int8() }),
    (response: VerifyResponse) => ({ state: RESPONSES.indexOf(response) }),
    ({ state }) => RESPONSES[state] ?? "unusable",
  ),
);
