import { errorCodes, fetch } from "@chronik/kafka-protocol";
import type { HeaderList } from "../../../api.ts";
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
import { headerListOf, headerValueAt } from "./headers.ts";
import { batchesIn, fetchMarked, type MarkedRecord } from "./marked-batches.ts";
import { describeSeenTopic } from "./seen-topic.ts";

const WAIT_MS = 500;

interface RecordLocation {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** `GET topics/<name>/records/<partition>/<offset>/value`, or `/key` */
export function downloadContent(request: ApiRequest, names: readonly string[]): Promise<StreamedResponse> {
  const [location, part] = [locationIn(names), partIn(names)];
  return download(request, location, part, (record) => record[part] ?? Promise.reject(lacks(part, location)));
}

/** `GET topics/<name>/records/<partition>/<offset>/value/decoded`, or `/key/decoded` */
export function downloadDecoded(request: ApiRequest, names: readonly string[]): Promise<StreamedResponse> {
  const [location, part] = [locationIn(names), partIn(names)];
  return download(request, location, part, async (record) => {
    if (record[part] === null) throw lacks(part, location);
    const decode = await decoderOf(request, location.topic);
    const decoding = (await decode(record)).decodings?.[part];
    if (decoding !== undefined && "json" in decoding) return Buffer.from(decoding.json);
    const reason = decoding?.error ?? "it has no schema id, or this node does not run the schema registry";
    throw new RequestError(409, `cannot decode the ${part}: ${reason}`);
  });
}

/** `GET topics/<name>/records/<partition>/<offset>/headers/<index>` */
export function downloadHeader(request: ApiRequest, names: readonly string[]): Promise<StreamedResponse> {
  const index = names[3]!;
  return download(request, locationIn(names), `header-${Number(index)}`, ({ headers }) =>
    headerValueAt(headers, index),
  );
}

/** `GET topics/<name>/records/<partition>/<offset>/headers` */
export function readHeaders(request: ApiRequest, names: readonly string[]): Promise<HeaderList> {
  const [location, from] = [locationIn(names), numberIn(request.query, "from") ?? 0];
  const read = async () => headerListOf((await readRecord(request, location)).headers, from);
  return request.limits.lists.during(read, request.signal);
}

function locationIn([topic, partition, offset]: readonly string[]): RecordLocation {
  return { topic: topic!, partition: parseNumber("partition", partition!), offset: parseNumber("offset", offset!) };
}

function partIn([, , , part]: readonly string[]): "key" | "value" {
  if (part === "key" || part === "value") return part;
  throw new RequestError(404, "only the key, the value or a header of a record can be downloaded");
}

function download(
  request: ApiRequest,
  location: RecordLocation,
  partName: string,
  select: (record: MarkedRecord) => Uint8Array | Promise<Uint8Array>,
): Promise<StreamedResponse> {
  return sendFile(request, async () => {
    const record = await readRecord(request, location);
    const mark = record.transaction === undefined ? "" : `-${record.transaction}`;
    const name = `${location.topic}-${location.partition}-${location.offset}-${partName}${mark}`;
    return { bytes: await select(record), name };
  });
}

function lacks(part: string, location: RecordLocation): RequestError {
  return new RequestError(404, `${subjectOf(location)} has no ${part}`);
}

function subjectOf({ topic, partition, offset }: RecordLocation): string {
  return `the record at offset ${offset} of ${topic}-${partition}`;
}

async function readRecord({ cluster, ownCluster, query }: ApiRequest, location: RecordLocation): Promise<MarkedRecord> {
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
    const subject = subjectOf(location);
    if (seenEpoch !== null && seenEpoch !== record.leaderEpoch) {
      throw new RequestError(410, `${subject} was lost, and another record now has its offset; reload the page`);
    }
    if (record.transaction === "aborted" && !withAborted) {
      throw new RequestError(404, `${subject} was aborted; add aborted=true to download it`);
    }
    return record;
  }
  throw new RequestError(404, `there is no record at offset ${offset} of ${topic}-${partition}`);
}
