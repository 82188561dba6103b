import { errorCodes, fetch } from "@chronik/kafka-protocol";
import {
  type ApiRequest,
  booleanIn,
  numberIn,
  parseNumber,
  RequestError,
  type StreamedResponse,
} from "../api-request.ts";
import { isOffline, noLeader, partitionOf } from "../described-topic.ts";
import { sendFile } from "../send-file.ts";
import { decoderOf } from "./decoder.ts";
import { batchesIn, fetchMarked, type MarkedRecord } from "./marked-batches.ts";
import { describeSeenTopic } from "./seen-topic.ts";

const WAIT_MS = 500;

/** `GET topics/<name>/records/<partition>/<offset>/value`, or `/key` */
export function downloadContent(request: ApiRequest, names: readonly string[]): Promise<StreamedResponse> {
  return download(request, names, readContent);
}

/** `GET topics/<name>/records/<partition>/<offset>/value/decoded`, or `/key/decoded` */
export function downloadDecoded(request: ApiRequest, names: readonly string[]): Promise<StreamedResponse> {
  return download(request, names, readDecoded);
}

async function download(
  request: ApiRequest,
  names: readonly string[],
  read: typeof readContent,
): Promise<StreamedResponse> {
  const [topic, partition, offset, part] = names as [string, string, string, string];
  if (part !== "key" && part !== "value")
    throw new RequestError(404, "only the key or the value of a record can be downloaded");
  const location = {
    topic,
    partition: parseNumber("partition", partition),
    offset: parseNumber("offset", offset),
    part,
  } as const;
  return sendFile(request, async () => {
    const { bytes, record } = await read(request, location);
    const mark = record.transaction === undefined ? "" : `-${record.transaction}`;
    return { bytes, name: `${topic}-${location.partition}-${location.offset}-${part}${mark}` };
  });
}

interface RecordLocation {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly part: "key" | "value";
}

interface Download {
  readonly bytes: Uint8Array;
  readonly record: MarkedRecord;
}

async function readDecoded(request: ApiRequest, location: RecordLocation): Promise<Download> {
  const { record } = await readContent(request, location);
  const decode = await decoderOf(request, location.topic);
  const decoding = (await decode(record)).decodings?.[location.part];
  if (decoding !== undefined && "json" in decoding) return { bytes: Buffer.from(decoding.json), record };
  const reason = decoding?.error ?? "it has no schema id, or this node does not run the schema registry";
  throw new RequestError(409, `cannot decode the ${location.part}: ${reason}`);
}

async function readContent(
  { cluster, ownCluster, query }: ApiRequest,
  { part, ...location }: RecordLocation,
): Promise<Download> {
  const withAborted = booleanIn(query, "aborted") ?? false;
  const seenEpoch = numberIn(query, "leaderEpoch");
  const { topic, partition, offset } = location;
  const described = partitionOf(await describeSeenTopic({ cluster, query }, topic), partition);
  if (isOffline(described)) throw noLeader(`${topic}-${partition}`);
  const own = ownCluster();
  // Fetch only the batch that contains the record.
  const options = { topic, waitMs: WAIT_MS, partitionBytes: 1 };
  const [found] = (await fetchMarked(own, described.leaderId, [location], options)).partitions;
  // The fetch identifies the topic by its name, which may have been reused since the first check.
  if (query.has("topicId")) await describeSeenTopic({ cluster, query }, topic);
  // A broker omits the partitions only if it throttles the fetch.
  if (found === undefined) throw new RequestError(429, "your fetch quota is used up; try again later");
  if (![errorCodes.NONE, errorCodes.OFFSET_OUT_OF_RANGE].some((code) => code === found.errorCode)) {
    throw own.responseError(fetch, location, found.errorCode);
  }
  for (const { records } of batchesIn(found, offset)) {
    const record = records.find((each) => each.offset === offset);
    if (record === undefined) continue;
    const { [part]: bytes, transaction } = record;
    const subject = `the record at offset ${offset} of ${topic}-${partition}`;
    if (seenEpoch !== null && seenEpoch !== record.leaderEpoch) {
      throw new RequestError(410, `${subject} was lost, and another record now has its offset; reload the page`);
    }
    if (transaction === "aborted" && !withAborted) {
      throw new RequestError(404, `${subject} was aborted; add aborted=true to download it`);
    }
    if (bytes !== null) return { bytes, record };
    throw new RequestError(404, `${subject} has no ${part}`);
  }
  throw new RequestError(404, `there is no record at offset ${offset} of ${topic}-${partition}`);
}
