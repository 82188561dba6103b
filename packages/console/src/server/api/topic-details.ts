import { ClientError, EARLIEST, keyOf, LATEST, readOffsetGaps } from "@chronik/client";
import { errorCodes, uuidToBase64 } from "@chronik/kafka-protocol";
import { countOffsets } from "@chronik/kafka-protocol/internal";
import type { TopicDetails } from "../../api.ts";
import { type ApiRequest, pageIn, paginate } from "./api-request.ts";
import { readTopicConfigs } from "./configs.ts";
import { describeTopic } from "./described-topic.ts";
import { lookUpOffsets } from "./offsets.ts";
import { findUnderMinIsr } from "./under-min-isr.ts";

const PARTITIONS_MAX = 1000;

/** `GET topics/<name>` */
export async function readTopic(request: ApiRequest, [name]: readonly string[]): Promise<TopicDetails> {
  const { cluster, facts, query } = request;
  const page = pageIn(query, PARTITIONS_MAX);
  const topic = await describeTopic(cluster, name!);
  const { topicId, partitions } = topic;
  const shown = paginate(partitions, page).map((each) => ({ ...each, topic: name!, partition: each.partitionIndex }));
  const [starts, ends, gaps, configs, underMinIsr] = await Promise.all([
    lookUpOffsets(cluster, shown, { timestamp: EARLIEST }),
    lookUpOffsets(cluster, shown, { timestamp: LATEST }),
    readOffsetGaps(cluster, shown),
    configsUnlessDenied(request, name!),
    findUnderMinIsr(request, [topic]),
  ]);
  const numbersUnderMinIsr = new Set(Array.from(underMinIsr, ({ partitionIndex }) => partitionIndex));
  const copiedConfigs = facts.readOnlyTopics?.get(name!);
  return {
    name: name!,
    topicId: uuidToBase64(topicId),
    partitionCount: partitions.length,
    partitions: shown.map((each) => {
      const [start, end] = [starts, ends].map((offsets) => offsets.get(keyOf(each))?.offset);
      const isKnown = start !== undefined && end !== undefined;
      return {
        partition: each.partition,
        leader: each.leaderId < 0 ? null : each.leaderId,
        replicas: each.replicaNodes,
        isr: each.isrNodes,
        ...(numbersUnderMinIsr.has(each.partition) && { isUnderMinIsr: true as const }),
        startOffset: start?.toString() ?? null,
        endOffset: end?.toString() ?? null,
        recordCount: isKnown ? String(countOffsets(gaps.get(keyOf(each)), start, end)) : null,
      };
    }),
    ...configs,
    ...(copiedConfigs && { mirror: { copiedConfigs } }),
  };
}

async function configsUnlessDenied(
  request: ApiRequest,
  name: string,
): Promise<Pick<TopicDetails, "configs" | "configsDenied">> {
  try {
    return { configs: await readTopicConfigs(request, name), configsDenied: null };
  } catch (error) {
    const isDenied = error instanceof ClientError && error.kafkaCode === errorCodes.TOPIC_AUTHORIZATION_FAILED;
    if (!isDenied) throw error;
    return { configs: [], configsDenied: error.message };
  }
}
