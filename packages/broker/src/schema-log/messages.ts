/** The requests that the leader of `_schemas-0` handles, and its responses. */

import { array, bool, bytes, type Infer, int8, int32, int64, string, uuid } from "@chronik/kafka-protocol";
import { peerMessage, peerRequest } from "../peers/index.ts";

export const STATUS = {
  ok: 0,
  /** The committed log does not end at the expected offset. */
  conflict: 1,
  /** The caller should look up the leader and try again. Nothing was written. */
  retry: 2,
  invalidTopic: 3,
  tooLarge: 4,
  /** Like `retry`, but the append is in the leader's log and may still be committed. */
  inDoubt: 5,
} as const;

const record = { key: bytes({ nullable: true }), value: bytes({ nullable: true }) } as const;

const requestFields = {
  topicId: uuid(),
  leaderEpoch: int32(),
  /** The offset to read from, or the expected end of the log. */
  offset: int64(),
  /** The records to append; empty for a read. */
  records: array({ of: record }),
  /** Whether a mirror appends the records, which it has read from its source's registry. */
  isCopy: bool({ tag: 0 }),
} as const;

const responseFields = {
  status: int8(),
  /** The reason for a failure. */
  message: string(),
  records: array({ of: { offset: int64(), ...record } }),
  nextOffset: int64(),
  endOffset: int64(),
  /** The log start offset, which moves only if records are deleted. */
  startOffset: int64({ tag: 0 }),
} as const;

export type LeaderRequest = Infer<typeof requestFields>;
export type LeaderResponse = Infer<typeof responseFields>;

export const SCHEMA_LOG = peerRequest(
  "schemaLog",
  peerMessage("SchemaLogRequest", requestFields),
  peerMessage("SchemaLogResponse", responseFields),
);

/** Returns a response without a page. */
export function statusResponse(status: number, message = ""): LeaderResponse {
  return { status, message, records: [], nextOffset: 0, endOffset: 0, startOffset: 0 };
}
