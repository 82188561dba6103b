import { partitionOf as partitionForKey } from "@chronik/client";
import { encodeBatch, errorCodes, produce } from "@chronik/kafka-protocol";
import * as z from "zod/mini";
import type { Produced } from "../../api.ts";
import { type ApiRequest, RequestError } from "./api-request.ts";
import { type DescribedTopic, describeTopic, isOffline, noLeader, partitionOf } from "./described-topic.ts";
import { parseBody } from "./request-body.ts";

const HEADER = z.strictObject({ name: z.string(), value: z.string() });
const RECORD = z.strictObject({
  partition: z.optional(z.int().check(z.minimum(0))),
  key: z.nullable(z.string()),
  value: z.nullable(z.string()),
  headers: z.optional(z.union([z.array(HEADER), z.record(z.string(), z.string())])),
});

const TIMEOUT_MS = 10_000;

/** `POST topics/<name>/records` */
export async function produceRecord({ cluster, body }: ApiRequest, [name]: readonly string[]): Promise<Produced> {
  const form = '{"key": "…" or null, "value": "…" or null}, optionally with "partition" and "headers"';
  const { key, value, headers = [], partition } = parseBody(body, RECORD, form);
  const pairs = Array.isArray(headers)
    ? headers.map((each) => [each.name, each.value] as const)
    : Object.entries(headers);
  if ([key, value, ...pairs.flat()].some((text) => text !== null && /\p{Surrogate}/u.test(text))) {
    throw new RequestError(400, "the key, value or a header contains a lone surrogate, which UTF-8 cannot encode");
  }
  const keyBytes = bytesOf(key);
  const chosen = choosePartition(await describeTopic(cluster, name!), partition ?? null, keyBytes);
  const record = {
    timestamp: Date.now(),
    key: keyBytes,
    value: bytesOf(value),
    headers: pairs.map(([header, text]) => ({ key: header, value: Buffer.from(text) })),
  };
  const partitionData = [{ index: chosen.partitionIndex, records: encodeBatch({ records: [record] }) }];
  const request = { acks: -1, timeoutMs: TIMEOUT_MS, topicData: [{ name: name!, partitionData }] };
  // Version 13 and later identify topics by id.
  const response = await cluster.request(chosen.leaderId, produce, request, { versionMax: 12 });
  const { errorCode, errorMessage, baseOffset } = response.responses[0]!.partitionResponses[0]!;
  if (errorCode !== errorCodes.NONE) {
    const target = { topic: name!, partition: chosen.partitionIndex };
    throw cluster.responseError(produce, target, errorCode, errorMessage);
  }
  return { partition: chosen.partitionIndex, offset: String(baseOffset) };
}

/** Partitions by key, as Kafka's producers do. Without a key, picks any partition that has a leader. */
function choosePartition(topic: DescribedTopic, wanted: number | null, key: Uint8Array | null) {
  const online = topic.partitions.filter((each) => !isOffline(each));
  const byKey = key === null ? null : partitionForKey(key, topic.partitions.length);
  const number = wanted ?? byKey;
  const chosen = number === null ? online[Math.floor(Math.random() * online.length)] : partitionOf(topic, number);
  if (chosen !== undefined && !isOffline(chosen)) return chosen;
  throw noLeader(chosen === undefined ? `topic ${topic.name}` : `${topic.name}-${chosen.partitionIndex}`);
}

function bytesOf(text: string | null): Uint8Array | null {
  return text === null ? null : Buffer.from(text);
}
