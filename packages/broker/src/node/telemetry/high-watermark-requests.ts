/** The peer request with which monitoring gets the start and end offsets of partitions that another node leads. */
import { array, Codec, int32, int64, uuid } from "@chronik/kafka-protocol";
import type { PartitionKey } from "@chronik/wal";
import { asPeerRequest, decoded, KINDS } from "../../controller/index.ts";

/** The range of a partition's readable records. */
export interface LogOffsets {
  readonly highWatermark: number;
  /** Undefined if the leader runs a version that does not report it. Such versions skip the tagged field. */
  readonly logStartOffset: number | undefined;
}

const UNKNOWN = -1;
const VERSION = 0;
const ONLY = { versions: "0", flexible: "0+" } as const;

const requestCodec = new Codec({
  name: "HighWatermarksRequest",
  ...ONLY,
  fields: { topics: array({ of: { topicId: uuid(), partitions: array({ of: int32() }) } }) },
});

const responseCodec = new Codec({
  name: "HighWatermarksResponse",
  ...ONLY,
  fields: {
    topics: array({
      of: {
        topicId: uuid(),
        partitions: array({
          of: { partition: int32(), highWatermark: int64(), logStartOffset: int64({ tag: 0, default: UNKNOWN }) },
        }),
      },
    }),
  },
});

/** Partitions of the same topic must be adjacent. */
export function encodeHighWatermarksRequest(partitions: readonly PartitionKey[]): Uint8Array {
  const topics: { readonly topicId: string; readonly partitions: number[] }[] = [];
  for (const { topicId, partition } of partitions) {
    const last = topics.at(-1);
    if (last?.topicId === topicId) last.partitions.push(partition);
    else topics.push({ topicId, partitions: [partition] });
  }
  return asPeerRequest(KINDS.highWatermarks, requestCodec.encode({ topics }, VERSION));
}

/** Calls back with the offsets of each partition in the response. Ignores a malformed response. */
export function readHighWatermarks(bytes: Uint8Array, call: (key: PartitionKey, offsets: LogOffsets) => void): void {
  for (const { topicId, partitions } of decoded(() => responseCodec.decode(bytes, VERSION).topics) ?? []) {
    for (const { partition, highWatermark, logStartOffset: start } of partitions) {
      call({ topicId, partition }, { highWatermark, logStartOffset: start === UNKNOWN ? undefined : start });
    }
  }
}

/**
 * Handles the request, or returns false if it is of another kind. A malformed request gets no response.
 *
 * @param offsetsOf Returns undefined for a partition that this node does not lead, which is then omitted.
 */
export function handleHighWatermarksRequest(
  bytes: Uint8Array,
  respond: (bytes: Uint8Array) => void,
  offsetsOf: (topicId: string, partition: number) => LogOffsets | undefined,
): boolean {
  if (bytes[0] !== KINDS.highWatermarks) return false;
  const topics = decoded(() => requestCodec.decode(bytes, VERSION, 1).topics)?.map(({ topicId, partitions }) => ({
    topicId,
    partitions: partitions.flatMap((partition) => {
      const known = offsetsOf(topicId, partition);
      return known === undefined
        ? []
        : [{ partition, highWatermark: known.highWatermark, logStartOffset: known.logStartOffset ?? UNKNOWN }];
    }),
  }));
  if (topics !== undefined) respond(responseCodec.encode({ topics }, VERSION));
  return true;
}
