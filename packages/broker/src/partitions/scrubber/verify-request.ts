/** The peer request with which a node asks another to verify its log. It is repeated until that is done. */

import { bool, Codec, int8, int32, uuid } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { asPeerRequest, decoded, KINDS } from "../../controller/index.ts";

export interface VerifyRequest extends PartitionKey {
  /** The node that is asked. Another node may have taken over its address. */
  readonly source: NodeId;
  /** Whether the request is for `SurvivorVerifier`. Older nodes ignore it. */
  readonly isSurvivor?: boolean;
}

/** `unusable` means that the log is corrupt, failed or missing. */
export type VerifyResponse = (typeof RESPONSES)[number];

const RESPONSES = ["unusable", "pending", "intact"] as const;
const VERSION = 0;
const ONLY = { versions: "0", flexible: "0+" } as const;

const requestCodec = new Codec({
  name: "VerifyLogRequest",
  ...ONLY,
  fields: { topicId: uuid(), partition: int32(), source: int32(), isSurvivor: bool({ tag: 0 }) },
});
const responseCodec = new Codec({ name: "VerifyLogResponse", ...ONLY, fields: { state: int8() } });

export function encodeVerifyRequest(request: VerifyRequest): Uint8Array {
  return asPeerRequest(KINDS.verifyLog, requestCodec.encode(request, VERSION));
}

/** Returns undefined for a malformed request, and for one of another kind. */
export function decodeVerifyRequest(bytes: Uint8Array): VerifyRequest | undefined {
  return bytes[0] === KINDS.verifyLog ? decoded(() => requestCodec.decode(bytes, VERSION, 1)) : undefined;
}

export function encodeVerifyResponse(response: VerifyResponse): Uint8Array {
  return responseCodec.encode({ state: RESPONSES.indexOf(response) }, VERSION);
}

/** A malformed response counts as `unusable`. */
export function decodeVerifyResponse(bytes: Uint8Array): VerifyResponse {
  return decoded(() => RESPONSES[responseCodec.decode(bytes, VERSION).state]) ?? "unusable";
}
