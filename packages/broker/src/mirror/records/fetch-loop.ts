import { errorCodes, fetch } from "@chronik/kafka-protocol";
import { sleep, type Task, wait } from "@chronik/wal/internal";
import { READ_COMMITTED, type ReplicaServices } from "../../partitions/index.ts";
import { commit } from "../commit.ts";
import { attempt, errorName, MirrorError } from "../error.ts";
import { settingsOf } from "../settings.ts";
import type { SourceClient } from "../source/source-client.ts";
import type { FetchPosition, PartitionCopy, PendingAppend } from "./partition-copy.ts";

const MIB = 1024 * 1024;
/** The responses of all brokers share this. A node holds one that it receives and one that it writes. */
const RESPONSES_BYTES_MAX = 24 * MIB;
const RESPONSE_BYTES = { min: MIB, max: 8 * MIB };
const PARTITION_BYTES_MAX = 4 * MIB;
const WAIT_MS_MAX = 500;
/**
 * After a small response, the next fetch waits this long, so that a steady trickle does not cost a request per batch.
 */
const PAUSE_MS = 20;
const SMALL_RESPONSE_BYTES = 256 * 1024;
/** The first version with topic ids, which keep a re-created topic from being taken for the original. */
const FETCH_VERSION_MIN = 13;

/** The state that all fetch loops of one node share. */
export interface FetchContext {
  readonly services: ReplicaServices;
  readonly client: SourceClient;
  /** The partitions in the order in which they are asked for. The first has the source's priority. */
  readonly copies: Set<PartitionCopy>;
  /** By topic name. */
  readonly copiedBytes: Map<string, number>;
  /** The monotonic time before which the rate limit allows no fetch. */
  nextFetchMs: number;
}

/** Copies the partitions that one broker of the source leads, until it leads none. */
export function* fetchFrom(context: FetchContext, broker: number): Task {
  const { clock } = context.services.ports;
  let written: Task = sleep(0);
  for (;;) {
    const own = [...context.copies].filter((copy) => copy.source?.leader === broker && copy.isActive);
    if (own.length === 0) return;
    const ready = own.filter((copy) => copy.lookup === null && !copy.awaitsCommit);
    const startMs = clock.monotonicMs();
    if (ready.length === 0 || startMs < context.nextFetchMs) {
      yield* sleep(Math.min(WAIT_MS_MAX, Math.ceil(Math.max(context.nextFetchMs - startMs, PAUSE_MS / 4))));
      continue;
    }
    const waitMs = ready.length < own.length ? PAUSE_MS : WAIT_MS_MAX;
    const { appends, sizeBytes } = yield* fetchOnce(context, broker, ready, waitMs);
    yield* written;
    written = yield* appendAll(context, appends);
    const pauseMs = sizeBytes < SMALL_RESPONSE_BYTES ? PAUSE_MS - (clock.monotonicMs() - startMs) : 0;
    if (pauseMs > 0) yield* sleep(Math.ceil(pauseMs));
  }
}

function* fetchOnce(
  context: FetchContext,
  broker: number,
  ready: readonly PartitionCopy[],
  maxWaitMs: number,
): Task<{ readonly appends: Map<PartitionCopy, PendingAppend>; readonly sizeBytes: number }> {
  const { services, client, copies, copiedBytes } = context;
  const image = services.image();
  const asked = new Map<string, { readonly copy: PartitionCopy; readonly position: FetchPosition }>();
  // Partitions of one topic share an entry only if they are adjacent, which keeps the order.
  const topics: { topicId: string; partitions: object[] }[] = [];
  for (const copy of ready) {
    const { topicId: localId, partition } = copy.partition.key;
    const topicId = image.topics.get(localId)!.mirror!.sourceTopicId;
    const position = copy.nextFetch();
    asked.set(`${topicId} ${partition}`, { copy, position });
    if (topics.at(-1)?.topicId !== topicId) topics.push({ topicId, partitions: [] });
    const { requestedOffset: fetchOffset, lastFetchedEpoch, source } = position;
    const currentLeaderEpoch = source.leaderEpoch;
    const wanted = {
      partition,
      currentLeaderEpoch,
      fetchOffset,
      lastFetchedEpoch,
      partitionMaxBytes: PARTITION_BYTES_MAX,
    };
    topics.at(-1)!.partitions.push(wanted);
  }
  const rate = settingsOf(image)?.bytesPerSecond || Number.POSITIVE_INFINITY;
  const share = Math.max(RESPONSE_BYTES.min, RESPONSES_BYTES_MAX / client.brokerIds.length);
  const maxBytes = Math.ceil(Math.min(share, RESPONSE_BYTES.max, rate / 4));
  const body = { maxWaitMs, minBytes: 1, maxBytes, isolationLevel: READ_COMMITTED, topics };
  const response = yield* attempt(client.request(broker, fetch, body, { versionMin: FETCH_VERSION_MIN }));
  // The source's leader may have changed meanwhile, and another loop may have continued the copy.
  const isCurrent = (copy: PartitionCopy, { source, logEndOffset }: FetchPosition) =>
    copy.isActive && copy.source === source && copy.partition.replica.logEndOffset === logEndOffset;
  const appends = new Map<PartitionCopy, PendingAppend>();
  if (response instanceof MirrorError || response.errorCode !== errorCodes.NONE) {
    const message =
      response instanceof Error ? response.message : `the source responds with ${errorName(response.errorCode)}`;
    for (const { copy, position } of asked.values()) if (isCurrent(copy, position)) copy.fail(message);
    return { appends, sizeBytes: 0 };
  }
  let sizeBytes = 0;
  for (const { topicId, partitions } of response.responses) {
    for (const fetched of partitions) {
      const { copy, position } = asked.get(`${topicId} ${fetched.partitionIndex}`) ?? {};
      if (copy === undefined || !isCurrent(copy, position!)) continue;
      const pending = copy.receive(position!, fetched);
      if (pending !== null) appends.set(copy, pending);
      const length = fetched.records?.length ?? 0;
      if (length === 0) continue;
      sizeBytes += length;
      copiedBytes.set(copy.partition.topic, (copiedBytes.get(copy.partition.topic) ?? 0) + length);
      if (copies.delete(copy)) copies.add(copy);
    }
  }
  const nowMs = services.ports.clock.monotonicMs();
  context.nextFetchMs = Math.max(context.nextFetchMs, nowMs) + (1000 * sizeBytes) / rate;
  // The source's quota applies in addition. It would otherwise hold the next request.
  if (response.throttleTimeMs > 0) yield* sleep(Math.min(response.throttleTimeMs, 20 * WAIT_MS_MAX));
  return { appends, sizeBytes };
}

/** Records the new positions, and appends the batches. The result waits until they are on the local disk. */
function* appendAll({ services }: FetchContext, appends: ReadonlyMap<PartitionCopy, PendingAppend>): Task<Task> {
  const positions = [...appends].flatMap(([copy, { position }]) => {
    return position === null ? [] : { ...copy.partition.key, ...position };
  });
  const failure =
    positions.length > 0 && (yield* attempt(commit(services, { kind: "recordMirrorPositions", positions })));
  let writing = 1;
  let onWritten: (() => void) | null = null;
  const finishOne = () => --writing === 0 && onWritten?.();
  for (const [copy, pending] of appends) {
    if (!copy.isActive) continue;
    if (failure instanceof MirrorError && pending.position !== null) copy.fail(failure.message);
    else {
      writing++;
      copy.append(pending, finishOne);
    }
  }
  return wait((done) => {
    onWritten = () => done();
    finishOne();
  });
}
