import { addTopics, changeConfigs, LATEST, removeTopics, trimPartitions } from "@chronik/client";
import { uuidToBase64 } from "@chronik/kafka-protocol";
import * as z from "zod/mini";
import type { ConfigChanges, NewTopic } from "../../../api.ts";
import { type ApiRequest, RequestError } from "../api-request.ts";
import { type DescribedTopic, describeTopic } from "../described-topic.ts";
import { parseBody } from "../request-body.ts";
import { NAME, TEXT } from "./fields.ts";

const NEW_TOPIC = z.strictObject({
  name: NAME,
  partitions: z.optional(z.int32().check(z.minimum(1))),
  replicationFactor: z.optional(z.int().check(z.minimum(1), z.maximum(0x7fff))),
  configs: z.optional(z.array(z.strictObject({ name: NAME, value: TEXT }))),
});
const CHANGES = z.strictObject({
  changes: z.array(z.strictObject({ name: NAME, value: z.nullable(TEXT) })).check(z.minLength(1)),
});

/** `POST topics` */
export async function createTopic({ cluster, body }: ApiRequest): Promise<void> {
  const form = '{"name": "…"}, optionally with "partitions", "replicationFactor" and "configs"';
  const { configs = [], ...topic } = parseBody<NewTopic>(body, NEW_TOPIC, form);
  const { error } = (await addTopics(cluster, [{ ...topic, configs }]))[0]!;
  if (error !== null) throw error;
}

/** `PATCH topics/<name>/configs` */
export async function configureTopic({ cluster, body }: ApiRequest, [name]: readonly string[]): Promise<void> {
  const { changes } = parseBody<ConfigChanges>(body, CHANGES, '{"changes": [{"name": "…", "value": "…" or null}]}');
  await changeConfigs(cluster, { type: "topic", name: name! }, changes);
}

/** `DELETE topics/<name>/records` */
export async function emptyTopic(request: ApiRequest, [name]: readonly string[]): Promise<void> {
  const { cluster } = request;
  const { partitions } = await describeConfirmed(request, name!);
  const trims = partitions.map(({ partitionIndex }) => ({ topic: name!, partition: partitionIndex, offset: LATEST }));
  await trimPartitions(cluster, trims);
}

/** `DELETE topics/<name>` */
export async function deleteTopic(request: ApiRequest, [name]: readonly string[]): Promise<void> {
  if (request.query.has("topicId")) await describeConfirmed(request, name!);
  const { error } = (await removeTopics(request.cluster, [name!]))[0]!;
  if (error !== null) throw error;
}

/** @throws RequestError if the request has a `topicId`, and the name now belongs to another topic. */
async function describeConfirmed({ cluster, query }: ApiRequest, name: string): Promise<DescribedTopic> {
  const topic = await describeTopic(cluster, name);
  if (!query.has("topicId") || query.get("topicId") === uuidToBase64(topic.topicId)) return topic;
  throw new RequestError(409, `topic ${name} was deleted and created again; check the new topic first`);
}
