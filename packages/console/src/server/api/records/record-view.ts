import type { Content, RecordView } from "../../../api.ts";
import { contentOf } from "./content.ts";
import type { Decoding, ReadableRecord } from "./decoder.ts";
import { headerListOf } from "./headers.ts";

export function viewOf(partition: number, record: ReadableRecord): RecordView {
  const { offset, leaderEpoch = -1, timestamp, key, value, headers, transaction, decodings } = record;
  return {
    partition,
    offset: String(offset),
    ...(leaderEpoch >= 0 && { leaderEpoch }),
    timestampMs: timestamp < 0 ? null : timestamp,
    key: withSchema(contentOf(key), decodings?.key),
    value: withSchema(contentOf(value), decodings?.value),
    ...headerListOf(headers),
    ...(transaction && { transaction }),
  };
}

function withSchema(content: Content | null, decoding: Decoding | undefined): Content | null {
  if (content === null || decoding === undefined) return content;
  if ("error" in decoding) return { ...content, schema: decoding };
  const { json, unions: _, ...schema } = decoding;
  return { ...content, schema: { ...schema, decoded: { ...contentOf(Buffer.from(json))!, encoding: "json" } } };
}
