/**
 * Sends Chronik's operations to brokers that do not advertise them, in tagged fields of Kafka requests (ADR 54).
 * Earlier Chronik nodes serve those fields. Apache Kafka ignores them, and the rest of each request changes nothing.
 */
import {
  type AnyApi,
  alterPartitionReassignments,
  alterReplicaLogDirs,
  describeLogDirs,
  errorCodes,
  listOffsets,
  type RequestInputOf,
  type RequestOf,
  type ResponseInputOf,
  type ResponseOf,
  ZERO_UUID,
} from "@chronik/kafka-protocol";
import {
  type BackupOutcomeInput,
  checkReassignments,
  createRestorePoint,
  describeHealth,
  describeQueue,
  describeTopicRestore,
  LATEST_POINT,
  restoreTopic,
} from "@chronik/kafka-protocol/internal";

/** Sends a Kafka request to the same broker. */
type Send = <Api extends AnyApi>(
  api: Api,
  body: RequestInputOf<Api>,
  versions?: { readonly versionMin?: number; readonly versionMax?: number },
) => Promise<ResponseOf<Api>>;

type SendLegacy = (body: unknown, send: Send) => Promise<unknown>;

/** The timestamp with which ListOffsets returns the log start offset. */
const EARLIEST = -2;

/** The legacy encodings, by the key of their operation. New operations have none. */
export const LEGACY_ENCODINGS: ReadonlyMap<number, SendLegacy> = new Map([
  encoding(describeHealth, (_request, send) => send(describeLogDirs, { topics: [], includeHealth: true })),

  encoding(describeQueue, async ({ topics, shareGroupId, schedulesAfter }, send) => {
    const wanted = topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, timestamp: EARLIEST })),
    }));
    const body = { replicaId: -1, topics: wanted, queueQuery: { shareGroupId, schedulesAfter } };
    const response = await send(listOffsets, body, { versionMax: 9 });
    return {
      topics: response.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map((found) => ({ ...found, logStartOffset: found.offset, state: found.queueState })),
      })),
    };
  }),

  encoding(checkReassignments, async (request, send) => {
    const response = await send(alterPartitionReassignments, { ...request, topics: [], dryRunTopics: request.topics });
    return { ...response, responses: response.dryRunResponses };
  }),

  encoding(createRestorePoint, (request, send) => sendBackupJson({ kind: "now", ...request }, send)),

  encoding(restoreTopic, ({ recordsOnly: _, ...request }, send) => {
    const atMs = request.atMs === LATEST_POINT ? undefined : request.atMs;
    const configs = Object.fromEntries(request.configs.map(({ name, value }) => [name, value]));
    return sendBackupJson({ kind: "restoreTopic", ...request, atMs, configs }, send);
  }),

  encoding(describeTopicRestore, ({ name, topicId }, send) =>
    sendBackupJson({ kind: "restoreStatus", name, topicId: topicId === ZERO_UUID ? undefined : topicId }, send),
  ),
]);

/** Passes both messages through the operation's codecs, which add the defaults and drop the other fields. */
function encoding<Api extends AnyApi>(
  { key, request, response }: Api,
  translate: (request: RequestOf<Api>, send: Send) => Promise<ResponseInputOf<Api>>,
): readonly [number, SendLegacy] {
  const sendLegacy: SendLegacy = async (body, send) => {
    const complete = request.decode(request.encode(body as never, 0), 0) as RequestOf<Api>;
    return response.decode(response.encode(await translate(complete, send), 0), 0);
  };
  return [key, sendLegacy];
}

/** The members of a JSON result have the same names as the fields of the operation's response. */
async function sendBackupJson(json: object, send: Send): Promise<BackupOutcomeInput> {
  const { backup } = await send(alterReplicaLogDirs, { dirs: [], backup: JSON.stringify(json) }, { versionMin: 2 });
  if (backup === null) return { failure: { message: "this broker has no continuous backup; upgrade it" } };
  const { errorCode, response, change } = backup;
  if (errorCode !== errorCodes.NONE) return { errorCode };
  const { error, isTransient, isInProgress, ...result } = JSON.parse(response);
  if (typeof error === "string") return { failure: { message: error, isTransient, isInProgress }, change };
  return { ...result, timeMs: result.timeMs ?? -1, change };
}
