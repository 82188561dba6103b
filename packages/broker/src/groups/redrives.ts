/** The redrive groups, whose offsets record which dead letters of a queue have been sent back or discarded. */
import { errorCodes, int16, int32, int64, string, uuid, ZERO_UUID } from "@chronik/kafka-protocol";
import {
  decodeProgress,
  parseRedriveGroupId,
  type RedriveProgress,
  truncateProgress,
} from "@chronik/kafka-protocol/internal";
import { partitionOfKey } from "../coordinator/index.ts";
import { firstLostOffset, lastLossEpoch, OFFSETS_TOPIC, type PartitionImage, topicNamed } from "../metadata/index.ts";
import type { ReplicaServices } from "../partitions/index.ts";
import {
  logMalformed,
  type PeerHandler,
  peerHandler,
  peerMessage,
  peerRequest,
  sendPeerRequest,
} from "../peers/index.ts";
import type { GroupCoordinator } from "./group-coordinator.ts";
import type { CommittedOffset } from "./group-metadata.ts";
import { rewound } from "./lost-offsets.ts";
import type { TopicNames } from "./topic-names.ts";

/** A redrive group in one partition of a dead-letter topic. */
export interface RedriveKey {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
}

const REDRIVE_POSITION = peerRequest(
  "redrivePosition",
  peerMessage("RedrivePositionRequest", { groupId: string(), topicId: uuid(), partition: int32(), lossEpoch: int32() }),
  peerMessage("RedrivePositionResponse", { error: int16(), offset: int64() }),
);

/** Returns the part of the progress that refers to records that the partition still has. */
export function redriveProgress(topicId: string, image: PartitionImage, commit: CommittedOffset): RedriveProgress {
  const { progress, history } = decodeProgress(rewound(commit, image));
  if (history === null) return progress;
  return history.topicId === topicId ? truncateProgress(progress, firstLostOffset(image, history.leaderEpoch)) : [];
}

/** Returns why the offsets of a group must not be deleted, or null. */
export function redriveProtection(topics: Pick<TopicNames, "idOf">, groupId: string): string | null {
  const queue = parseRedriveGroupId(groupId)?.topic;
  if (queue === undefined || topics.idOf(queue) === undefined) return null;
  return (
    `the group records which dead letters of queue ${queue} were sent back or discarded, and they would return; ` +
    "it can be deleted after that queue"
  );
}

type Services = Pick<ReplicaServices, "options" | "ports" | "image" | "addressOf">;
type Position = { readonly error: number; readonly offset: number };

/** Reads the position of a redrive group from its coordinator, which may be another node. */
export class RedrivePositions {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #services: Services;
  readonly #local: Pick<GroupCoordinator, "fetchOffsets">;

  constructor(services: Services, local: Pick<GroupCoordinator, "fetchOffsets">) {
    this.#services = services;
    this.#local = local;
    this.peerHandlers = [
      peerHandler(REDRIVE_POSITION, {
        handle: (request, respond) => this.#readLocally(request, respond),
        onMalformed: logMalformed(services.ports.logger),
      }),
    ];
  }

  /** Returns the offset before which all dead letters have been handled, or null if it cannot be read now. */
  read(key: RedriveKey, done: (offset: number | null) => void): void {
    const { options, ports, image, addressOf } = this.#services;
    const shards = topicNamed(image(), OFFSETS_TOPIC)?.partitions;
    if (shards === undefined) return done(0);
    const partition = image().topics.get(key.topicId)?.partitions[key.partition];
    if (partition === undefined) return done(null);
    const request = { ...key, lossEpoch: lastLossEpoch(partition) };
    const finish = (result: Position | Error) =>
      done(result instanceof Error || result.error !== errorCodes.NONE ? null : result.offset);
    const { leader } = shards[partitionOfKey(key.groupId, shards.length)]!;
    if (leader === options.nodeId) return this.#readLocally(request, finish);
    const address = addressOf(leader);
    if (address === undefined) return done(null);
    const sender = { network: ports.network, featureLevel: image().featureLevel };
    sendPeerRequest(REDRIVE_POSITION, sender, address, request, finish);
  }

  #readLocally(request: RedriveKey & { readonly lossEpoch: number }, respond: (position: Position) => void): void {
    const { groupId, topicId, partition, lossEpoch } = request;
    const topic = this.#services.image().topics.get(topicId);
    const image = topic?.partitions[partition];
    // New dead letters reuse the offsets of lost ones, so a node that does not know of a loss would report too much.
    if (topic === undefined || image === undefined || lastLossEpoch(image) < lossEpoch)
      return respond({ error: errorCodes.UNKNOWN_TOPIC_ID, offset: 0 });
    const topics = [{ topic: topic.name, partitions: [partition] }];
    this.#local.fetchOffsets({ groupId, topics, requireStable: false }, (fetched) => {
      const commit = fetched.topics[0]?.partitions[0]?.committed;
      const isCurrent = commit !== undefined && [topicId, ZERO_UUID].includes(commit.topicId);
      const [first] = isCurrent ? redriveProgress(topicId, image, commit) : [];
      respond({ error: fetched.errorCode, offset: first?.[0] === 0 ? first[1] : 0 });
    });
  }
}
