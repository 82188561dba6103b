import { nodeClock } from "@chronik/common";
import type { Frame, RecordCodec, RecordPart, SchemaId } from "@chronik/schema-registry/serde";
import type { SchemaType } from "../../../api.ts";
import { type ApiRequest, booleanIn } from "../api-request.ts";
import type { MarkedRecord } from "./marked-batches.ts";

/** The result of decoding a key or value that has a schema id. */
export type Decoding = SchemaId & (Decoded | { readonly error: string });

interface Decoded {
  readonly type: SchemaType;
  readonly json: string;
  /** The index in `json` of each object that wraps the value of an Avro union. */
  readonly unions: readonly number[];
}

export interface ReadableRecord extends MarkedRecord {
  readonly decodings?: Readonly<Record<RecordPart, Decoding | undefined>>;
}

export type Decode = (record: MarkedRecord) => Promise<ReadableRecord>;

/** Bounds the requests to the registry, because other binary data can look like many different schema ids. */
const SCHEMAS_MAX = 500;
/** How long a stream keeps its schemas, and thus how soon a change of the viewer's permissions applies to it. */
const CACHE_MS = 60_000;

/** Returns a decoder for one request. Its cache is not shared, because it reflects the viewer's permissions. */
export async function decoderOf(
  { registry, query }: Pick<ApiRequest, "registry" | "query">,
  topic: string,
): Promise<Decode> {
  const logicalTypes = booleanIn(query, "logicalTypes") ?? false;
  if (registry === null) return async (record) => record;
  const serde = await import("@chronik/schema-registry/serde");
  let cache: { codec: RecordCodec; schemas: Set<number | string>; untilMs: number } | undefined;

  const decodeFrame = async (frame: Frame, subject: string): Promise<Decoding> => {
    const nowMs = nodeClock.monotonicMs();
    if (cache === undefined || nowMs >= cache.untilMs) {
      const codec = new serde.RecordCodec(new serde.RegistryClient(registry));
      cache = { codec, schemas: new Set(), untilMs: nowMs + CACHE_MS };
    }
    const { schema } = frame;
    const id = "id" in schema ? schema.id : schema.guid;
    if (cache.schemas.size >= SCHEMAS_MAX && !cache.schemas.has(id)) {
      return { ...schema, error: `the records that were read have more than ${SCHEMAS_MAX} different schema ids` };
    }
    cache.schemas.add(id);
    const unions: number[] = [];
    return cache.codec.decode(frame, { logicalTypes, subject, onUnion: (index) => unions.push(index) }).then(
      ({ schemaType, json }) => ({ ...schema, type: schemaType, json, unions }),
      ({ message }: Error) => ({ ...schema, error: message }),
    );
  };

  return async (record) => {
    const key = serde.readFrame(record, "key");
    const value = serde.readFrame(record, "value");
    if (key === null && value === null) return record;
    const decodings = {
      key: key === null ? undefined : await decodeFrame(key, `${topic}-key`),
      value: value === null ? undefined : await decodeFrame(value, `${topic}-value`),
    };
    return { ...record, decodings };
  };
}
