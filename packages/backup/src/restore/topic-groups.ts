/** Reads the state of a topic's groups from a restore point, and writes it to the running cluster. */
import {
  type Batch,
  type GroupProgress,
  type MetadataImage,
  OFFSETS_TOPIC,
  OffsetsReplay,
  type ReplayedTopic,
  SHARE_STATE_TOPIC,
  ShareStateReplay,
  type TopicImage,
  topicNamed,
} from "@chronik/broker/internal";
import { type Decompression, errorCodes, errorInfo } from "@chronik/kafka-protocol";
import { mapTasks, nextTurn, rethrowViolation, sleep, type Task, wait } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { Chain } from "../bucket/chain.ts";
import { ChainReader } from "../bucket/chain-reader.ts";
import { chainKey, type Point } from "../bucket/point.ts";
import { BackupError, isDamage, rejected, unavailable } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { committedProducers } from "./committed-producers.ts";
import { chainsOf } from "./plan.ts";

/** Bytes that are decoded per event loop turn. */
const TURN_BYTES = 128 * 1024;
const GROUPS_AT_ONCE = 16;
const RETRY_MS = 100;
/** Outlasts a coordinator's failover and the creation of its topic, so that neither is reported as a problem. */
const RETRIES_MAX = 150;

/** A topic in a restore point. */
export interface StoredTopic {
  readonly point: Point;
  readonly image: MetadataImage;
  readonly topic: TopicImage;
}

/** Returns the progress of every group in the topic. It reads both internal topics, but keeps only the result. */
export function* readGroups(bucket: Bucket, source: StoredTopic, compression: Decompression): Task<GroupProgress[]> {
  const { point, image, topic } = source;
  const replayed: ReplayedTopic = {
    ...topic,
    endOffsets: chainsOf(point, topic).map(({ endOffset }) => endOffset),
  };
  const shareState = topicNamed(image, SHARE_STATE_TOPIC);
  const offsets = topicNamed(image, OFFSETS_TOPIC);
  const groups: GroupProgress[][] = [];
  try {
    if (offsets !== undefined) {
      // What the final point of a deleted topic lacks belongs to other topics than the coordinators'.
      const name = { isComplete: point.header.gaps.length === 0 || topic.deleted !== undefined };
      const committed = yield* committedProducers({ bucket, name, point, image }, [offsets], compression);
      for (const [partition, chain] of chainsOf(point, offsets).entries()) {
        const replay = new OffsetsReplay(replayed);
        yield* replayChain(bucket, chain, replay);
        groups.push(replay.finish(committed[chainKey({ topicId: offsets.topicId, partition })] ?? []));
      }
    }
    const replay = new ShareStateReplay(replayed);
    // A client can have created an ordinary topic with this name.
    for (const chain of shareState?.internal ? chainsOf(point, shareState) : [])
      yield* replayChain(bucket, chain, replay);
    return [...groups.flat(), ...replay.finish()];
  } catch (error) {
    if (!isDamage(error)) throw error;
    const advice = "a restore with --records-only does not need them";
    throw new BackupError(error.code, `cannot read the groups of topic ${topic.name}: ${error.message}; ${advice}`);
  }
}

function* replayChain(bucket: Bucket, chain: Chain, replay: { add(batch: Batch): void }): Task {
  const reader = new ChainReader(bucket, chain);
  for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
    let turnBytes = TURN_BYTES;
    for (const batch of next.batches) {
      if (turnBytes >= TURN_BYTES) {
        yield* nextTurn();
        turnBytes = 0;
      }
      turnBytes += batch.bytes.length;
      try {
        replay.add(batch);
      } catch (error) {
        rethrowViolation(error);
        throw new BackupError("OBJECT_CORRUPT", `at offset ${batch.header.baseOffset}, ${(error as Error).message}`);
      }
    }
  }
}

/** Stores the progress in the topic. Repeating it changes nothing. */
export function* writeGroups({ host }: BackupNode, topic: TopicImage, groups: readonly GroupProgress[]): Task {
  yield* mapTasks(groups, GROUPS_AT_ONCE, function* (group) {
    for (let retries = 0; ; retries++) {
      const error = yield* wait<number>((done) => host.restoreGroup(topic.topicId, group, done));
      if (error === errorCodes.GROUP_ID_NOT_FOUND) {
        const fields = { groupId: group.groupId, topic: topic.name };
        host.ports.logger.warn("a group is not restored, because a group of another type has its id now", fields);
      }
      if (error === errorCodes.NONE || error === errorCodes.GROUP_ID_NOT_FOUND) return;
      if (retries === RETRIES_MAX) throw failureOf(error);
      yield* sleep(RETRY_MS);
    }
  });
}

/** The message names no group, because status shows it to every user who may describe the topic. */
function failureOf(error: number): BackupError {
  if (error === errorCodes.UNSTABLE_OFFSET_COMMIT) return rejected("a group has offsets in an open transaction");
  return unavailable(`a coordinator cannot store the progress of a group (${errorInfo(error)?.name ?? error})`);
}
